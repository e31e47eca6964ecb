package dev.ironwright.explorer.hostsets;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An expanded node whose claims are still to be checked.
///
/// @param isPruned whether its members violate a constraint
/// @param transitions its steps, if there are step claims
/// @param stuck the states of each part that enable at most faults, if all parts have some
@SuppressWarnings("ArrayRecordComponent")
record Visit(
        Node node, boolean isPruned, List<Transition> transitions, LocalSet @Nullable [] stuck) {

    /// The steps of one part that lead to the same centre.
    record Transition(int part, LocalSet moves, IdVector centreAfter) {}
}
