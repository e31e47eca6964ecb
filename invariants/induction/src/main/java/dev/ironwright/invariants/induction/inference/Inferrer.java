package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.Reachability;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.lemma.JavaText;
import dev.ironwright.invariants.induction.lemma.Language;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.lemma.LemmaText;
import dev.ironwright.invariants.induction.sample.NearbyBounds;
import dev.ironwright.invariants.induction.sample.Sample;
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
public final class Inferrer {
    private static final long FIRST_SEARCH_STATES = 100_000;
    private static final int VALIDATION_INSTANCES = 2;
    private static final int TRAINING_STATES = 80_000;

    private static final int MAX_RETRIES = 2;

    private final Instance instance;
    private final InferenceRequest request;
    private final TimeBudget budget;
    private final Consumer<String> progress;
    private final JavaText javaText;
    private final Set<String> usedNames;
    private final List<Sample> trainingSamples = new ArrayList<>();
    private final List<InferenceOutcome.Exploration> unsafeInstances = new ArrayList<>();
    private Optional<Instance> refutedInstance = Optional.empty();
    private volatile @Nullable InferenceOutcome outcome;
    private volatile Optional<InferenceOutcome.Breach> lastCounterexample = Optional.empty();

    private record Failure(Closure.Open cause, StateSpace space) {}

    /// @param instance the instance with only the properties and constraints as its claims
    /// @param usedNames the names that new records must not have
    public Inferrer(
            Instance instance,
            InferenceRequest request,
            TimeBudget budget,
            Set<String> usedNames,
            Consumer<String> progress) {
        this.instance = instance;
        this.request = request;
        this.budget = budget;
        this.usedNames = usedNames;
        this.progress = progress;
        javaText = new JavaText(instance.model().type(), request.imported());
    }

    /// Returns the best result so far. Any thread may call this.
    public InferenceOutcome outcome() {
        var publishedOutcome = outcome;
        return publishedOutcome != null
                ? publishedOutcome
                : new InferenceOutcome.Unknown(budget.why(), lastCounterexample);
    }

    public void run() {
        HangGuard.checkDeadline();
        progress.accept("searching for a violation");
        var reachability =
                searchForViolation(Math.min(FIRST_SEARCH_STATES, request.plan().maxStates()));
        var sample = new Sample(instance);
        if (outcome == null) {
            sample.violation().ifPresent(this::reportViolation);
        }
        if (outcome != null) {
            return;
        }
        progress.accept("type-correct states and steps");
        var observedValues = new ObservedValues(() -> sample);
        var problem = InductionProblem.fitting(instance, observedValues, request.limits());
        var prover = new Prover(problem, observedValues, request.limits(), request.properties());
        progress.accept("exploring other bounds");
        trainingSamples.add(sample);
        for (var otherInstance : new NearbyBounds(instance).training()) {
            if (trainingSamples.stream().mapToInt(Sample::states).sum() < TRAINING_STATES) {
                safeSample(otherInstance).ifPresent(trainingSamples::add);
            }
        }
        boolean gaveUp = false;
        Failure failure = null;
        var searches =
                Language.STAGES.stream()
                        .<Supplier<Strengthening>>map(
                                language -> () -> strengthening(prover, language))
                        .toList();
        for (int stage = 0; stage < searches.size(); stage++) {
            var search = searches.get(stage).get();
            prover.forgetProofs();
            var closure = search.run(List.of(prover));
            if (closure.open().isEmpty()) {
                generalize(
                        new LargerInstances.Result(
                                search, List.of(prover), closure.needed(), Optional.empty()),
                        searches.subList(stage + 1, searches.size()));
                return;
            }
            var unprovedGoal = closure.open().get();
            gaveUp = search.gaveUp();
            if (gaveUp) {
                break;
            }
            // The lemmas of the last language are contrived, so an earlier cause explains more.
            if (stage < searches.size() - 1
                    || failure == null
                    || search.canExclude(failure.space, failure.cause.step())) {
                var cause =
                        unprovedGoal.goal() instanceof Goal.Types
                                ? unprovedGoal
                                : search.cause(unprovedGoal);
                failure = new Failure(cause, prover.problem().space());
                lastCounterexample = Optional.of(breach(cause));
            }
        }
        reportFailure(reachability, gaveUp);
    }

    private InferenceOutcome.Breach breach(Closure.Open unprovedStep) {
        return switch (unprovedStep.goal()) {
            case Goal.Property(var name) ->
                    unprovedStep.prover().breach(name, Optional.empty(), unprovedStep.step());
            case Goal.Types _ ->
                    unprovedStep.prover().breach("(types)", Optional.empty(), unprovedStep.step());
            case Goal.Helper(var lemma) -> {
                var text = new LemmaText(lemma);
                yield unprovedStep
                        .prover()
                        .breach(
                                text.name(new HashSet<>(usedNames)),
                                Optional.of(text.comment()),
                                unprovedStep.step());
            }
        };
    }

    private Strengthening strengthening(Prover prover, Language language) {
        var stage =
                "lemmas over up to %d components%s: "
                        .formatted(
                                language.components(),
                                language.arithmetic() ? " with arithmetic" : "");
        var finder = new LemmaFinder(prover.problem().space(), trainingSamples, javaText, language);
        return new Strengthening(finder, text -> progress.accept(stage + text));
    }

