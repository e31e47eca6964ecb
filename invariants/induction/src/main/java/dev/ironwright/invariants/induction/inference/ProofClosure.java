package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.BoundedLemma;
import dev.ironwright.invariants.induction.moves.FactStep;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Follows proofs from the properties to the lemmas that they need, directly or indirectly.
///
/// @param neededLemmas the lemmas reached
/// @param unprovedGoal the first goal reached that has no proof
record ProofClosure(Set<BoundedLemma> neededLemmas, Optional<UnprovedGoal> unprovedGoal) {

    /// A goal, and a step that breaks it in one instance.
    record UnprovedGoal(Prover prover, ProofGoal goal, FactStep step) {}

    /// Collects the lemmas that the properties need. Type correctness is checked last,
    /// because it may need every other lemma.
    static ProofClosure followProofs(List<Prover> provers, Set<BoundedLemma> lemmas) {
        var neededLemmas = new LinkedHashSet<BoundedLemma>();
        var rootGoals = provers.getFirst().rootGoals();
        var pendingGoals = new ArrayDeque<>(rootGoals.subList(0, rootGoals.size() - 1));
        for (boolean typesChecked = false; !pendingGoals.isEmpty() || !typesChecked; ) {
            typesChecked |= pendingGoals.isEmpty();
            var goal = pendingGoals.isEmpty() ? rootGoals.getLast() : pendingGoals.remove();
            for (var prover : provers) {
                var counterexample = prover.findCounterexample(goal, lemmas);
                if (counterexample.isPresent()) {
                    return new ProofClosure(
                            neededLemmas,
                            Optional.of(new UnprovedGoal(prover, goal, counterexample.get())));
                }
                for (var lemma : prover.cachedProof(goal, lemmas).orElseThrow()) {
                    if (neededLemmas.add(lemma)) {
                        pendingGoals.add(new ProofGoal.HelperLemma(lemma));
                    }
                }
            }
        }
        return new ProofClosure(neededLemmas, Optional.empty());
    }
}
