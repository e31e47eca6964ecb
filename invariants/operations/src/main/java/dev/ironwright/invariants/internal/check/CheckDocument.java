package dev.ironwright.invariants.internal.check;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Remarks;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.advice.AdviceText;
import dev.ironwright.invariants.internal.estimate.EstimateDocument;
import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.DisabledActions;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Warnings;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Counterexamples;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.invariants.report.document.ViolationDetails;
import dev.ironwright.protocols.loader.Sources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Builds the report of a model check: in full, as a summary, or for a single claim.
///
/// @param continued whether the search started at the end of a given trace
public record CheckDocument(LivenessReport result, Sources sources, boolean continued) {

    private static final int MAX_DISABLED_ACTIONS_IN_SUMMARY = 3;

    /// Returns every counterexample, the statistics, the warnings and the verdicts.
    public Document full() {
        var out = new DocumentBuilder();
        var report = result.report();
        var furtherReports = further(report);
        var examples = counterexamples(out);
        examples.add(report, continued);
        furtherReports.forEach(each -> examples.add(each, continued));
        result.obstacles().forEach(examples::obstacle);
        SearchStatistics.add(report, out);
        report.goals().forEach((goal, trace) -> addReachedGoal(goal, trace, out));
        SearchStatistics.addReductions(report, out);
        for (var claim : result.claims()) {
            out.text(LivenessDetails.outcome(claim));
            new LivenessDetails(report.instance(), claim, out).proof();
        }
        addCaveats(out);
        var verdict = new VerdictSentence(report, continued);
        var conclusion = new ArrayList<>(List.of(verdict.all()));
        furtherReports.forEach(
                each -> conclusion.add(new VerdictSentence(each, continued).further()));
        verdict.rest().ifPresent(conclusion::add);
        return out.build(conclusion);
    }

    /// Returns the verdict and the warnings with a few lines of evidence. Evaluates no claims.
    public Document summary() {
        var out = new DocumentBuilder();
        var report = result.report();
        var verdict = new VerdictSentence(report, continued);
        out.text(verdict.qualifications().strip());
        if (report.verdict().counterexample().isEmpty()
                && !(report.verdict() instanceof Verdict.Failed)) {
            SearchStatistics.addBrief(report, out);
        }
        addCaveats(out);
        var calls = Calls.of(report.instance());
        switch (report.verdict()) {
            case Verdict.Violated it -> calls.arguments(it.tuple()).forEach(out::code);
            case Verdict.NotLive it -> calls.arguments(it.tuple()).forEach(out::code);
            case Verdict.BrokenLink it -> calls.arguments(it.tuple()).forEach(out::code);
            case Verdict.Failed(var error, var _) -> {
                var site = error.site();
                out.text(error.usualCause());
                out.code(
                        "in "
                                + site.action()
                                        .orElse(
                                                site.type()
                                                        + (site.member().isEmpty()
                                                                ? ""
                                                                : "." + site.member())));
                site.state().ifPresent(out::code);
            }
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Deadlock _,
                    Verdict.Unreached _ -> {}
        }
        var disabledActionLines =
                result.obstacles().stream()
                        .flatMap(it ->
                                DisabledActions.lines(report.instance(), it.disabled()).stream())
                        .distinct()
                        .limit(MAX_DISABLED_ACTIONS_IN_SUMMARY)
                        .toList();
        if (!disabledActionLines.isEmpty()) {
            out.text("Disabled in the state closest to the goal:");
            disabledActionLines.forEach(out::code);
        }
        return out.build(List.of(verdict.headline()));
    }

    /// Returns the evidence for one claim: its traces, failing tuples, proof and coverage.
    public Document claim(String name) {
        var out = new DocumentBuilder();
        var report = result.report();
        if (report.verdict() instanceof Verdict.Violated violated
                && (violated.property().equals(name) || result.broken().contains(name))) {
            addViolation(name, violated, out);
        }
        result.claims().stream()
                .filter(it -> it.claim().equals(name))
                .forEach(claim -> addLivenessResult(claim, out));
        Optional.ofNullable(report.goals().get(name))
                .ifPresent(trace -> addReachedGoal(name, trace, out));
        result.obstacles().stream()
                .filter(it -> it.goal().equals(name))
                .forEach(counterexamples(out)::obstacle);
        for (var claim : report.coverage().claims()) {
            if (claim.claim().equals(name)) {
                claim.premises()
                        .forEach((premiseName, timesTrue) ->
                                out.text(
                                        timesTrue == 0 ? Severity.CAUTION : Severity.NEUTRAL,
                                        1,
                                        "The premise of “%s” was true %s"
                                                .formatted(premiseName, count(timesTrue, "time"))));
            }
        }
        return out.build();
    }

