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
    private final List<Sample> training = new ArrayList<>();
    private final List<InferenceOutcome.Exploration> unsafe = new ArrayList<>();
    private Optional<Instance> refuted = Optional.empty();
    private volatile @Nullable InferenceOutcome outcome;
    private volatile Optional<InferenceOutcome.Breach> lastBreach = Optional.empty();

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
        var published = outcome;
        return published != null
                ? published
                : new InferenceOutcome.Unknown(budget.why(), lastBreach);
    }

    public void run() {
        HangGuard.checkDeadline();
        progress.accept("searching for a violation");
        var reach = search(Math.min(FIRST_SEARCH_STATES, request.plan().maxStates()));
        var sample = new Sample(instance);
        if (outcome == null) {
            sample.violation().ifPresent(this::violated);
        }
        if (outcome != null) {
            return;
        }
        progress.accept("type-correct states and steps");
        var observed = new ObservedValues(() -> sample);
        var problem = InductionProblem.fitting(instance, observed, request.limits());
        var prover = new Prover(problem, observed, request.limits(), request.properties());
        progress.accept("exploring other bounds");
        training.add(sample);
        for (var other : new NearbyBounds(instance).training()) {
            if (training.stream().mapToInt(Sample::states).sum() < TRAINING_STATES) {
                safeSample(other).ifPresent(training::add);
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
            var unproved = closure.open().get();
            gaveUp = search.gaveUp();
            if (gaveUp) {
                break;
            }
            // The lemmas of the last language are contrived, so an earlier cause explains more.
            if (stage < searches.size() - 1
                    || failure == null
                    || search.canExclude(failure.space, failure.cause.step())) {
                var cause =
                        unproved.goal() instanceof Goal.Types ? unproved : search.cause(unproved);
                failure = new Failure(cause, prover.problem().space());
                lastBreach = Optional.of(breach(cause));
            }
        }
        fail(reach, gaveUp);
    }

    private InferenceOutcome.Breach breach(Closure.Open open) {
        return switch (open.goal()) {
            case Goal.Property(var name) ->
                    open.prover().breach(name, Optional.empty(), open.step());
            case Goal.Types _ -> open.prover().breach("(types)", Optional.empty(), open.step());
            case Goal.Helper(var lemma) -> {
                var text = new LemmaText(lemma);
                yield open.prover()
                        .breach(
                                text.name(new HashSet<>(usedNames)),
                                Optional.of(text.comment()),
                                open.step());
            }
        };
    }

    private Strengthening strengthening(Prover prover, Language language) {
        var stage =
                "lemmas over up to %d components%s: "
                        .formatted(
                                language.components(),
                                language.arithmetic() ? " with arithmetic" : "");
        var finder = new LemmaFinder(prover.problem().space(), training, javaText, language);
        return new Strengthening(finder, text -> progress.accept(stage + text));
    }

    private void fail(Reach first, boolean gaveUp) {
        Function<Reach, InferenceOutcome> failure =
                reach ->
                        gaveUp
                                ? new InferenceOutcome.Unknown(
                                        "too many lemmas were tried. Add helper methods or"
                                            + " invariants that express the protocol's key ideas",
                                        lastBreach)
                                : new InferenceOutcome.NoInvariant(
                                        lastBreach.orElseThrow(), reach, List.copyOf(unsafe));
        outcome = failure.apply(first);
        if (first instanceof Reach.Unknown && request.plan().maxStates() > FIRST_SEARCH_STATES) {
            progress.accept("searching for a violation");
            var reach = search(request.plan().maxStates());
            if (!(reach instanceof Reach.Reachable)) {
                outcome = failure.apply(reach);
            }
        }
    }

    private Reach search(long states) {
        var report =
                new Reachability(instance, request.plan().withMaxStates(states), budget)
                        .check(request.properties());
        if (report.verdict() instanceof Verdict.Failed(var mistake, var _)) {
            throw mistake.asException();
        }
        if (report.verdict() instanceof Verdict.Violated violated) {
            outcome =
                    new InferenceOutcome.Violated(
                            violated.property(), violated.tuple(), violated.trace());
        }
        return Reachability.of(report);
    }

    private void violated(Trace trace) {
        var violation = new StateClaims(instance).violation(trace.last()).orElseThrow();
        outcome = new InferenceOutcome.Violated(violation.property(), violation.tuple(), trace);
    }

    /// Samples an instance with other bounds. Returns empty if a property fails there,
    /// because no lemma can be learned from such an instance.
    private Optional<Sample> safeSample(Instance other) {
        var sample = new Sample(other);
        if (sample.violation().isEmpty()) {
            return Optional.of(sample);
        }
        try {
            var violation = new StateClaims(other).violation(sample.violation().get().last());
            unsafe.add(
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
    private void generalize(LargerInstances.Result first, List<Supplier<Strengthening>> richer) {
        publish(
                new Proof(first.provers(), first.lemmas(), javaText, usedNames),
                first.search(),
                List.of(),
                false);
        var extended =
                new LargerInstances(training.subList(1, training.size()), request, first)
                        .extend(richer, budget);
        var search = extended.search();
        var provers = extended.provers();
        var lemmas = extended.lemmas();
        refuted = extended.refuted();
        var validationInstances = new NearbyBounds(instance).validation().iterator();
        for (int attempt = 0; ; attempt++) {
            progress.accept("removing lemmas that are not needed");
            var pruning = new Pruning(provers, lemmas);
            boolean minimal =
                    HangGuard.within(budget.part(budget.left().dividedBy(2)), pruning::run);
            var proof =
                    new Proof(
                            provers,
                            Closure.of(provers, pruning.kept()).needed(),
                            javaText,
                            usedNames);
            publish(proof, search, List.of(), minimal);
            progress.accept("exploring bounds that were not learned from");
            var samples = new ArrayList<Sample>();
            while (samples.size() < VALIDATION_INSTANCES && validationInstances.hasNext()) {
                safeSample(validationInstances.next()).ifPresent(samples::add);
            }
            var validated =
                    samples.stream().map(it -> exploration(it, proof.violatedIn(it))).toList();
            outcome = proof.outcome(evidence(proof, search, validated, minimal));
            progress.accept("dependencies between lemmas");
            HangGuard.within(budget.part(budget.left().dividedBy(2)), proof::explain);
            outcome = proof.outcome(evidence(proof, search, validated, minimal));
            if (attempt == MAX_RETRIES
                    || validated.stream().allMatch(it -> it.violated().isEmpty())) {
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
            List<InferenceOutcome.Exploration> validated,
            boolean minimal) {
        proof.verify();
        outcome = proof.outcome(evidence(proof, search, validated, minimal));
    }

    private InferenceOutcome.Evidence evidence(
            Proof proof,
            Strengthening search,
            List<InferenceOutcome.Exploration> validated,
            boolean minimal) {
        return new InferenceOutcome.Evidence(
                proof.provers().stream().map(it -> it.problem().space().instance()).toList(),
                search.samples().stream().map(it -> exploration(it, List.of())).toList(),
                Stream.concat(validated.stream(), unsafe.stream()).toList(),
                refuted,
                minimal);
    }
}
