package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.counterexample.ReachabilitySearch;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.lemma.LemmaLanguage;
import dev.ironwright.invariants.induction.sample.NearbyBounds;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Runs an inference: searches for a violation, samples several instances, strengthens the
/// properties in increasingly rich languages, and tests the lemmas at other bounds.
public final class InvariantInferrer {
    private static final long FIRST_SEARCH_MAX_STATES = 100_000;
    private static final long MIN_OPTIONAL_PHASE_WORK = Work.ofSeconds(15);
    private static final int MAX_TRAINING_STATES = 80_000;

    private static final int MAX_RETRIES = 2;

    private final Instance instance;
    private final InferenceRequest request;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;
    private final JavaSourceFormatter javaText;
    private final Set<String> usedNames;
    private final List<StateSample> trainingSamples = new ArrayList<>();
    private final InstanceSamples otherSamples = new InstanceSamples();
    private final FalseLemmas falseLemmas = new FalseLemmas();
    private Optional<Instance> refutedInstance = Optional.empty();
    private volatile @Nullable InferenceOutcome outcome;
    private volatile Optional<InferenceOutcome.InductionCounterexample> lastCounterexample =
            Optional.empty();

    private record InferenceFailure(ProofClosure.UnprovedGoal cause, StateSpace space) {}

    /// @param instance the instance with only the properties and constraints as its claims
    /// @param usedNames the names that new records must not have
    public InvariantInferrer(
            Instance instance,
            InferenceRequest request,
            TimeBudget budget,
            Set<String> usedNames,
            Consumer<String> progressListener) {
        this.instance = instance;
        this.request = request;
        this.budget = budget;
        this.usedNames = usedNames;
        this.progressListener = progressListener;
        javaText = new JavaSourceFormatter(instance.model().type(), request.isImported());
    }

    /// Returns the best result so far. Any thread may call this.
    public InferenceOutcome bestOutcomeSoFar() {
        var publishedOutcome = outcome;
        if (publishedOutcome instanceof InferenceOutcome.Inductive inductive) {
            return inductive.withFalseStatements(falseLemmas.statements());
        }
        return publishedOutcome != null
                ? publishedOutcome
                : new InferenceOutcome.Unknown(
                        budget.undecidedReason(), lastCounterexample, otherSamples.failures());
    }

    public void run() {
        HangGuard.checkDeadline();
        progressListener.accept("searching for a violation");
        var reachability =
                searchForViolation(
                        Math.min(FIRST_SEARCH_MAX_STATES, request.searchPlan().maxStates()));
        var sample = new StateSample(instance);
        if (outcome == null) {
            sample.violationTrace().ifPresent(this::reportViolation);
        }
        if (outcome != null) {
            return;
        }
        sample.failure()
                .ifPresent(failure -> {
                    throw failure.mistake().asException();
                });
        progressListener.accept("type-correct states and steps");
        var observedValues = new ObservedValues(() -> sample);
        var problem =
                InductionProblem.withLargestDomains(instance, observedValues, request.limits());
        var prover = new Prover(problem, observedValues, request.limits(), request.propertyNames());
        collectTrainingSamples(sample);

        strengthen(prover, reachability);
    }

    private void strengthen(Prover prover, ReachabilityResult reachability) {
        boolean gaveUp = false;
        InferenceFailure failure = null;
        var stageSearches =
                LemmaLanguage.SIMPLEST_FIRST.stream()
                        .<Supplier<InvariantStrengthening>>map(
                                language -> () -> createStrengthening(prover, language))
                        .toList();
        for (int stageIndex = 0; stageIndex < stageSearches.size(); stageIndex++) {
            var search = stageSearches.get(stageIndex).get();
            prover.forgetProofs();
            var closure = search.run(List.of(prover));
            if (closure.unprovedGoal().isEmpty()) {
                var result =
                        new LemmaGeneralizer.InductiveLemmas(
                                search, List.of(prover), closure.neededLemmas(), Optional.empty());
                var richerSearches = stageSearches.subList(stageIndex + 1, stageSearches.size());
                generalizeLemmas(result, richerSearches);
                return;
            }
            var unprovedGoal = closure.unprovedGoal().get();
            gaveUp = search.gaveUp();
            if (gaveUp) {
                break;
            }
            // The lemmas of the last language are contrived, so an earlier cause explains more.
            if (stageIndex < stageSearches.size() - 1
                    || failure == null
                    || search.canExclude(failure.space, failure.cause.step())) {
                var cause =
                        unprovedGoal.goal() instanceof ProofGoal.TypeCorrectness
                                ? unprovedGoal
                                : search.rootCause(unprovedGoal);
                failure = new InferenceFailure(cause, prover.problem().space());
                lastCounterexample = Optional.of(toCounterexample(cause));
            }
        }
        reportFailure(reachability, gaveUp);
    }

