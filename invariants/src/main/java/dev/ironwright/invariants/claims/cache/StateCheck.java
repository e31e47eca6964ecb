package dev.ironwright.invariants.claims.cache;

/// An incremental check that a set of claims still holds after a step.
interface StateCheck {

    /// Returns true if the claims hold in `state`, given that this check passed for `before`.
    boolean holdsIfCheckedBefore(int[] before, int[] state);
}