    /// Returns a separate report for each result that `--keep-going` found after the first.
    public static List<Report> further(Report report) {
        return report.remarks().further().stream()
                .map(verdict -> separateReport(report, verdict))
                .toList();
    }

    private static Report separateReport(Report report, Verdict verdict) {
        var violatedConstraints =
                verdict instanceof Verdict.Violated violated
                        ? new StateClaims(report.instance()).leavingOut(violated.trace().last())
                        : List.<String>of();
        var prunedStates =
                verdict instanceof Verdict.Unreached
                        ? report.remarks().edge().leftOut()
                        : List.<Edge.LeftOut>of();
        var pruningSummary = new Edge(prunedStates, violatedConstraints, 0);
        return report.withVerdict(verdict)
                .withRemarks(
                        new Remarks(
                                OptionalInt.empty(), Optional.empty(), pruningSummary, List.of()));
    }

    private Counterexamples counterexamples(DocumentBuilder out) {
        return new Counterexamples(result.report().instance(), sources, out);
    }

    private void addViolation(String name, Verdict.Violated violated, DocumentBuilder out) {
        var instance = result.report().instance();
        var trace =
                violated.property().equals(name)
                        ? TitledTrace.of(instance, violated).orElseThrow()
                        : new TitledTrace(violated.trace(), "violated", "violates " + name, "");
        out.add(
                new DocumentBlock.Steps(
                        "Counterexample of " + Words.steps(violated.trace()), instance, trace));
        new ViolationDetails(instance, out).full(violated, name);
    }

    private void addLivenessResult(ClaimResult claim, DocumentBuilder out) {
        var instance = result.report().instance();
        var details = new LivenessDetails(instance, claim, out);
        if (claim.answer() instanceof LivenessVerdict.Violated(var claimInstance, var lasso)) {
            out.code(Calls.of(instance).text(claimInstance));
            counterexamples(out).lasso(claim.claim(), lasso);
            details.position(lasso.trace());
        }
        details.proof();
    }

    private void addReachedGoal(String goal, Trace trace, DocumentBuilder out) {
        var caption = "goal %s is met after %s".formatted(goal, Words.steps(trace));
        out.add(new DocumentBlock.TraceLink(1, caption, TitledTrace.reaching(goal, trace)));
    }

    /// Adds the warnings and the list of undecided claims to the report. Warnings about
    /// unreached goals are omitted, because the verdict already names them.
    private void addCaveats(DocumentBuilder out) {
        var report = result.report();
        report.remarks()
                .forecast()
                .ifPresent(it ->
                        out.text(
                                "State space: %s. Run ./ironwright estimate to see how to reduce it."
                                        .formatted(EstimateDocument.forecast(it))));
        result.symbolic().map(AdviceText::symbolic).ifPresent(out::text);
        var undecidedClaims = new ArrayList<>(result.undecided());
        for (var claim : result.claims()) {
            claim.notes().forEach(note -> out.warn(claim.claim() + " " + note));
            if (!claim.truncations().isEmpty()) {
                undecidedClaims.remove(claim.claim());
            }
        }
        if (report.verdict() instanceof Verdict.HoldsWithin holdsWithin) {
            // For unsupported claims, the verdict gives the names and the reason.
            undecidedClaims.removeIf(name ->
                    holdsWithin.unreached().contains(name)
                            || holdsWithin.limit() == Verdict.Limit.UNSUPPORTED);
        }
        if (!undecidedClaims.isEmpty()) {
            out.text(
                    "Undecided, because the search ended early: "
                            + Words.list(undecidedClaims)
                            + ".");
        }
        result.idle().forEach(out::warn);
        Warnings.of(report).stream()
                .filter(it -> it.kind() != Warnings.Kind.NOT_REACHED)
                .forEach(it -> out.warn(it.text()));
    }
}
