package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.Claim;

import java.util.List;

/// An instance of a claim's record that evaluates to false.
///
/// @param witnessCandidates the possible witnesses, if the claim is existential
public record FailingBinding(Claim claim, List<?> witnessCandidates) {}
