package dev.ironwright.invariants.induction.solver;

import com.google.common.primitives.ImmutableIntArray;

/// The result of extending a partial state to one that satisfies the induction hypothesis.
public sealed interface Completion {

    /// A full state that satisfies the induction hypothesis and extends a candidate
    /// counterexample.
    ///
    /// @param values the value id of every state variable
    /// @param packets the packets in flight
    record Found(Case found, ImmutableIntArray values, ImmutableIntArray packets)
            implements Completion {}

    /// No candidate counterexample is consistent with the induction hypothesis.
    record None() implements Completion {}

    /// The solver timed out or was cancelled.
    record Unknown() implements Completion {}
}
