package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.encoding.PartialState;
import dev.ironwright.invariants.induction.moves.Move;

import java.util.Optional;

/// A candidate counterexample to induction: a step, and a partial state from which it violates
/// a claim.
///
/// @param move the step; empty if the state itself violates the claim
/// @param before the partial state
/// @param twice whether a second copy of the received packet must be in flight
public record Case(Optional<Move> move, PartialState before, boolean twice) {}
