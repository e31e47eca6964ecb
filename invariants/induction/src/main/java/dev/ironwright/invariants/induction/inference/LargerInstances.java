package dev.ironwright.invariants.induction.inference;

import com.google.common.collect.Comparators;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.sample.Sample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Extends lemmas that are inductive for one instance to the larger ones that are cheap to check.
///
/// A small instance often has an invariant in a simpler language than the protocol needs in
/// general. If a larger instance has none in that language, the next language is tried.
final class LargerInstances {
    private static final int MAX_PROVERS = 12;
    private static final int TIME_LIMIT_DIVISOR = 40;
    private static final int RICHER_LANGUAGE_TIME_FACTOR = 3;
    private static final int MAX_VALUES = 5_000;
    private static final int MAX_ASSIGNMENTS = 10_000_000;

    private final List<Sample> samples;
    private final InferenceRequest request;
    private final Map<Sample, Optional<Prover>> proversBySample = new HashMap<>();
    private Result bestResult;

    /// Lemmas that are inductive for several instances.
    ///
    /// @param search the search that found them
    /// @param refuted a further instance for which that search failed
    record Result(
            Strengthening search,
            List<Prover> provers,
            Set<Lemma> lemmas,
            Optional<Instance> refuted) {}

    /// @param samples the states of the larger instances
    /// @param initialResult the result for the requested instance
    LargerInstances(List<Sample> samples, InferenceRequest request, Result initialResult) {
        this.samples = samples;
        this.request = request;
        bestResult = initialResult;
    }

    /// Returns the lemmas that cover the most instances.
    ///
    /// @param richerSearches the searches in the remaining languages
    Result extend(List<Supplier<Strengthening>> richerSearches, TimeBudget budget) {
        var time =
                Comparators.max(
                        request.limits().time().dividedBy(TIME_LIMIT_DIVISOR), budget.elapsed());
        runWithTimeLimit(time, budget, () -> extend(bestResult.search(), bestResult.provers()));
        runWithTimeLimit(
                time.multipliedBy(RICHER_LANGUAGE_TIME_FACTOR),
                budget,
                () -> {
                    for (var search : richerSearches) {
                        if (bestResult.refuted().isPresent()) {
                            bestResult.provers().forEach(Prover::forgetProofs);
                            extend(search.get(), bestResult.provers());
                        }
                    }
                });
        return bestResult;
    }

    private static void runWithTimeLimit(Duration time, TimeBudget budget, Runnable work) {
        HangGuard.within(budget.part(Comparators.min(time, budget.left().dividedBy(3))), work);
    }

    private void extend(Strengthening search, List<Prover> initialProvers) {
        var provers = new ArrayList<>(initialProvers);
        for (var sample : samples) {
            var prover =
                    provers.size() < MAX_PROVERS
                            ? proversBySample.computeIfAbsent(sample, this::createProver)
                            : Optional.<Prover>empty();
            if (prover.isEmpty() || provers.contains(prover.get())) {
                continue;
            }
            provers.add(prover.get());
            var closure = search.run(provers);
            if (closure.open().isPresent()) {
                // Domains that do not close, or too many lemmas, say nothing about the instance.
                if (closure.open().get().goal() instanceof Goal.Property && !search.gaveUp()) {
                    bestResult =
                            new Result(
                                    bestResult.search(),
                                    bestResult.provers(),
                                    bestResult.lemmas(),
                                    Optional.of(sample.instance()));
                }
                return;
            }
            bestResult =
                    new Result(search, List.copyOf(provers), closure.needed(), Optional.empty());
        }
    }

    private Optional<Prover> createProver(Sample sample) {
        var requestedLimits = request.limits();
        var limits =
                new InductionLimits(
                        MAX_VALUES,
                        MAX_ASSIGNMENTS,
                        requestedLimits.time(),
                        requestedLimits.problem());
        var observedValues = new ObservedValues(() -> sample);
        try {
            var problem = new InductionProblem(sample.instance(), observedValues, limits);
            return problem.space().derived().stream().anyMatch(FieldDomain::restricted)
                    ? Optional.empty()
                    : Optional.of(
                            new Prover(problem, observedValues, limits, request.properties()));
        } catch (InductionException _) {
            return Optional.empty();
        }
    }
}
