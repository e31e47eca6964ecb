package dev.ironwright.prover.system;

import dev.ironwright.prover.logic.Term;

/// Something that a proof shows for every execution: a claim, or a generated invariant. Its
/// formulas are false where evaluating it throws.
public non-sealed interface Property extends ProofSubject {
    /// Returns a name that is unique among the properties of a proof.
    String name();

    /// Returns true for a condition on single states, which may be assumed before a step.
    boolean isStateInvariant();

    Term holdsInitially(SymbolicState initialState);

    /// Returns the condition that the property holds for a step, or in the state after it.
    Term holdsForStep(SymbolicState before, SymbolicState after);

    /// Returns the condition that a state invariant holds, or that a stuttering step is allowed.
    default Term holdsIn(SymbolicState state) {
        return holdsForStep(state, state);
    }
}
