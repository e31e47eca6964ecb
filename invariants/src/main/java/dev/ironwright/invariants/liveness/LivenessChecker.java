package dev.ironwright.invariants.liveness;

import com.google.common.base.Stopwatch;
import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks both the safety and the liveness claims of a protocol.
///
/// Safety is checked first. If that search completes without a violation, or the plan continues
/// past violations, the unreduced state graph is searched for fair cycles. The graph comes from
/// the safety search where possible, and from a second exploration otherwise. After a symbolic
/// search, liveness claims stay undecided, and the verdict is inconclusive.
public final class LivenessChecker {

    private LivenessChecker() {}

    /// Runs [Checker#check], and then decides the liveness claims.
    ///
    /// @throws MistakeException if a claim is malformed
    @CheckReturnValue
    public static LivenessReport check(
            Instance modelInstance,
            Plan searchPlan,
            Control searchControl,
            Progress.Listener listener) {
        FairnessLimit.rejectTimeLimits(modelInstance.model().assumptions());
        if (temporalClaims(modelInstance).isEmpty()) {
            var report = Checker.check(modelInstance, searchPlan, searchControl, listener);
            return LivenessReport.withoutLiveness(report, Optional.empty(), searchControl);
        }
        var limits = new LivenessLimits(searchPlan, searchControl);
        var recorder = new SearchRecorder(limits);
        var report =
                Checker.checkObserved(
                        modelInstance,
                        searchPlan.withSelectedSets(false),
                        searchControl,
                        listener,
                        recorder::observeSearch);
        return afterSafety(
                report, recorder.takeGraph(report), Optional.empty(), limits, searchControl);
    }

    /// Like [#check], for the behaviours that begin with a trace.
    @CheckReturnValue
    public static LivenessReport checkAfter(
            Trace prefix,
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var limits = new LivenessLimits(plan, control);
        var report = Checker.checkAfter(prefix, instance, plan, control, listener);
        return afterSafety(report, Optional.empty(), Optional.of(prefix), limits, control);
    }

    private static LivenessReport afterSafety(
            Report report,
            Optional<StateGraph> recordedGraph,
            Optional<Trace> prefix,
            LivenessLimits limits,
            Control searchControl) {
        var stopwatch = Stopwatch.createStarted();
        boolean canDecideLiveness =
                report.verdict() instanceof Verdict.Holds || continuesPastViolations(report);
        if (!canDecideLiveness) {
            return LivenessReport.withoutLiveness(report, prefix, searchControl);
        }
        if (limits.searchPlan().order() == Order.SYMBOLIC) {
            var verdict = inconclusiveVerdict(report, Limit.UNSUPPORTED);
            return LivenessReport.withoutLiveness(
                    report.withVerdict(verdict), prefix, searchControl);
        }
        try {
            var result =
                    recordedGraph
                            .flatMap(graph -> checkWithoutPaths(report, graph))
                            .orElseGet(() ->
                                    checkLiveness(report, exploreGraph(report, prefix, limits)));
            return result.withReport(result.report().withAddedTime(stopwatch.elapsed()));
        } catch (MistakeException e) {
            var failedVerdict = new Verdict.Failed(e.mistake(), Optional.empty());
            return new LivenessReport(report.withVerdict(failedVerdict), List.of(), List.of());
        }
    }

    /// Returns whether liveness is checked despite safety violations, which requires
    /// `--keep-going` and a complete search.
    private static boolean continuesPastViolations(Report report) {
        return report.plan().keepsGoing() && report.exploredAll();
    }

    static List<ClaimType> temporalClaims(Instance modelInstance) {
        return modelInstance.model().claims().stream()
                .filter(claim -> claim.is(Temporal.class))
                .toList();
    }

    /// Returns the result, or empty if it needs a trace, which a recorded graph cannot provide.
    private static Optional<LivenessReport> checkWithoutPaths(Report report, StateGraph graph) {
        try {
            return Optional.of(checkLiveness(report, graph));
        } catch (StateGraph.MissingPathsException _) {
            return Optional.empty();
        }
    }

