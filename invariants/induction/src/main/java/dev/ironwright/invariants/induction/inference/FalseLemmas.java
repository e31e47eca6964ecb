package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.BoundedLemma;
import dev.ironwright.invariants.induction.sample.StateSample;

import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Tests lemmas in reachable states, and records each failure at once, so that a timeout
/// cannot lose it. Lemmas are identified by their statements, because names vary between
/// candidates.
final class FalseLemmas {
    private final Set<String> statements = ConcurrentHashMap.newKeySet();

    /// Returns the index of the first state of a sample that violates a lemma.
    OptionalInt findViolation(BoundedLemma lemma, StateSample sample) {
        var stateIndex = sample.findSatisfyingState(lemma.violationFormula(sample));
        if (stateIndex.isPresent() || lemma.hasEvaluationError()) {
            statements.add(lemma.comment());
        }
        return stateIndex;
    }

    /// Returns the statements of the lemmas that have failed. Any thread may call this.
    Set<String> statements() {
        return Set.copyOf(statements);
    }
}