    private void collectTrainingSamples(StateSample sample) {
        progressListener.accept("exploring other bounds");
        trainingSamples.add(sample);
        for (var otherInstance : new NearbyBounds(instance).trainingInstances()) {
            if (trainingSamples.stream().mapToInt(StateSample::stateCount).sum()
                    < MAX_TRAINING_STATES) {
                otherSamples.sampleIfSafe(otherInstance).ifPresent(trainingSamples::add);
            }
        }
    }

    private InferenceOutcome.InductionCounterexample toCounterexample(
            ProofClosure.UnprovedGoal unprovedGoal) {
        return switch (unprovedGoal.goal()) {
            case ProofGoal.Property(var name) ->
                    unprovedGoal
                            .prover()
                            .toCounterexample(name, Optional.empty(), unprovedGoal.step());
            case ProofGoal.TypeCorrectness _ ->
                    unprovedGoal
                            .prover()
                            .toCounterexample("(types)", Optional.empty(), unprovedGoal.step());
            case ProofGoal.HelperLemma(var lemma) ->
                    unprovedGoal
                            .prover()
                            .toCounterexample(
                                    lemma.reserveName(
                                            InductiveProof.firstClaimOf(unprovedGoal.prover()),
                                            new HashSet<>(usedNames)),
                                    Optional.of(lemma.comment()),
                                    unprovedGoal.step());
        };
    }

    private InvariantStrengthening createStrengthening(Prover prover, LemmaLanguage language) {
        var stageLabel =
                "lemmas over up to %s components%s: "
                        .formatted(
                                language.maxVariables(),
                                language.allowsArithmetic() ? " with arithmetic" : "");
        var lemmaFinder =
                new LemmaFinder(prover.problem().space(), trainingSamples, javaText, language);
        return new InvariantStrengthening(
                lemmaFinder, text -> progressListener.accept(stageLabel + text));
    }

    private void reportFailure(ReachabilityResult firstReachability, boolean gaveUp) {
        Function<ReachabilityResult, InferenceOutcome> failureOutcome =
                reachability ->
                        gaveUp
                                ? new InferenceOutcome.Unknown(
                                        "too many lemmas were tried. Add helper methods or"
                                            + " invariants that express the protocol's key ideas",
                                        lastCounterexample,
                                        otherSamples.failures())
                                : new InferenceOutcome.NoInvariant(
                                        lastCounterexample.orElseThrow(),
                                        reachability,
                                        otherSamples.failures());
        outcome = failureOutcome.apply(firstReachability);
        if (firstReachability instanceof ReachabilityResult.Unknown
                && request.searchPlan().maxStates() > FIRST_SEARCH_MAX_STATES) {
            progressListener.accept("searching for a violation");
            var reachability = searchForViolation(request.searchPlan().maxStates());
            if (!(reachability instanceof ReachabilityResult.Reachable)) {
                outcome = failureOutcome.apply(reachability);
            }
        }
    }

