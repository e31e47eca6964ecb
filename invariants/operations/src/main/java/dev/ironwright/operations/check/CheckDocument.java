package dev.ironwright.operations.check;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Remarks;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.StrayValues;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.analysis.ReachedActionResults;
import dev.ironwright.explorer.equivalence.SlowPath;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.liveness.RandomSearchRun;
import dev.ironwright.operations.estimate.EstimateDocument;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.DisabledActionSummary;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.advice.AdviceText;
import dev.ironwright.reports.document.CheckDoubts;
import dev.ironwright.reports.document.CounterexampleWriter;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.StallWriter;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.document.ViolationDetails;
import dev.ironwright.reports.options.ProgramName;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Builds the report of a model check: in full, as a summary, or for a single claim.
///
/// @param startsFromTrace whether the search started at the end of a given trace
public record CheckDocument(LivenessReport checkResult, Loaded model, boolean startsFromTrace) {

    private static final int MAX_DISABLED_ACTIONS_IN_SUMMARY = 3;

    public List<Doubt> doubts() {
        return CheckDoubts.of(model, checkResult, startsFromTrace);
    }

    /// Returns every counterexample, the statistics, the warnings and the verdicts.
    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        var report = checkResult.report();
        var furtherReports = furtherReports(report);
        var counterexamples = counterexampleWriter(out);
        checkResult
                .stalls()
                .confirmed()
                .ifPresentOrElse(
                        counterexamples::addStall,
                        () -> counterexamples.addCounterexample(report, startsFromTrace));
        furtherReports.forEach(
                furtherReport -> counterexamples.addCounterexample(furtherReport, startsFromTrace));
        checkResult.goalObstacles().forEach(counterexamples::addGoalObstacle);
        stallWriter(out).addSuspectedTraces(checkResult.stalls(), report.verdict());
        SearchStatistics.addStatistics(report, out);
        report.goals().forEach((goalName, trace) -> addReachedGoal(goalName, trace, out));
        SearchStatistics.addReductions(report, out);
        for (var claimResult : checkResult.claimResults()) {
            out.addText(LivenessDetails.describeOutcome(report.instance(), claimResult));
            new LivenessDetails(report.instance(), claimResult, out).addProofChains();
        }
        addCaveats(out);
        var verdictSentence = new VerdictSentence(report, startsFromTrace);
        var concludingSentences = new ArrayList<>(List.of(verdictSentence.fullSentence()));
        furtherReports.forEach(furtherReport ->
                concludingSentences.add(
                        new VerdictSentence(furtherReport, startsFromTrace)
                                .describeFurtherResult()));
        verdictSentence.noOtherViolationNote().ifPresent(concludingSentences::add);
        return out.build(concludingSentences).withDoubts(doubts());
    }

    /// Returns the verdict and the warnings with a few lines of evidence. Evaluates no claims.
    public ReportDocument summaryReport() {
        var out = new DocumentBuilder();
        var report = checkResult.report();
        var verdictSentence = new VerdictSentence(report, startsFromTrace);
        out.addText(verdictSentence.qualifications().strip());
        if (report.verdict().counterexample().isEmpty()
                && !(report.verdict() instanceof Verdict.Failed)) {
            SearchStatistics.addBriefStatistics(report, out);
        }
        addCaveats(out);
        var callFormatter = CallFormatter.of(report.instance());
        switch (report.verdict()) {
            case Verdict.Violated it ->
                    callFormatter.formatArguments(it.tuple()).forEach(out::addCode);
            case Verdict.NotLive it ->
                    callFormatter.formatArguments(it.tuple()).forEach(out::addCode);
            case Verdict.BrokenLink it ->
                    callFormatter.formatArguments(it.tuple()).forEach(out::addCode);
            case Verdict.Failed(var error, var _) -> {
                var errorSite = error.site();
                out.addText(error.usualCause());
                out.addCode(
                        "in "
                                + errorSite
                                        .action()
                                        .orElse(
                                                errorSite.type()
                                                        + (errorSite.member().isEmpty()
                                                                ? ""
                                                                : "." + errorSite.member())));
                errorSite.state().ifPresent(out::addCode);
            }
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Deadlock _,
                    Verdict.Unreached _ -> {}
        }
        var disabledActionLines =
                checkResult.goalObstacles().stream()
                        .flatMap(it ->
                                DisabledActionSummary.describeAsLines(
                                        report.instance(), it.blockedActions())
                                        .stream())
                        .distinct()
                        .limit(MAX_DISABLED_ACTIONS_IN_SUMMARY)
                        .toList();
        if (!disabledActionLines.isEmpty()) {
            out.addText("Disabled in the state closest to the goal:");
            disabledActionLines.forEach(out::addCode);
        }
        return out.build(List.of(verdictSentence.headline())).withDoubts(doubts());
    }

    /// Returns the evidence for one claim: its traces, failing tuples, proof and coverage.
    public ReportDocument claimReport(String claimName) {
        var out = new DocumentBuilder();
        var report = checkResult.report();
        if (report.verdict() instanceof Verdict.Violated violation
                && (violation.property().equals(claimName)
                        || checkResult.violatedClaimNames().contains(claimName))) {
            addViolation(claimName, violation, out);
        }
        checkResult.claimResults().stream()
                .filter(it -> it.claimName().equals(claimName))
                .forEach(claim -> addLivenessResult(claim, out));
        checkResult.stalls().suspected().stream()
                .filter(it -> it.claimName().equals(claimName))
                .forEach(it ->
                        out.add(
                                new DocumentBlock.TraceLink(
                                        1,
                                        StallWriter.suspicion(report.instance(), it).toString(),
                                        TitledTrace.of(it))));
        Optional.ofNullable(report.goals().get(claimName))
                .ifPresent(trace -> addReachedGoal(claimName, trace, out));
        checkResult.goalObstacles().stream()
                .filter(it -> it.goalName().equals(claimName))
                .forEach(counterexampleWriter(out)::addGoalObstacle);
        for (var claim : report.coverage().claims()) {
            if (claim.claim().equals(claimName)) {
                claim.premises()
                        .forEach((premiseName, timesTrue) ->
                                out.addText(
                                        timesTrue == 0 ? Severity.CAUTION : Severity.NEUTRAL,
                                        1,
                                        "The premise of “%s” was true %s"
                                                .formatted(
                                                        premiseName,
                                                        formatCount(timesTrue, "time"))));
            }
        }
        return out.build();
    }

    /// Returns a separate report for each result that `--keep-going` found after the first.
    public static List<Report> furtherReports(Report report) {
        return report.remarks().further().stream()
                .map(verdict -> separateReport(report, verdict))
                .toList();
    }

    private static Report separateReport(Report report, Verdict verdict) {
        var violatedConstraints =
                verdict instanceof Verdict.Violated violation
                        ? new StateClaims(report.instance()).leavingOut(violation.trace().last())
                        : List.<String>of();
        var prunedStates =
                verdict instanceof Verdict.Unreached
                        ? report.remarks().edge().leftOut()
                        : List.<Edge.LeftOut>of();
        var pruningSummary = new Edge(prunedStates, violatedConstraints, 0);
        return report.withVerdict(verdict)
                .withRemarks(
                        new Remarks(
                                OptionalInt.empty(),
                                Optional.empty(),
                                pruningSummary,
                                List.of(),
                                StrayValues.NONE,
                                List.of(),
                                false));
    }

    private CounterexampleWriter counterexampleWriter(DocumentBuilder out) {
        return new CounterexampleWriter(checkResult.report().instance(), model.sources(), out);
    }

    private StallWriter stallWriter(DocumentBuilder out) {
        return new StallWriter(checkResult.report().instance(), out);
    }

    private void addViolation(String claimName, Verdict.Violated violation, DocumentBuilder out) {
        var instance = checkResult.report().instance();
        var trace =
                violation.property().equals(claimName)
                        ? TitledTrace.of(instance, violation).orElseThrow()
                        : new TitledTrace(
                                        violation.trace(), "violated", "violates " + claimName, "")
                                .about(claimName);
        out.add(
                new DocumentBlock.FullTrace(
                        "Counterexample of " + TextFormat.formatStepCount(violation.trace()),
                        instance,
                        trace));
        new ViolationDetails(instance, out).addFullDetails(violation, claimName);
    }

    private void addLivenessResult(LivenessClaimResult claimResult, DocumentBuilder out) {
        var instance = checkResult.report().instance();
        var livenessDetails = new LivenessDetails(instance, claimResult, out);
        if (claimResult.verdict()
                instanceof LivenessVerdict.Violated(var claimInstance, var lasso)) {
            out.addCode(CallFormatter.of(instance).formatCall(claimInstance));
            var writer = counterexampleWriter(out);
            checkResult
                    .stalls()
                    .confirmed()
                    .filter(it -> it.claimName().equals(claimResult.claimName()))
                    .ifPresentOrElse(
                            writer::addStall,
                            () -> writer.addLasso(claimResult.claimName(), lasso));
            livenessDetails.addChainPosition(lasso.trace());
        }
        livenessDetails.addProofChains();
    }

    private void addReachedGoal(String goalName, Trace trace, DocumentBuilder out) {
        var caption =
                "goal %s is met after %s".formatted(goalName, TextFormat.formatStepCount(trace));
        out.add(new DocumentBlock.TraceLink(1, caption, TitledTrace.reachingGoal(goalName, trace)));
    }

    private String describe(SlowPath slowPath) {
        var location = slowPath.site().map(site -> " (" + lineOf(site) + ")").orElse("");
        return "Slow path: the search cached steps that it rarely reused, because %s%s. %s"
                .formatted(slowPath.cause(), location, slowPath.remedy());
    }

    private String lineOf(Mistake.Site site) {
        return model.sources()
                .locate(site)
                .map(span -> span.file().simpleName() + ":" + span.firstLine())
                .orElse(site.type());
    }

    /// Appends the kind of an undecided claim to its name.
    private String withClaimKind(String claimName) {
        boolean isGoal =
                checkResult.report().instance().model().claims().stream()
                        .anyMatch(claim ->
                                claim.name().equals(claimName) && claim.is(Reachable.class));
        return claimName + (isGoal ? " (goal)" : " (liveness claim)");
    }

    /// Adds the warnings and the list of undecided claims to the report. Warnings about
    /// unreached goals are omitted, because the verdict already names them.
    private void addCaveats(DocumentBuilder out) {
        var report = checkResult.report();
        if (report.remarks().foundAtRandom() && report.verdict().counterexample().isPresent()) {
            out.addText("A random search found this trace, so it may not be the shortest.");
        }
        checkResult
                .seedOfFinding()
                .ifPresent(it -> out.addText("The seed of the random search was " + it + "."));
        checkResult.randomSearch().flatMap(RandomSearchRun::warning).ifPresent(out::addWarning);
        report.remarks()
                .forecast()
                .ifPresent(it ->
                        out.addText(
                                "State space: %s. %s to see how to reduce it."
                                        .formatted(
                                                EstimateDocument.describeForecast(it),
                                                ProgramName.substituteCommandName(
                                                        Advice.USE_ESTIMATE.text()))));
        checkResult
                .symbolicTrial()
                .map(it -> AdviceText.recommendSearchOfSets(it, report.plan()))
                .ifPresent(out::addText);
        ReachedActionResults.slowPathsOf(report).forEach(it -> out.addText(describe(it)));
        var undecidedClaims = new ArrayList<>(checkResult.undecidedClaimNames());
        for (var claimResult : checkResult.claimResults()) {
            claimResult
                    .warnings()
                    .forEach(note -> out.addWarning(claimResult.claimName() + " " + note));
            if (!claimResult.truncatingBounds().isEmpty()) {
                undecidedClaims.remove(claimResult.claimName());
            }
        }
        if (report.verdict() instanceof Verdict.HoldsWithin holdsWithin) {
            // For unsupported claims, the verdict gives the names and the reason.
            undecidedClaims.removeIf(claimName ->
                    holdsWithin.unreached().contains(claimName)
                            || holdsWithin.limit() == Verdict.Limit.UNSUPPORTED);
        }
        if (!undecidedClaims.isEmpty()) {
            out.addText(
                    "Undecided, because the search ended early: "
                            + TextFormat.joinWithAnd(
                                    undecidedClaims.stream().map(this::withClaimKind).toList())
                            + ".");
        }
        checkResult.fairnessWarnings().forEach(out::addWarning);
        CheckWarnings.of(report).stream()
                .filter(it -> it.kind() != CheckWarnings.Kind.NOT_REACHED)
                .forEach(it -> out.addWarning(it.text()));
        if (report.verdict() instanceof Verdict.HoldsWithin) {
            stallWriter(out).addCoverage(checkResult.stalls(), checkResult.undecidedClaimNames());
            if (report.remarks().forecast().isPresent() && !report.uncheckedClaims().isEmpty()) {
                out.addText("A simulation spends much more of its time on the search for stalls.");
            }
        }
        stallWriter(out).addSuspicions(checkResult.stalls());
    }
}
