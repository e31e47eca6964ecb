package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.BoundedLemma;

/// A part of the invariant that every step must preserve.
sealed interface ProofGoal {

    /// A claim of the model.
    record Property(String name) implements ProofGoal {}

    /// The state stays within the domains.
    record TypeCorrectness() implements ProofGoal {}

    /// A lemma that was found for another goal.
    record HelperLemma(BoundedLemma lemma) implements ProofGoal {}
}
