package dev.ironwright.invariants.internal.prove;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.ReachabilitySearch;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.invariants.induction.inference.InferenceRequest;
import dev.ironwright.invariants.induction.inference.ProofTarget;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.invariants.internal.induct.InductionCheck;
import dev.ironwright.invariants.internal.induct.LemmaInserter;
import dev.ironwright.invariants.prover.ProofOutcome;
import dev.ironwright.invariants.prover.ProofOutcome.Undecided;
import dev.ironwright.invariants.prover.ProofReport;
import dev.ironwright.invariants.prover.ProofRequest;
import dev.ironwright.invariants.prover.Prover;
import dev.ironwright.invariants.prover.validation.ModelSizes;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// One proof from inferred lemmas. They are compiled into a copy of the model and proved like
/// any others, so the inference is not trusted. The model's other claims are never assumed.
final class InferringProofRun {
    private static final List<Integer> LARGE_SIZES = List.of(8, 12);
    private static final Plan SEARCH_PLAN = Plan.DEFAULT.withWorkers(1).withMaxStates(100_000);

    private final Loaded loadedModel;
    private final ProofRequest request;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;

    /// The inference's thread adds to this list.
    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

    private record Attempt(Loaded model, List<InferredLemma> lemmas, ProofReport report) {
        boolean refutes(InferredLemma lemma) {
            return report.isKnownToBeFalse(lemma.name())
                    || (report.outcome() instanceof ProofOutcome.NotInductive failure
                            && failure.induction().stream()
                                    .anyMatch(
                                            it -> it.violatedClaimNames().contains(lemma.name())));
        }
    }

    private enum Stage {
        /// Detects unsupported models, and properties that need no lemmas.
        FIRST,
        INTERMEDIATE,
        /// Explains a failure.
        LAST
    }

    InferringProofRun(
            Loaded loadedModel,
            ProofRequest request,
            Control control,
            Consumer<String> progressListener) {
        assert !request.propertyNames().isEmpty();
        this.loadedModel = loadedModel;
        this.request = request;
        this.progressListener = progressListener;
        budget =
                new TimeBudget(
                        InductionLimits.DEFAULT.withTotalTimeLimit(request.timeLimit()), control);
    }

    ProofDocument run() {
        var first = attempt(List.of(), Stage.FIRST);
        if (budget.isExhausted() || !(first.report.outcome() instanceof Undecided undecided)) {
            return finish(first, Optional.empty());
        }
        InferenceOutcome inference;
        try {
            var sizes = Prover.coveredSizes(loadedModel, request);
            var instance = sizes.nearby().getFirst().instance();
            inference = infer(instance, sizes);
            var violation = knownViolation(instance, inference);
            if (violation.isPresent()) {
                return document(
                        first,
                        new ProofOutcome.Violated(
                                undecided.obligation().orElseThrow(), violation.get()),
                        Optional.empty());
            }
            if (inference instanceof InferenceOutcome.Inductive candidate
                    && !attempts.getLast().report.isProved()
                    && !budget.isExhausted()) {
                var last = attempt(candidate.suggestedLemmas(), Stage.LAST);
                return document(last, last.report.outcome(), Optional.of(inference));
            }
        } catch (InductionException | MistakeException | LoadException e) {
            inference =
                    new InferenceOutcome.Unknown(String.valueOf(e.getMessage()), Optional.empty());
        }
        return finish(attempts.getLast(), Optional.of(inference));
    }

    private InferenceOutcome infer(Instance instance, ModelSizes sizes) {
        var invariantNames =
                Values.filter(
                        request.propertyNames(),
                        InductionCheck.candidateInvariantNames(instance.model())::contains);
        if (invariantNames.isEmpty()) {
            throw new InductionException(
                    "lemmas are inferred only for state invariants that apply at the default"
                            + " bounds. Also "
                            + Advice.SELECT_INVARIANT.text());
        }
        var inferenceRequest =
                new InferenceRequest(
                        invariantNames,
                        InductionLimits.DEFAULT.withTotalTimeLimit(budget.remaining()),
                        SEARCH_PLAN,
                        inserter()::importsType);
        var target =
                new ProofTarget(
                        other -> fixedValuesOf(other).equals(fixedValuesOf(instance)),
                        Values.map(sizes.nearby(), ModelSizes.SizedInstance::instance),
                        Values.map(sizes.enlarged(LARGE_SIZES), ModelSizes.SizedInstance::instance),
                        lemmas -> attempt(lemmas, Stage.INTERMEDIATE).report.isProved());
        return Induction.inferForProof(
                instance, inferenceRequest, target, budget.control(), progressListener);
    }

    private Map<String, Object> fixedValuesOf(Instance instance) {
        return Maps.filterKeys(
                BoundsType.valuesOf(instance.bounds()), request.scope().fixedBounds()::containsKey);
    }

    private LemmaInserter inserter() {
        return LemmaInserter.of(loadedModel)
                .orElseThrow(() -> new InductionException("the model's source is unavailable"));
    }

