package dev.ironwright.operations.induct;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.TitledTrace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the report of an inference: the lemmas, their dependencies, and what was shown.
public record InferenceDocument(InferenceResult inferenceResult) {

    private static final int MAX_LISTED_INSTANCES = 5;

    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        if (inferenceResult.outcome() instanceof InferenceOutcome.Inductive inductiveResult) {
            if (!inferenceResult.lemmas().isEmpty()) {
                out.addHeading(
                        otherBoundsRemark().isEmpty()
                                ? "Add these lemmas to "
                                        + inferenceResult.instance().model().type().getSimpleName()
                                : "Lemmas for these bounds only" + otherBoundsRemark());
            }
            for (var lemma : inferenceResult.lemmas()) {
                out.addGap();
                out.addCode(lemma.javaSource());
            }
            InductionDocument.addDependencies(inductiveResult.dependencies(), out);
        }
        return buildWithVerdict(out).withDoubts(inferenceResult.doubts());
    }

    /// Returns the report without the lemmas.
    public ReportDocument summaryReport() {
        return buildWithVerdict(new DocumentBuilder()).withDoubts(inferenceResult.doubts());
    }

    /// Describes one lemma: its source, its dependencies and the counterexample that it excludes.
    public ReportDocument lemmaReport(InferenceOutcome.InferredLemma lemma) {
        var out = new DocumentBuilder();
        out.addCode(lemma.javaSource());
        if (inferenceResult.outcome() instanceof InferenceOutcome.Inductive inductiveResult) {
            out.addItems(
                    "Needs", inductiveResult.dependencies().getOrDefault(lemma.name(), List.of()));
            out.addItems(
                    "Needed by",
                    List.copyOf(
                            Maps.filterValues(
                                            inductiveResult.dependencies(),
                                            it -> it.contains(lemma.name()))
                                    .keySet()));
        }
        lemma.excludedCounterexample()
                .ifPresent(counterexample ->
                        addCounterexample("Without this lemma, ", counterexample, out));
        return out.build();
    }

    private ReportDocument buildWithVerdict(DocumentBuilder out) {
        addFailures(inferenceResult.outcome(), out);
        var elapsedText = TextFormat.formatDuration(inferenceResult.elapsed());
        var propertyListText = TextFormat.joinWithAnd(inferenceResult.propertyNames());
        return out.build(
                List.of(
                        switch (inferenceResult.outcome()) {
                            case InferenceOutcome.Inductive inductiveResult ->
                                    describeInductive(inductiveResult, out);
                            case InferenceOutcome.Violated violation -> {
                                addViolation(violation, out);
                                yield Sentence.bad(
                                        "violated",
                                        ": %s is false in a reachable state, so no lemma can help; %s"
                                                .formatted(violation.property(), elapsedText));
                            }
                            case InferenceOutcome.NoInvariant(
                                            var counterexample,
                                            var reachability,
                                            var _) -> {
                                addCounterexample(
                                        "No lemma excludes the state from which ",
                                        counterexample,
                                        out);
                                addAdvice(reachability, out);

                                yield Sentence.bad(
                                        "not inductive",
                                        ": no lemmas of the supported form were found for %s%s; %s"
                                                .formatted(
                                                        propertyListText,
                                                        otherBoundsRemark(),
                                                        elapsedText));
                            }
                            case InferenceOutcome.Unknown(
                                            var reason,
                                            var counterexample,
                                            var _) -> {
                                counterexample.ifPresent(it ->
                                        addCounterexample(
                                                "No simple lemma excludes the state from which ",
                                                it,
                                                out));
                                out.addWarning(reason);
                                if (PacketOrder.isIgnoredIn(inferenceResult.instance())) {
                                    out.addText(PacketOrder.advice(inferenceResult.instance()));
                                }
                                yield Sentence.caution(
                                        "unknown",
                                        ": no inductive invariant was found"
                                                + otherBoundsRemark()
                                                + "; "
                                                + elapsedText);
                            }
                        }));
    }

    /// Returns a suffix for the verdict that names other bounds at which the model or the lemmas
    /// fail, or an empty string if there are none.
    private String otherBoundsRemark() {
        var outcome = inferenceResult.outcome();
        if (outcome.failedExplorations().isEmpty()) {
            if (!withheldLemmas(outcome).isEmpty()) {
                return " (but a lemma is false at other bounds)";
            }
            return refutedInstance(outcome)
                    .map(it -> " (but not inductive at " + describeBounds(it) + ")")
                    .orElse("");
        }
        var failure = outcome.failedExplorations().getFirst();
        var bug = failure.error().isPresent() ? "the model fails with an error" : "violated";
        return " (but %s at %s)"
                .formatted(
                        failure.showsBug() ? bug : "a lemma is false",
                        describeBounds(failure.instance()));
    }

    private static List<InferenceOutcome.InferredLemma> withheldLemmas(InferenceOutcome outcome) {
        return outcome instanceof InferenceOutcome.Inductive result
                ? result.withheldLemmas()
                : List.of();
    }

    private static Optional<Instance> refutedInstance(InferenceOutcome outcome) {
        return outcome instanceof InferenceOutcome.Inductive result
                ? result.evidence().refutedInstance()
                : Optional.empty();
    }

    /// Warns about the bounds at which the model or the lemmas fail, and adds the first trace.
    public static void addFailures(InferenceOutcome outcome, DocumentBuilder out) {
        var failures = outcome.failedExplorations();
        failures.stream()
                .limit(MAX_LISTED_INSTANCES)
                .forEach(it -> out.addWarning(describeFailure(it)));
        for (var lemma : withheldLemmas(outcome)) {
            out.addWarning(
                    "%s is withheld, because it is false at other bounds: %s"
                            .formatted(lemma.name(), lemma.comment().replaceFirst("\\.$", "")));
        }
        refutedInstance(outcome)
                .ifPresent(it ->
                        out.addWarning(
                                "the lemmas are not inductive at "
                                        + describeBounds(it)
                                        + ", and no others were found for these bounds"));
        if (!failures.isEmpty()) {
            var instance = failures.getFirst().instance();
            traceOf(failures.getFirst())
                    .ifPresent(trace ->
                            out.add(
                                    new DocumentBlock.FullTrace(
                                            "At %s, this execution %s"
                                                    .formatted(
                                                            describeBounds(instance),
                                                            trace.title()),
                                            instance,
                                            trace)));
        }
    }

    /// Returns the execution that shows the failure of an exploration.
    public static Optional<TitledTrace> traceOf(InferenceOutcome.Exploration exploration) {
        return exploration
                .violation()
                .<Verdict>map(
                        it -> new Verdict.Violated(it.property(), it.claimInstance(), it.trace()))
                .or(() ->
                        exploration.error().map(it -> new Verdict.Failed(it, exploration.trace())))
                .flatMap(verdict -> TitledTrace.of(exploration.instance(), verdict))
                .or(() ->
                        exploration
                                .trace()
                                .map(trace ->
                                        new TitledTrace(
                                                        trace,
                                                        "violated",
                                                        "violates the lemma "
                                                                + exploration
                                                                        .violatedClaims()
                                                                        .getFirst(),
                                                        "")
                                                .about(exploration.violatedClaims().getFirst())));
    }

    private void addViolation(InferenceOutcome.Violated violation, DocumentBuilder out) {
        var instance = inferenceResult.instance();
        var verdict =
                new Verdict.Violated(
                        violation.property(), violation.claimInstance(), violation.trace());
        out.add(
                new DocumentBlock.FullTrace(
                        "This is a bug, as this trace from an initial state shows",
                        instance,
                        TitledTrace.of(instance, verdict).orElseThrow()));
        out.addText(
                Severity.BAD,
                1,
                "false: "
                        + ModelDescriptions.formatClaimInstance(
                                violation.claimInstance(), instance));
    }

    private void addCounterexample(
            String captionPrefix,
            InferenceOutcome.InductionCounterexample counterexample,
            DocumentBuilder out) {
        var title =
                "breaks %s by %s from a state that may be unreachable"
                        .formatted(counterexample.claimName(), counterexample.actionName());
        var boundsSuffix =
                counterexample.instance().bounds().equals(inferenceResult.instance().bounds())
                        ? ""
                        : ", at " + describeBounds(counterexample.instance());
        out.add(
                new DocumentBlock.FullTrace(
                        captionPrefix
                                + counterexample.actionName()
                                + " breaks "
                                + counterexample.claimName()
                                + boundsSuffix,
                        counterexample.instance(),
                        new TitledTrace(
                                        counterexample.trace(),
                                        "not-inductive",
                                        title,
                                        counterexample.domainViolation().orElse(""))
                                .about(counterexample.claimName())));
        counterexample
                .lemmaDescription()
                .ifPresent(lemmaDescription ->
                        out.addText(
                                "%s was tried as a lemma: %s"
                                        .formatted(counterexample.claimName(), lemmaDescription)));
        counterexample
                .domainViolation()
                .ifPresent(domainViolation ->
                        out.addText("The step leaves the domains: " + domainViolation + "."));
    }

    private void addAdvice(ReachabilityResult reachability, DocumentBuilder out) {
        switch (reachability) {
            case ReachabilityResult.Unreachable(long stateCount) ->
                    out.addText(
                            "The properties hold in all %s."
                                    .formatted(
                                            TextFormat.formatCount(stateCount, "reachable state")));
            case ReachabilityResult.Unknown(var reason) ->
                    out.addText("No violation was found, but " + reason + ".");
            case ReachabilityResult.Reachable _ -> {}
        }
        var instance = inferenceResult.instance();
        out.addText(
                PacketOrder.isIgnoredIn(instance)
                        ? PacketOrder.advice(instance)
                        : "A lemma compares up to three hosts, packets, variables or elements of"
                                + " their collections. Add a helper method for a missing term, or"
                                + " write an invariant that excludes this state and "
                                + Advice.SELECT_CLAIM.text()
                                + ".");
    }

    private static String describeBounds(Instance instance) {
        var settings = ModelDescriptions.formatBounds(ModelDescriptions.boundValues(instance));
        return settings.isEmpty() ? "the only instance" : settings;
    }

    private Sentence describeInductive(
            InferenceOutcome.Inductive inductiveResult, DocumentBuilder out) {
        var evidence = inductiveResult.evidence();
        out.addHeading("Evidence");
        out.addItems("Inductive at", abridgedBounds(evidence.inductiveInstances()));

        out.addText(
                "Learned from %s of %s"
                        .formatted(
                                TextFormat.formatCount(
                                        evidence.trainingExplorations().stream()
                                                .mapToLong(InferenceOutcome.Exploration::stateCount)
                                                .sum(),
                                        "state"),
                                TextFormat.formatCount(
                                        evidence.trainingExplorations().size(), "instance")));
        evidence.validationExplorations().forEach(exploration -> addExploration(exploration, out));
        if (evidence.validationExplorations().isEmpty()) {
            out.addText("No further bounds were explored");
        }
        inferenceResult
                .confirmationReport()
                .filter(InductionReport::isInductive)
                .ifPresent(report -> {
                    out.addText(
                            Severity.GOOD,
                            1,
                            Advice.INDUCTION_NAME.text()
                                    + " confirms the printed lemmas at "
                                    + describeBounds(inferenceResult.instance()));
                    InductionDocument.addRefinements(report, out);
                });
        inferenceResult
                .unconfirmedReason()
                .ifPresent(reason ->
                        out.addWarning(
                                Advice.INDUCTION_NAME.text()
                                        + " did not confirm the printed lemmas: "
                                        + reason.replaceFirst("\\.$", "")));
        out.addItems("Never in flight twice, by the lemmas", inductiveResult.singleCopyMessages());
        InductionDocument.addDomains(inductiveResult.domains(), out);
        if (!evidence.isMinimal()) {
            out.addWarning("the search for unnecessary lemmas did not finish");
        }
        var violationRemark = otherBoundsRemark();
        return new Sentence(
                violationRemark.isEmpty() ? Severity.GOOD : Severity.CAUTION,
                "inductive",
                " within the bounds%s%s: %s with %s, %s"
                        .formatted(
                                InductionDocument.domainQualifier(inductiveResult.domains()),
                                violationRemark.isEmpty()
                                        ? ", not proved for all sizes"
                                        : " only" + violationRemark,
                                TextFormat.joinWithAnd(inferenceResult.propertyNames()),
                                TextFormat.formatCount(inductiveResult.lemmas().size(), "lemma"),
                                TextFormat.formatDuration(inferenceResult.elapsed())));
    }

    private static List<String> abridgedBounds(List<Instance> instances) {
        var boundsTexts = new ArrayList<String>();
        instances.stream()
                .limit(MAX_LISTED_INSTANCES)
                .forEach(listedInstance -> boundsTexts.add(describeBounds(listedInstance)));
        if (instances.size() > MAX_LISTED_INSTANCES) {
            boundsTexts.add(
                    TextFormat.formatCount(
                            instances.size() - MAX_LISTED_INSTANCES, "more instance"));
        }
        return boundsTexts;
    }

    private static void addExploration(
            InferenceOutcome.Exploration exploration, DocumentBuilder out) {
        if (!exploration.hasFailed()) {
            out.addText(
                    "True in %s%s at %s, which was not used for learning"
                            .formatted(
                                    exploration.isComplete() ? "all " : "a sample of ",
                                    TextFormat.formatCount(exploration.stateCount(), "state"),
                                    describeBounds(exploration.instance())));
        }
    }

    /// Names the bounds of an exploration and its error or the claims that it violates.
    public static String describeFailure(InferenceOutcome.Exploration exploration) {
        if (exploration.error().isPresent()) {
            return "the model fails in a reachable state at %s: %s"
                    .formatted(
                            describeBounds(exploration.instance()),
                            exploration.error().get().what().replaceFirst("\\.$", ""));
        }
        return "a reachable state at %s violates %s"
                .formatted(
                        describeBounds(exploration.instance()),
                        TextFormat.joinWithAnd(exploration.violatedClaims()));
    }
}
