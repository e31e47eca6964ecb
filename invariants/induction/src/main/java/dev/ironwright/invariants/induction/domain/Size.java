package dev.ironwright.invariants.induction.domain;

/// The number of type-correct values of one part of the state.
///
/// @param what a host, `shared`, `ghost` or a message type
public record Size(String what, int values) {}
