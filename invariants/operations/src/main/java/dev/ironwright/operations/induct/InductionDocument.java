package dev.ironwright.operations.induct;

import static dev.ironwright.reports.TextFormat.formatCount;

import com.google.common.collect.Multimaps;

import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.TitledTrace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Builds the report of an induction check: a matrix of invariants and actions, and the
/// counterexamples to induction.
public record InductionDocument(InductionReport inductionReport) {

    /// Reports a check that ended before it could start, for the given reason.
    public static ReportDocument undecidedReport(String reason) {
        var out = new DocumentBuilder();
        out.addWarning(reason);
        return out.build(List.of(Sentence.caution("unknown", ": nothing was decided")));
    }

    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        addMatrix(out);
        addOverview(out);
        inductionReport
                .consecutionResults()
                .forEach(consecution -> addCounterexample(consecution, out));
        addImplicationCounterexamples(out);
        return out.build(List.of(verdictSentence()));
    }

    /// Adds the failures in initial states and the counterexample of one action, preferably one
    /// that the predicate accepts. If no action fails, adds those of the implications.
    public void addOneCounterexample(Predicate<Consecution> isPreferred, DocumentBuilder out) {
        addInitiationFailures(out);
        var brokenConsecutions =
                inductionReport.consecutionResults().stream()
                        .filter(it -> it.outcome() instanceof ObligationOutcome.Broken)
                        .toList();
        brokenConsecutions.stream()
                .filter(isPreferred)
                .findFirst()
                .or(() -> brokenConsecutions.stream().findFirst())
                .ifPresentOrElse(
                        consecution -> addCounterexample(consecution, out),
                        () -> addImplicationCounterexamples(out));
    }

    private void addImplicationCounterexamples(DocumentBuilder out) {
        for (var implication : inductionReport.implications()) {
            if (implication.outcome() instanceof ObligationOutcome.Broken(var counterexample)) {
                addCounterexample(
                        "The invariants do not imply " + implication.propertyName(),
                        "violates " + implication.propertyName(),
                        implication.propertyName(),
                        counterexample,
                        out);
            }
        }
    }

    /// Returns the report without the matrix and its counterexamples.
    public ReportDocument summaryReport() {
        var out = new DocumentBuilder();
        addOverview(out);
        return out.build(List.of(verdictSentence()));
    }

    /// Reports whether one action preserves one invariant.
    public ReportDocument consecutionReport(Consecution consecution) {
        var out = new DocumentBuilder();
        var statusText = statusText(consecution.outcome());
        out.addHeading(consecution.invariantName() + " after " + consecution.actionName());
        out.addText(
                statusText.severity(),
                1,
                "%s (%s, %s)"
                        .formatted(
                                statusText.text(),
                                formatCount(consecution.transitionCount(), "transition"),
                                TextFormat.formatDuration(consecution.timeSpent())));
        if (consecution.outcome() instanceof ObligationOutcome.Unknown(var reason)) {
            out.addText(reason);
        }
        addCounterexample(consecution, out);
        return out.build();
    }

    public static DocumentBlock.Text statusText(ObligationOutcome checkOutcome) {
        return statusText(
                checkOutcome instanceof ObligationOutcome.Broken,
                checkOutcome instanceof ObligationOutcome.Holds);
    }

    private static DocumentBlock.Text statusText(boolean isBroken, boolean isPreserved) {
        if (isBroken) {
            return DocumentBlock.Text.of(Severity.BAD, "BROKEN");
        }
        return isPreserved
                ? DocumentBlock.Text.of(Severity.GOOD, "holds")
                : DocumentBlock.Text.of(Severity.CAUTION, "unknown");
    }

    /// Returns whether an invariant holds in the initial states.
    public DocumentBlock.Text initiationStatus(String invariantName) {
        return inductionReport.initiationResults().stream()
                .filter(it -> it.invariantName().equals(invariantName))
                .findFirst()
                .map(it -> statusText(it.failure().isPresent(), it.undecidedReason().isEmpty()))
                .orElse(DocumentBlock.Text.of(""));
    }

    private void addMatrix(DocumentBuilder out) {
        var actionNames =
                inductionReport.consecutionResults().stream()
                        .map(Consecution::actionName)
                        .distinct()
                        .toList();
        var header = new ArrayList<>(List.of("", "initially"));
        header.addAll(actionNames);
        header.add("time");
        var tableRows = new ArrayList<List<DocumentBlock.Text>>();
        Multimaps.index(inductionReport.consecutionResults(), Consecution::invariantName)
                .asMap()
                .forEach((invariantName, consecutions) -> {
                    var tableRow =
                            new ArrayList<>(
                                    List.of(
                                            DocumentBlock.Text.of(invariantName),
                                            initiationStatus(invariantName)));
                    actionNames.forEach(_ -> tableRow.add(DocumentBlock.Text.of("")));
                    consecutions.forEach(it ->
                            tableRow.set(
                                    2 + actionNames.indexOf(it.actionName()),
                                    statusText(it.outcome())));
                    var totalTime =
                            consecutions.stream()
                                    .map(Consecution::timeSpent)
                                    .reduce(Duration.ZERO, Duration::plus);
                    tableRow.add(DocumentBlock.Text.of(TextFormat.formatDuration(totalTime)));
                    tableRows.add(tableRow);
                });
        out.addTable(header, tableRows);
        out.addGap();
    }

    private void addOverview(DocumentBuilder out) {
        for (var checkResult : inductionReport.implications()) {
            var statusText = statusText(checkResult.outcome());
            out.addText(
                    statusText.severity(),
                    1,
                    "implies %s: %s  %s"
                            .formatted(
                                    checkResult.propertyName(),
                                    statusText.text(),
                                    TextFormat.formatDuration(checkResult.timeSpent())));
        }
        if (!inductionReport.domainSizes().isEmpty()) {
            out.addText(
                    "About 10^%s type-correct states, reachable or not"
                            .formatted(inductionReport.stateCount().toString().length() - 1));
            out.addItems(
                    "Domain sizes",
                    inductionReport.domainSizes().stream()
                            .map(it -> it.subjectName() + ": " + formatCount(it.valueCount()))
                            .toList());
        }
        addDomains(inductionReport.fieldDomains(), out);
        inductionReport
                .packetCopyBounds()
                .forEach(checkResult -> out.addText(checkResult.describe()));
        addRefinements(inductionReport, out);
        addDependencies(inductionReport.dependencies(), out);
        inductionReport
                .undecidedByReason()
                .forEach((reason, undecidedChecks) ->
                        out.addWarning(
                                reason.replaceFirst("\\.$", "")
                                        + ". Undecided: "
                                        + String.join("; ", undecidedChecks)));
        addInitiationFailures(out);
    }

    private void addInitiationFailures(DocumentBuilder out) {
        for (var checkResult : inductionReport.initiationResults()) {
            checkResult
                    .failure()
                    .ifPresent(failure ->
                            out.addText(
                                    Severity.BAD,
                                    1,
                                    checkResult.invariantName()
                                            + " is false initially: "
                                            + CallFormatter.of(inductionReport.instance())
                                                    .formatCall(failure.violatedClaim())));
        }
    }

    private void addCounterexample(Consecution consecution, DocumentBuilder out) {
        if (consecution.outcome() instanceof ObligationOutcome.Broken(var counterexample)) {
            addCounterexample(
                    consecution.actionName() + " breaks " + consecution.invariantName(),
                    "breaks %s by %s"
                            .formatted(consecution.invariantName(), consecution.actionName()),
                    consecution.invariantName(),
                    counterexample,
                    out);
        }
    }

    private void addCounterexample(
            String caption,
            String title,
            String claimName,
            Counterexample counterexample,
            DocumentBuilder out) {
        var instance = inductionReport.instance();
        var reachabilityText =
                switch (counterexample.reachability()) {
                    case ReachabilityResult.Reachable _ -> " from a reachable state";
                    case ReachabilityResult.Unreachable _ -> " from an unreachable state";
                    case ReachabilityResult.Unknown _ -> " from a state that may be unreachable";
                };
        var violationDetail =
                counterexample
                        .violatedClaim()
                        .map(CallFormatter.of(instance)::formatCall)
                        .or(counterexample::explanation)
                        .orElse("");
        out.add(
                new DocumentBlock.FullTrace(
                        caption + "," + reachabilityText,
                        instance,
                        new TitledTrace(
                                        counterexample.trace(),
                                        "not-inductive",
                                        title + reachabilityText,
                                        violationDetail)
                                .about(claimName)
                                .withStart(
                                        counterexample.reachability()
                                                        instanceof ReachabilityResult.Reachable
                                                ? TitledTrace.Start.REACHABLE
                                                : TitledTrace.Start.ARBITRARY)));
        counterexample
                .violatedClaim()
                .ifPresent(it ->
                        out.addText(
                                Severity.BAD,
                                1,
                                "false: " + ModelDescriptions.formatClaimInstance(it, instance)));
        counterexample.explanation().ifPresent(out::addText);
        RelevantPartsSection.add(counterexample, out);
        switch (counterexample.reachability()) {
            case ReachabilityResult.Reachable(var trace) -> {
                out.add(
                        new DocumentBlock.FullTrace(
                                "This is a bug, as this trace from an initial state shows",
                                instance,
                                new TitledTrace(trace, "violated", title, violationDetail)
                                        .about(claimName)));
                return;
            }
            case ReachabilityResult.Unreachable(long stateCount) ->
                    out.addText(
                            "The state is unreachable within the bounds (%s explored)."
                                            .formatted(formatCount(stateCount, "state"))
                                    + (PacketOrder.isIgnoredIn(instance)
                                            ? ""
                                            : " Strengthen the invariants to exclude it."));
            case ReachabilityResult.Unknown(var reason) ->
                    out.addText("Reachability is unknown: " + reason + ".");
        }
        addAdvice(counterexample, out);
    }

    private void addAdvice(Counterexample counterexample, DocumentBuilder out) {
        var instance = inductionReport.instance();
        if (PacketOrder.isIgnoredIn(instance)) {
            out.addText(PacketOrder.advice(instance));
        } else if (counterexample.suggestedLemma().isEmpty()) {
            out.addText(
                    inductionReport.violatedClaimNames().isEmpty()
                            ? counterexample.adviceWithoutLemma()
                            : "Fix the bug in the verdict first; it may cause this failure too.");
        }
        if (!counterexample.suggestedLemma().isEmpty()) {
            out.addText("Suggested invariant, which holds in all explored states:");
            out.addCode(counterexample.suggestedLemma());
        }
        out.addGap();
    }

    private Sentence verdictSentence() {
        var statisticsText =
                formatCount(inductionReport.solverCallCount(), "solver call")
                        + ", "
                        + TextFormat.formatDuration(inductionReport.elapsed());
        if (inductionReport.isRefuted()) {
            var violatedNames = List.copyOf(inductionReport.violatedClaimNames());
            var bugNote =
                    violatedNames.isEmpty()
                            ? ""
                            : "the model has a bug, since an execution violates %s; "
                                    .formatted(
                                            TextFormat.joinWithAnd(violatedNames)
                                                    .replace(
                                                            InductionReport.TYPE_INVARIANT_NAME,
                                                            "type correctness"));
            return Sentence.bad("not inductive", ": " + bugNote + statisticsText);
        }
        var assumptionNote =
                inductionReport.assumptions().isEmpty() ? "" : ", under the listed assumptions";
        return inductionReport.isInductive()
                ? Sentence.good(
                        "inductive",
                        " within the bounds"
                                + domainQualifier(inductionReport.fieldDomains())
                                + assumptionNote
                                + ": "
                                + statisticsText)
                : Sentence.caution("unknown", ": not everything was decided; " + statisticsText);
    }

    static void addDomains(List<FieldDomain> domains, DocumentBuilder out) {
        out.addItems(
                "Domains derived from exploration",
                domains.stream()
                        .filter(it -> !it.isRestricted())
                        .map(it -> it.fieldName() + ": " + it.valuesDescription())
                        .toList());
        domains.stream()
                .filter(FieldDomain::isRestricted)
                .forEach(it ->
                        out.addWarning(
                                "the domain of %s is too large, so it has %s"
                                        .formatted(
                                                it.fieldName(),
                                                it.valuesDescription().replaceFirst("\\.$", ""))));
    }

    /// Returns the words that limit a verdict to the domains that were used.
    static String domainQualifier(List<FieldDomain> domains) {
        if (domains.stream().anyMatch(FieldDomain::isRestricted)) {
            return " and the restricted domains";
        }
        return domains.isEmpty() ? "" : " and the derived domains";
    }

    static void addRefinements(InductionReport report, DocumentBuilder out) {
        report.refinementOutcomes()
                .forEach((refinementName, checkOutcome) -> {
                    var hint = ". " + Advice.CHECK_REFINEMENT.text(refinementName) + " ";
                    switch (checkOutcome) {
                        case ObligationOutcome.Holds _ ->
                                out.addText(
                                        Severity.GOOD,
                                        1,
                                        "refinement "
                                                + refinementName
                                                + " follows from the invariants");
                        case ObligationOutcome.Broken _ ->
                                out.addText(
                                        Severity.CAUTION,
                                        1,
                                        "refinement "
                                                + refinementName
                                                + " does not follow from these invariants"
                                                + hint
                                                + "to see why.");
                        case ObligationOutcome.Unknown(var reason) ->
                                out.addText(
                                        "refinement "
                                                + refinementName
                                                + " was not checked: "
                                                + reason.replaceFirst("\\.$", "")
                                                + ".");
                    }
                });
    }

    static void addDependencies(Map<String, List<String>> dependencies, DocumentBuilder out) {
        if (dependencies.values().stream()
                .anyMatch(requiredInvariants -> !requiredInvariants.isEmpty())) {
            out.addHeading("Dependencies");
            dependencies.forEach((invariantName, requiredInvariants) ->
                    out.addItems(invariantName + " needs", requiredInvariants));
        }
    }
}
