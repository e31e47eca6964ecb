package dev.ironwright.invariants.induction.inference;

import com.google.common.math.LongMath;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.inference.LemmaGeneralizer.InductiveLemmas;
import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Alternates between attempting a proof for all bounds, and learning from the bounds at which
/// the lemmas are false or not inductive.
///
/// Either can be far more expensive than the other. Learning therefore runs in slices of
/// work, which grow after each failed proof.
final class LemmaRefinement {
    private static final long MIN_SLICE = Work.ofSeconds(3);
    private static final int MAX_ROUNDS_WITHOUT_PROGRESS = 2;

    private final InstanceSamples samples;
    private final FalseLemmas falseLemmas;
    private final InferenceRequest request;
    private final Consumer<String> progressListener;
    private final Queue<Supplier<InvariantStrengthening>> richerSearches;
    private final List<Prover> provers;
    private final Map<StateSample, Optional<Prover>> proversBySample = new HashMap<>();
    private InvariantStrengthening search;
    private InductiveLemmas candidate;

    /// The instance at which the candidate fails, until better lemmas are found.
    private Optional<Instance> refutedInstance = Optional.empty();

    LemmaRefinement(
            InductiveLemmas firstResult,
            List<Supplier<InvariantStrengthening>> richerSearches,
            InstanceSamples samples,
            FalseLemmas falseLemmas,
            InferenceRequest request,
            Consumer<String> progressListener) {
        this.richerSearches = new ArrayDeque<>(richerSearches);
        this.samples = samples;
        this.falseLemmas = falseLemmas;
        this.request = request;
        this.progressListener = progressListener;
        candidate = firstResult;
        search = firstResult.search();
        provers = new ArrayList<>(firstResult.provers());
    }

    /// Runs until a proof succeeds, the model fails, or there is nothing more to learn.
    ///
    /// @param firstInstances the instances to explore before the first proof
    /// @return the last lemmas
    InductiveLemmas run(
            List<Instance> firstInstances,
            ProofTarget target,
            Predicate<InductiveLemmas> isProved,
            TimeBudget budget) {
        long slice = Math.max(MIN_SLICE, budget.spentWork() / 2);
        var exploredInstances = new ArrayList<>(firstInstances);
        var attemptedLemmas = new HashSet<Set<Lemma>>();
        for (int round = 0, idleRounds = 0; idleRounds < MAX_ROUNDS_WITHOUT_PROGRESS; round++) {
            if (round == 1) {
                exploredInstances.addAll(target.nearbyInstances());
            } else if (round == 2) {
                exploredInstances.addAll(target.largeInstances());
            }
            boolean hasFinished =
                    HangGuard.runWithinBudget(
                            budget.subBudget(slice),
                            () -> learn(exploredInstances, target.nearbyInstances()));
            slice = LongMath.saturatedMultiply(slice, 2);
            if (samples.hasViolation() || (hasFinished && refutedInstance.isPresent())) {
                break;
            }
            // A proof may succeed without the refuted lemmas, so they are not withheld forever.
            if (refutedInstance.isPresent() && round < 2) {
                continue;
            }
            if (attemptedLemmas.contains(candidate.lemmas())) {
                idleRounds += refutedInstance.isEmpty() ? 1 : 0;
                continue;
            }
            prune(budget);
            if ((attemptedLemmas.add(candidate.lemmas()) && isProved.test(candidate))
                    || !samples.failures().isEmpty()) {
                break;
            }
            idleRounds = 0;
        }
        return new InductiveLemmas(
                candidate.search(), candidate.provers(), candidate.lemmas(), refutedInstance);
    }

    private void prune(TimeBudget budget) {
        progressListener.accept("removing lemmas that are not needed");
        var pruning = new LemmaPruning(candidate.provers(), candidate.lemmas());
        HangGuard.runWithinBudget(
                budget.subBudget(Math.max(MIN_SLICE, budget.spentWork() / 5)), pruning::run);
        candidate =
                new InductiveLemmas(
                        candidate.search(),
                        candidate.provers(),
                        pruning.keptLemmas(),
                        Optional.empty());
    }

    /// Tests the candidate and repairs it. Samples and proofs are cached, so a call continues
    /// the work of an interrupted one.
    private void learn(List<Instance> exploredInstances, List<Instance> solvedInstances) {
        for (var instance : exploredInstances) {
            progressListener.accept("testing the lemmas at other bounds");
            var _ = samples.sampleIfSafe(instance);
            if (!repair()) {
                return;
            }
        }
        for (var instance : solvedInstances) {
            progressListener.accept("checking induction at other bounds");
            samples.sampleIfSafe(instance)
                    .flatMap(sample ->
                            proversBySample.computeIfAbsent(
                                    sample,
                                    it ->
                                            LemmaGeneralizer.createProver(
                                                    it, request, provers.getFirst())))
                    .filter(prover -> !provers.contains(prover) && refutesCandidate(prover))
                    .ifPresent(prover -> {
                        provers.add(prover);
                        refutedInstance = Optional.of(instance);
                    });
            if (!repair()) {
                return;
            }
        }
    }

    private boolean refutesCandidate(Prover prover) {
        return breaksClaim(ProofClosure.followProofs(List.of(prover), candidate.lemmas()));
    }

    /// A proof for all bounds does not need finite domains, so leaving them is no failure.
    private static boolean breaksClaim(ProofClosure closure) {
        return closure.unprovedGoal()
                .filter(it -> !(it.goal() instanceof ProofGoal.TypeCorrectness))
                .isPresent();
    }

    /// Finds lemmas that no sample or prover refutes. Returns false if there are none.
    private boolean repair() {
        while (!samples.hasViolation()) {
            for (var sample : samples.safeSamples()) {
                if (!search.samples().contains(sample) && violatesCandidate(sample)) {
                    refutedInstance = Optional.of(sample.instance());
                    search.addSample(sample, falseLemmas);
                    break;
                }
            }
            if (refutedInstance.isEmpty()) {
                return true;
            }
            var closure = search.run(provers);
            if (!breaksClaim(closure)) {
                candidate =
                        new InductiveLemmas(
                                search,
                                List.copyOf(provers),
                                closure.neededLemmas(),
                                Optional.empty());
                refutedInstance = Optional.empty();
            } else if (!richerSearches.isEmpty()) {
                search = richerSearches.element().get();
                richerSearches.remove();
                provers.forEach(Prover::forgetProofs);
            } else {
                break;
            }
        }
        return false;
    }

    /// Tests every lemma, so that all false ones are recorded.
    private boolean violatesCandidate(StateSample sample) {
        boolean isViolated = false;
        for (var lemma : candidate.lemmas()) {
            isViolated |= falseLemmas.findViolation(lemma, sample).isPresent();
        }
        return isViolated;
    }
}
