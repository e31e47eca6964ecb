package dev.ironwright.invariants.induction.moves;

import java.util.List;

/// The reason why a step has no type-correct result.
///
/// @param outOfDomainValues the packets and variable values outside the domains; empty if the
///     step failed
public record DomainViolation(String description, List<Object> outOfDomainValues) {}
