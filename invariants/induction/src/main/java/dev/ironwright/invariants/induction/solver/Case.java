package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.encoding.Facts;
import dev.ironwright.invariants.induction.moves.Move;

import java.util.Optional;

/// A way to break a claim, as far as the step and the broken tuple say: what must be the case before.
///
/// @param move empty when it is false without a step
/// @param before what a state must have for it
/// @param twice true when the packet that is taken must be there once more
public record Case(Optional<Move> move, Facts before, boolean twice) {}
