package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.moves.FactStep;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Follows proofs from the properties to the lemmas that they need, directly or indirectly.
///
/// @param needed the lemmas reached
/// @param open the first goal reached that has no proof
record Closure(Set<Lemma> needed, Optional<Open> open) {

    /// A goal, and a step that breaks it in one instance.
    record Open(Prover prover, Goal goal, FactStep step) {}

    /// Collects the lemmas that the properties need. Type correctness is checked last,
    /// because it may need every other lemma.
    static Closure of(List<Prover> provers, Set<Lemma> lemmas) {
        var needed = new LinkedHashSet<Lemma>();
        var rootGoals = provers.getFirst().roots();
        var goals = new ArrayDeque<>(rootGoals.subList(0, rootGoals.size() - 1));
        for (boolean typesChecked = false; !goals.isEmpty() || !typesChecked; ) {
            typesChecked |= goals.isEmpty();
            var goal = goals.isEmpty() ? rootGoals.getLast() : goals.remove();
            for (var prover : provers) {
                var step = prover.counterexample(goal, lemmas);
                if (step.isPresent()) {
                    return new Closure(needed, Optional.of(new Open(prover, goal, step.get())));
                }
                for (var lemma : prover.proof(goal, lemmas).orElseThrow()) {
                    if (needed.add(lemma)) {
                        goals.add(new Goal.Helper(lemma));
                    }
                }
            }
        }
        return new Closure(needed, Optional.empty());
    }
}
