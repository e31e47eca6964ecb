package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.counterexample.ReachabilitySearch;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.lemma.JavaSourceFormatter;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.lemma.LemmaLanguage;
import dev.ironwright.invariants.induction.lemma.LemmaPrinter;
import dev.ironwright.invariants.induction.sample.NearbyBounds;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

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
    private static final int VALIDATION_INSTANCE_COUNT = 2;
    private static final int MAX_TRAINING_STATES = 80_000;

    private static final int MAX_RETRIES = 2;

    private final Instance instance;
    private final InferenceRequest request;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;
    private final JavaSourceFormatter javaText;
    private final Set<String> usedNames;
    private final List<StateSample> trainingSamples = new ArrayList<>();
    private final List<InferenceOutcome.Exploration> unsafeInstances = new ArrayList<>();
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
        return publishedOutcome != null
                ? publishedOutcome
                : new InferenceOutcome.Unknown(budget.undecidedReason(), lastCounterexample);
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
        progressListener.accept("type-correct states and steps");
        var observedValues = new ObservedValues(() -> sample);
        var problem =
                InductionProblem.withLargestDomains(instance, observedValues, request.limits());
        var prover = new Prover(problem, observedValues, request.limits(), request.propertyNames());
        collectTrainingSamples(sample);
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
                generalizeLemmas(
                        new LemmaGeneralizer.InductiveLemmas(
                                search, List.of(prover), closure.neededLemmas(), Optional.empty()),
                        stageSearches.subList(stageIndex + 1, stageSearches.size()));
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
                sampleIfSafe(otherInstance).ifPresent(trainingSamples::add);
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
            case ProofGoal.HelperLemma(var lemma) -> {
                var text = new LemmaPrinter(lemma);
                yield unprovedGoal
                        .prover()
                        .toCounterexample(
                                text.reserveUniqueName(new HashSet<>(usedNames)),
                                Optional.of(text.englishSentence()),
                                unprovedGoal.step());
            }
        };
    }

    private InvariantStrengthening createStrengthening(Prover prover, LemmaLanguage language) {
        var stageLabel =
                "lemmas over up to %d components%s: "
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
                                        lastCounterexample)
                                : new InferenceOutcome.NoInvariant(
                                        lastCounterexample.orElseThrow(),
                                        reachability,
                                        List.copyOf(unsafeInstances));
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

    /// Returns a sample of the reachable states of another instance of the model. Returns
    /// empty if a sampled state violates a property, because lemmas must not be learned from
    /// an unsafe instance.
    private Optional<StateSample> sampleIfSafe(Instance otherInstance) {
        var sample = new StateSample(otherInstance);
        if (sample.violationTrace().isEmpty()) {
            return Optional.of(sample);
        }
        try {
            var trace = sample.violationTrace().get();
            var violation =
                    new StateClaims(otherInstance)
                            .violation(trace.last())
                            .map(it ->
                                    new InferenceOutcome.Violated(
                                            it.property(), it.tuple(), trace));
            unsafeInstances.add(
                    new InferenceOutcome.Exploration(
                            sample.instance(),
                            sample.stateCount(),
                            sample.isComplete(),
                            violation.map(InferenceOutcome.Violated::property).stream().toList(),
                            violation));
        } catch (MistakeException _) {
            // A claim fails to evaluate, so the model does not support these bounds.
        }
        return Optional.empty();
    }

    private static InferenceOutcome.Exploration toExploration(
            StateSample sample, List<String> violatedClaims) {
        return new InferenceOutcome.Exploration(
                sample.instance(),
                sample.stateCount(),
                sample.isComplete(),
                violatedClaims,
                Optional.empty());
    }

    /// Adapts the inferred lemmas to larger instances of the model, removes unneeded lemmas,
    /// and tests the rest on further instances. A valid result is stored after each phase, so
    /// that a timeout does not lose it.
    private void generalizeLemmas(
            LemmaGeneralizer.InductiveLemmas firstResult,
            List<Supplier<InvariantStrengthening>> richerSearches) {
        publishOutcome(
                new InductiveProof(
                        firstResult.provers(), firstResult.lemmas(), javaText, usedNames),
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
        var validationInstances = new NearbyBounds(instance).validationInstances().iterator();
        for (int attempt = 0; ; attempt++) {
            progressListener.accept("removing lemmas that are not needed");
            var pruning = new LemmaPruning(provers, lemmas);
            boolean isMinimal =
                    HangGuard.runWithinBudget(
                            budget.subBudget(budget.remaining().dividedBy(2)), pruning::run);
            var proof =
                    new InductiveProof(
                            provers,
                            ProofClosure.followProofs(provers, pruning.keptLemmas()).neededLemmas(),
                            javaText,
                            usedNames);
            publishOutcome(proof, search, List.of(), isMinimal);
            progressListener.accept("exploring bounds that were not learned from");
            var samples = new ArrayList<StateSample>();
            while (samples.size() < VALIDATION_INSTANCE_COUNT && validationInstances.hasNext()) {
                sampleIfSafe(validationInstances.next()).ifPresent(samples::add);
            }
            var validations =
                    samples.stream()
                            .map(it -> toExploration(it, proof.lemmasViolatedIn(it)))
                            .toList();
            outcome = proof.toOutcome(collectEvidence(proof, search, validations, isMinimal));
            progressListener.accept("dependencies between lemmas");
            HangGuard.runWithinBudget(
                    budget.subBudget(budget.remaining().dividedBy(2)), proof::computeDependencies);
            outcome = proof.toOutcome(collectEvidence(proof, search, validations, isMinimal));
            if (attempt == MAX_RETRIES
                    || validations.stream().allMatch(it -> it.violatedClaims().isEmpty())) {
                return;
            }
            samples.forEach(search::addSample);
            var closure = search.run(provers);
            if (closure.unprovedGoal().isPresent()) {
                return;
            }
            lemmas = closure.neededLemmas();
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
                search.samples().stream().map(it -> toExploration(it, List.of())).toList(),
                Stream.concat(validations.stream(), unsafeInstances.stream()).toList(),
                refutedInstance,
                isMinimal);
    }
}
