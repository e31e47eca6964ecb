package dev.ironwright.invariants.induction.domain;

/// The number of type-correct values of one part of the state.
///
/// @param subjectName a host, `shared`, `ghost` or a message type
public record DomainSize(String subjectName, int valueCount) {}