    static Tables newTables(Report report, Optional<Trace> prefix) {
        var mode = report.plan().optimizations();
        return prefix.map(it -> Tables.after(report.instance(), it, mode))
                .orElseGet(() -> new Tables(report.instance(), mode));
    }

    private static StateGraph exploreGraph(
            Report report, Optional<Trace> prefix, LivenessLimits limits) {
        var tables = newTables(report, prefix);
        return new StateGraph(tables, Monitors.of(tables), limits).explore();
    }

    private static LivenessReport checkLiveness(Report safetyReport, StateGraph stateGraph) {
        var report =
                safetyReport.withRemarks(safetyReport.remarks().withUncheckedClaims(List.of()));
        var modelInstance = report.instance();
        var claimDecider = new LivenessClaimDecider(stateGraph, modelInstance.setup().fairness());
        var claimResults =
                temporalClaims(modelInstance).stream()
                        .map(claimDecider::decideWithinLimits)
                        .toList();
        var combinedReport =
                report.plan().keepsGoing()
                        ? withLivenessViolations(
                                report,
                                claimResults.stream()
                                        .flatMap(claim -> violationVerdict(claim).stream())
                                        .toList())
                        : report;
        return new LivenessReport(
                combinedReport.verdict() instanceof Verdict.Holds
                        ? report.withVerdict(overallVerdict(report, claimResults))
                        : combinedReport,
                claimResults,
                claimDecider.ineffectiveFairnessWarnings());
    }

    /// Returns the report with the liveness violations added after its safety violations.
    private static Report withLivenessViolations(Report report, List<Verdict> violations) {
        var furtherViolations = new ArrayList<>(report.remarks().further());
        furtherViolations.addAll(violations);
        boolean onlyLivenessFails =
                report.verdict() instanceof Verdict.Holds && !furtherViolations.isEmpty();
        var mainVerdict = onlyLivenessFails ? furtherViolations.removeFirst() : report.verdict();
        return report.withVerdict(mainVerdict)
                .withRemarks(report.remarks().withFurther(furtherViolations));
    }

    private static Verdict overallVerdict(Report report, List<LivenessClaimResult> claimResults) {
        var violations =
                claimResults.stream()
                        .flatMap(claimResult -> violationVerdict(claimResult).stream())
                        .toList();
        return violations.stream()
                .filter(it -> violations.size() == 1 || !reliesOnBounds(report, it))
                .findFirst()
                .or(() -> violations.stream().findFirst())
                .or(() ->
                        claimResults.stream()
                                .flatMap(claim -> verdictIfUndecided(report, claim).stream())
                                .findFirst())
                .orElseGet(report::verdict);
    }

    private static boolean reliesOnBounds(Report report, Verdict verdict) {
        return verdict instanceof Verdict.NotLive(var claimName, var _, var lasso)
                && BoundReliance.of(report.instance(), claimName, lasso).isPresent();
    }

    private static Optional<Verdict> violationVerdict(LivenessClaimResult claimResult) {
        return switch (claimResult.verdict()) {
            case LivenessVerdict.Violated(var claimInstance, var lasso) ->
                    Optional.of(new Verdict.NotLive(claimResult.claimName(), claimInstance, lasso));
            case LivenessVerdict.BrokenProofChain(var claimInstance, var brokenLink) -> {
                var flaw = brokenLink.flaws().getFirst();
                yield Optional.of(
                        new Verdict.BrokenLink(
                                claimResult.claimName(),
                                claimInstance,
                                brokenLink.name(),
                                flaw.description(),
                                flaw.trace()));
            }
            case LivenessVerdict.Holds _, LivenessVerdict.Undecided _ -> Optional.empty();
        };
    }

    private static Optional<Verdict> verdictIfUndecided(
            Report report, LivenessClaimResult claimResult) {
        return claimResult.verdict() instanceof LivenessVerdict.Undecided(var limit)
                ? Optional.of(inconclusiveVerdict(report, limit))
                : Optional.empty();
    }

    private static Verdict inconclusiveVerdict(Report report, Limit limit) {
        return new Verdict.HoldsWithin(limit, report.census().depth(), List.of());
    }
}