    private ReachabilityResult searchForViolation(long maxStates) {
        var report =
                new ReachabilitySearch(
                                instance, request.searchPlan().withMaxStates(maxStates), budget)
                        .checkClaims(request.propertyNames());
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            throw error.asException();
        }
        if (report.verdict() instanceof Verdict.Violated violated) {
            outcome =
                    new InferenceOutcome.Violated(
                            violated.property(), violated.tuple(), violated.trace());
        }
        return ReachabilitySearch.interpret(report);
    }

    private void reportViolation(Trace trace) {
        var violation = new StateClaims(instance).violation(trace.last()).orElseThrow();
        outcome = new InferenceOutcome.Violated(violation.property(), violation.tuple(), trace);
    }

    /// Runs a task that only improves the presentation, for a fraction of the work done so
    /// far. Returns whether it finished.
    private boolean runOptionalPhase(String description, Runnable task) {
        progressListener.accept(description);
        long work = Math.max(MIN_OPTIONAL_PHASE_WORK, budget.spentWork() / 4);
        return HangGuard.runWithinBudget(
                budget.subBudget(Math.min(work, request.limits().plannedWork() / 8)), task);
    }

    /// Adapts the inferred lemmas to larger instances of the model, removes unneeded lemmas,
    /// and tests the rest on further instances. A valid result is stored after each phase, so
    /// that a timeout does not lose it.
    private void generalizeLemmas(
            LemmaGeneralizer.InductiveLemmas firstResult,
            List<Supplier<InvariantStrengthening>> richerSearches) {
        publishOutcome(
                new InductiveProof(firstResult.provers(), firstResult.lemmas(), usedNames),
                firstResult.search(),
                List.of(),
                false);
        var extendedResult =
                new LemmaGeneralizer(
                                trainingSamples.subList(1, trainingSamples.size()),
                                request,
                                firstResult)
                        .extendToLargerInstances(richerSearches, budget);
        var search = extendedResult.search();
        var provers = extendedResult.provers();
        var lemmas = extendedResult.lemmas();
        refutedInstance = extendedResult.refutedInstance();
        var nearbyBounds = new NearbyBounds(instance);
        for (int attempt = 0; ; attempt++) {

            var pruning = new LemmaPruning(provers, lemmas);
            boolean isMinimal =
                    runOptionalPhase("removing lemmas that are not needed", pruning::run);
            var proof =
                    new InductiveProof(
                            provers,
                            ProofClosure.followProofs(provers, pruning.keptLemmas()).neededLemmas(),
                            usedNames);
            publishOutcome(proof, search, List.of(), isMinimal);
            progressListener.accept("exploring bounds that were not learned from");
            var validations = new ArrayList<InferenceOutcome.Exploration>();
            var refutingSamples = new ArrayList<StateSample>();
            for (var otherInstance : nearbyBounds.validationInstances()) {
                if (validations.size() == nearbyBounds.requiredValidationCount()) {
                    break;
                }
                var sample = otherSamples.sampleIfSafe(otherInstance);
                if (sample.isPresent() && !search.samples().contains(sample.get())) {
                    validations.add(proof.validateIn(sample.get(), falseLemmas));
                    if (validations.getLast().hasFailed()) {
                        refutingSamples.add(sample.get());
                    }
                }
                outcome = proof.toOutcome(collectEvidence(proof, search, validations, isMinimal));
            }
            var evidence = collectEvidence(proof, search, validations, isMinimal);
            if (attempt < MAX_RETRIES && !refutingSamples.isEmpty()) {
                refutingSamples.forEach(it -> search.addSample(it, falseLemmas));
                var closure = search.run(provers);
                if (closure.unprovedGoal().isEmpty()) {
                    lemmas = closure.neededLemmas();
                    continue;
                }
            }
            runOptionalPhase("dependencies between lemmas", proof::computeDependencies);
            outcome = proof.toOutcome(evidence);
            return;
        }
    }

    private void publishOutcome(
            InductiveProof proof,
            InvariantStrengthening search,
            List<InferenceOutcome.Exploration> validations,
            boolean isMinimal) {
        proof.verifyAllGoals();
        outcome = proof.toOutcome(collectEvidence(proof, search, validations, isMinimal));
    }

    private InferenceOutcome.Evidence collectEvidence(
            InductiveProof proof,
            InvariantStrengthening search,
            List<InferenceOutcome.Exploration> validations,
            boolean isMinimal) {
        return new InferenceOutcome.Evidence(
                proof.provers().stream().map(it -> it.problem().space().instance()).toList(),
                search.samples().stream()
                        .map(it -> InferenceOutcome.Exploration.of(it, List.of(), Optional.empty()))
                        .toList(),
                Stream.concat(validations.stream(), otherSamples.failures().stream()).toList(),
                refutedInstance,
                isMinimal);
    }
}
