package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.Lemma;

/// A part of the invariant that every step must preserve.
sealed interface Goal {

    /// A claim of the model.
    record Property(String name) implements Goal {}

    /// The state stays within the domains.
    record Types() implements Goal {}

    /// A lemma that was found for another goal.
    record Helper(Lemma lemma) implements Goal {}
}