    private void reportFailure(Reach firstResult, boolean gaveUp) {
        Function<Reach, InferenceOutcome> failure =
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
        outcome = failure.apply(firstResult);
        if (firstResult instanceof Reach.Unknown
                && request.plan().maxStates() > FIRST_SEARCH_STATES) {
            progress.accept("searching for a violation");
            var reachability = searchForViolation(request.plan().maxStates());
            if (!(reachability instanceof Reach.Reachable)) {
                outcome = failure.apply(reachability);
            }
        }
    }

    private Reach searchForViolation(long states) {
        var report =
                new Reachability(instance, request.plan().withMaxStates(states), budget)
                        .check(request.properties());
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            throw error.asException();
        }
        if (report.verdict() instanceof Verdict.Violated violated) {
            outcome =
                    new InferenceOutcome.Violated(
                            violated.property(), violated.tuple(), violated.trace());
        }
        return Reachability.of(report);
    }

    private void reportViolation(Trace trace) {
        var violation = new StateClaims(instance).violation(trace.last()).orElseThrow();
        outcome = new InferenceOutcome.Violated(violation.property(), violation.tuple(), trace);
    }

    /// Samples the reachable states of the model at different bounds. Returns empty if a
    /// sampled state violates a property, because lemmas must not be learned from an unsafe
    /// instance.
    private Optional<Sample> safeSample(Instance otherInstance) {
        var sample = new Sample(otherInstance);
        if (sample.violation().isEmpty()) {
            return Optional.of(sample);
        }
        try {
            var violation =
                    new StateClaims(otherInstance).violation(sample.violation().get().last());
            unsafeInstances.add(
                    exploration(
                            sample,
                            violation.map(StateClaims.Violation::property).stream().toList()));
        } catch (MistakeException _) {
            // A claim fails to evaluate, so the model does not support these bounds.
        }
        return Optional.empty();
    }

    private static InferenceOutcome.Exploration exploration(Sample sample, List<String> violated) {
        return new InferenceOutcome.Exploration(
                sample.instance(), sample.states(), sample.isComplete(), violated);
    }

    /// Extends the lemmas to larger instances, prunes them, and validates them at other
    /// bounds. Each phase publishes a valid result, so a timeout loses only improvements.
    private void generalize(
            LargerInstances.Result firstResult, List<Supplier<Strengthening>> richerSearches) {
        publish(
                new Proof(firstResult.provers(), firstResult.lemmas(), javaText, usedNames),
                firstResult.search(),
                List.of(),
                false);
        var extendedResult =
                new LargerInstances(
                                trainingSamples.subList(1, trainingSamples.size()),
                                request,
                                firstResult)
                        .extend(richerSearches, budget);
        var search = extendedResult.search();
        var provers = extendedResult.provers();
        var lemmas = extendedResult.lemmas();
        refutedInstance = extendedResult.refuted();
        var validationInstances = new NearbyBounds(instance).validation().iterator();
        for (int attempt = 0; ; attempt++) {
            progress.accept("removing lemmas that are not needed");
            var pruning = new Pruning(provers, lemmas);
            boolean isMinimal =
                    HangGuard.within(budget.part(budget.left().dividedBy(2)), pruning::run);
            var proof =
                    new Proof(
                            provers,
                            Closure.of(provers, pruning.kept()).needed(),
                            javaText,
                            usedNames);
            publish(proof, search, List.of(), isMinimal);
            progress.accept("exploring bounds that were not learned from");
            var samples = new ArrayList<Sample>();
            while (samples.size() < VALIDATION_INSTANCES && validationInstances.hasNext()) {
                safeSample(validationInstances.next()).ifPresent(samples::add);
            }
            var validations =
                    samples.stream().map(it -> exploration(it, proof.violatedIn(it))).toList();
            outcome = proof.outcome(evidence(proof, search, validations, isMinimal));
            progress.accept("dependencies between lemmas");
            HangGuard.within(budget.part(budget.left().dividedBy(2)), proof::explain);
            outcome = proof.outcome(evidence(proof, search, validations, isMinimal));
            if (attempt == MAX_RETRIES
                    || validations.stream().allMatch(it -> it.violated().isEmpty())) {
                return;
            }
            samples.forEach(search::learn);
            var closure = search.run(provers);
            if (closure.open().isPresent()) {
                return;
            }
            lemmas = closure.needed();
        }
    }

    private void publish(
            Proof proof,
            Strengthening search,
            List<InferenceOutcome.Exploration> validations,
            boolean isMinimal) {
        proof.verify();
        outcome = proof.outcome(evidence(proof, search, validations, isMinimal));
    }

    private InferenceOutcome.Evidence evidence(
            Proof proof,
            Strengthening search,
            List<InferenceOutcome.Exploration> validations,
            boolean isMinimal) {
        return new InferenceOutcome.Evidence(
                proof.provers().stream().map(it -> it.problem().space().instance()).toList(),
                search.samples().stream().map(it -> exploration(it, List.of())).toList(),
                Stream.concat(validations.stream(), unsafeInstances.stream()).toList(),
                refutedInstance,
                isMinimal);
    }
}
