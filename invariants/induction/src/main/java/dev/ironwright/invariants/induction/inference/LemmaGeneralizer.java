package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.lemma.BoundedLemma;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.protocols.model.Instance;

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
final class LemmaGeneralizer {
    private static final int MAX_PROVERS = 12;
    private static final int PLANNED_WORK_DIVISOR = 40;
    private static final int RICHER_LANGUAGE_WORK_FACTOR = 3;
    private static final int MAX_DOMAIN_VALUES = 5_000;
    private static final int MAX_ASSIGNMENTS = 10_000_000;

    private final List<StateSample> samples;
    private final InferenceRequest request;
    private final Map<StateSample, Optional<Prover>> proversBySample = new HashMap<>();
    private InductiveLemmas bestResult;

    /// Lemmas that are inductive for several instances.
    ///
    /// @param search the search that found them
    /// @param refutedInstance a further instance for which that search failed
    record InductiveLemmas(
            InvariantStrengthening search,
            List<Prover> provers,
            Set<BoundedLemma> lemmas,
            Optional<Instance> refutedInstance) {}

    /// @param samples the states of the larger instances
    /// @param initialResult the result for the requested instance
    LemmaGeneralizer(
            List<StateSample> samples, InferenceRequest request, InductiveLemmas initialResult) {
        this.samples = samples;
        this.request = request;
        bestResult = initialResult;
    }

    /// Returns the lemmas that cover the most instances.
    ///
    /// @param richerSearches the searches in the remaining languages
    InductiveLemmas extendToLargerInstances(
            List<Supplier<InvariantStrengthening>> richerSearches, TimeBudget budget) {
        long work =
                Math.max(request.limits().plannedWork() / PLANNED_WORK_DIVISOR, budget.spentWork());
        runWithWorkLimit(
                work,
                budget,
                () -> extendToLargerInstances(bestResult.search(), bestResult.provers()));
        runWithWorkLimit(
                work * RICHER_LANGUAGE_WORK_FACTOR,
                budget,
                () -> {
                    for (var search : richerSearches) {
                        if (bestResult.refutedInstance().isPresent()) {
                            bestResult.provers().forEach(Prover::forgetProofs);
                            extendToLargerInstances(search.get(), bestResult.provers());
                        }
                    }
                });
        return bestResult;
    }

    private void runWithWorkLimit(long work, TimeBudget budget, Runnable task) {
        HangGuard.runWithinBudget(
                budget.subBudget(Math.min(work, request.limits().plannedWork() / 5)), task);
    }

    private void extendToLargerInstances(
            InvariantStrengthening search, List<Prover> initialProvers) {
        var provers = new ArrayList<>(initialProvers);
        for (var sample : samples) {
            var prover =
                    provers.size() < MAX_PROVERS
                            ? proversBySample.computeIfAbsent(
                                    sample, it -> createProver(it, provers.getFirst()))
                            : Optional.<Prover>empty();
            if (prover.isEmpty() || provers.contains(prover.get())) {
                continue;
            }
            provers.add(prover.get());
            var closure = search.run(provers);
            if (closure.unprovedGoal().isPresent()) {
                // Domains that do not close, or too many lemmas, say nothing about the instance.
                if (closure.unprovedGoal().get().goal() instanceof ProofGoal.Property
                        && !search.gaveUp()) {
                    bestResult =
                            new InductiveLemmas(
                                    bestResult.search(),
                                    bestResult.provers(),
                                    bestResult.lemmas(),
                                    Optional.of(sample.instance()));
                }
                return;
            }
            bestResult =
                    new InductiveLemmas(
                            search, List.copyOf(provers), closure.neededLemmas(), Optional.empty());
        }
    }

    /// Returns a prover for the instance of a sample, unless that is too large.
    private Optional<Prover> createProver(StateSample sample, Prover firstProver) {
        var requestedLimits = request.limits();
        var limits =
                new InductionLimits(
                        MAX_DOMAIN_VALUES,
                        MAX_ASSIGNMENTS,
                        requestedLimits.totalTimeLimit(),
                        requestedLimits.timeLimitPerClaim(),
                        requestedLimits.maxWork(),
                        requestedLimits.plannedWork());
        var observedValues = new ObservedValues(() -> sample);
        try {
            observedValues.splitLike(firstProver.problem().space(), sample.instance());
            var problem = new InductionProblem(sample.instance(), observedValues, limits);
            return problem.space().derivedDomains().stream().anyMatch(FieldDomain::isRestricted)
                    ? Optional.empty()
                    : Optional.of(
                            new Prover(problem, observedValues, limits, request.propertyNames()));
        } catch (InductionException _) {
            return Optional.empty();
        }
    }
}