    /// Runs the prover, which limits the work of each solver query.
    private Attempt attempt(List<InferredLemma> lemmas, Stage stage) {
        var model =
                lemmas.isEmpty() ? loadedModel : inserter().compileWithLemmas(loadedModel, lemmas);
        var strategy =
                new ProofRequest.Strategy(
                        Optional.of(Values.map(lemmas, InferredLemma::name)),
                        stage == Stage.FIRST,
                        false,
                        stage == Stage.LAST
                                ? request.strategy().searches()
                                : ProofRequest.Searches.SHORT_CHECK);
        var attemptRequest =
                new ProofRequest(
                        request.propertyNames(),
                        request.scope(),
                        request.seed(),
                        request.emitDirectory(),
                        budget.remaining(),
                        strategy,
                        false);
        var prefix = "with " + TextFormat.formatCount(lemmas.size(), "lemma") + ": ";
        var attempt =
                new Attempt(
                        model,
                        lemmas,
                        Prover.prove(
                                model,
                                attemptRequest,
                                budget.control(),
                                text -> progressListener.accept(prefix + text)));
        attempts.add(attempt);
        return attempt;
    }

    private Optional<Report> knownViolation(Instance instance, InferenceOutcome inference) {
        if (inference instanceof InferenceOutcome.Violated violation) {
            return Optional.of(reportOf(instance, violation));
        }
        return inference.failedExplorations().stream()
                .flatMap(failure ->
                        failure.violation().map(it -> reportOf(failure.instance(), it)).stream())
                .findFirst();
    }

    /// Prefers a shortest counterexample to the inference's, which may be a random walk.
    private Report reportOf(Instance instance, InferenceOutcome.Violated violation) {
        var report =
                new ReachabilitySearch(instance, SEARCH_PLAN, budget)
                        .checkClaims(List.of(violation.property()));
        return report.verdict() instanceof Verdict.Violated
                ? report
                : report.withVerdict(
                                new Verdict.Violated(
                                        violation.property(),
                                        violation.claimInstance(),
                                        violation.trace()))
                        .withPlan(report.plan().withOrder(Order.DEPTH_FIRST));
    }

    /// Repeats an attempt if its failure needs an explanation.
    private ProofDocument finish(Attempt attempt, Optional<InferenceOutcome> inference) {
        var outcome = attempt.report.outcome();
        if (outcome instanceof Undecided && budget.isExhausted()) {
            var cause =
                    budget.isCancelled() ? Undecided.Cause.CANCELLED : Undecided.Cause.TIME_LIMIT;
            return document(attempt, new Undecided(cause, Optional.empty(), List.of()), inference);
        }
        var last = outcome instanceof Undecided ? attempt(attempt.lemmas, Stage.LAST) : attempt;
        return document(last, last.report.outcome(), inference);
    }

    /// Returns the comments of the lemmas that the inference or any attempt found to be
    /// false. An inference that ended with an error has lost its findings, so all its lemmas
    /// count.
    private Set<String> falseStatements(Optional<InferenceOutcome> inference) {
        var statements = new HashSet<String>();
        var result =
                inference
                        .filter(InferenceOutcome.Inductive.class::isInstance)
                        .map(InferenceOutcome.Inductive.class::cast);
        result.ifPresent(it -> statements.addAll(it.falseStatements()));
        for (var attempt : attempts) {
            attempt.lemmas.stream()
                    .filter(lemma -> result.isEmpty() || attempt.refutes(lemma))
                    .forEach(lemma -> statements.add(lemma.comment()));
        }
        return statements;
    }

    /// A counterexample's lemma is tested only at small bounds, so it may restate a false
    /// one.
    private static ProofOutcome withoutSuggestedLemmas(ProofOutcome outcome) {
        return outcome
                        instanceof
                        ProofOutcome.NotInductive(
                                var obligation,
                                var instance,
                                var brokenNames,
                                var induction)
                ? new ProofOutcome.NotInductive(
                        obligation,
                        instance,
                        brokenNames,
                        induction.map(InductionReport::withoutSuggestedLemmas))
                : outcome;
    }

    private ProofDocument document(
            Attempt attempt, ProofOutcome outcome, Optional<InferenceOutcome> inference) {
        var report = attempt.report;
        assert report.isProved() == outcome instanceof ProofOutcome.Proved;
        var unusedNames =
                report.isProved() || outcome instanceof ProofOutcome.Violated
                        ? Values.filter(
                                Values.map(attempt.lemmas, InferredLemma::name),
                                name -> !report.provedClaims().contains(name))
                        : List.<String>of();
        var falseStatements = report.isProved() ? Set.<String>of() : falseStatements(inference);
        var shownLemmas =
                Values.filter(
                        attempt.lemmas,
                        it ->
                                !unusedNames.contains(it.name())
                                        && !falseStatements.contains(it.comment()));
        var statistics = report.statistics();
        var totals =
                new ProofReport.Statistics(
                        statistics.obligationCount(),
                        attempts.stream()
                                .mapToInt(it -> it.report.statistics().solverCallCount())
                                .sum(),
                        statistics.comparisonCount(),
                        statistics.validatedBounds(),
                        budget.elapsed());
        long attemptCount =
                attempts.stream()
                        .map(Attempt::lemmas)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .count();
        return new ProofDocument(
                new ProofReport(
                        falseStatements.isEmpty() ? outcome : withoutSuggestedLemmas(outcome),
                        report.provedClaims(),
                        Maps.filterKeys(
                                report.omittedClaims(), name -> !unusedNames.contains(name)),
                        report.parameters(),
                        report.assumptions(),
                        report.generatedInvariants(),
                        report.findings(),
                        totals),
                attempt.model,
                Optional.of(
                        new ProofInference(
                                shownLemmas,
                                (int) attemptCount,
                                inference.filter(_ -> !report.isProved()))));
    }
}
