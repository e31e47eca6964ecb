package dev.ironwright.invariants.liveness;

import com.google.common.base.Stopwatch;
import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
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
/// past violations, the unreduced state graph is built and searched for fair cycles. After a symbolic
/// search, liveness claims stay undecided, and the verdict is inconclusive.
public final class Liveness {

    private Liveness() {}

    /// Runs [Checker#check], and then decides the liveness claims.
    ///
    /// @throws MistakeException if a claim is malformed
    @CheckReturnValue
    public static LivenessReport check(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        var stopwatch = Stopwatch.createStarted();
        var report = Checker.check(instance, plan, control, listener);
        boolean canDecideLiveness =
                report.verdict() instanceof Verdict.Holds || continuesPastViolations(report);
        if (!canDecideLiveness || temporalClaims(instance).isEmpty()) {
            return LivenessReport.of(report, Optional.empty(), control);
        }
        if (plan.order() == Order.SYMBOLIC) {
            var verdict = inconclusive(report, Limit.UNSUPPORTED);
            return LivenessReport.of(report.withVerdict(verdict), Optional.empty(), control);
        }
        try {
            return checkLiveness(
                    report, new LivenessLimits(plan.withTimeSpent(stopwatch.elapsed()), control));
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

    private static List<ClaimType> temporalClaims(Instance instance) {
        return instance.model().claims().stream().filter(c -> c.is(Temporal.class)).toList();
    }

    private static LivenessReport checkLiveness(Report report, LivenessLimits limits) {
        var instance = report.instance();
        var tables = new Tables(instance, report.plan().optimizations());
        var graph = new StateGraph(tables, Monitors.of(tables), limits).explore();
        var claimDecider = new ClaimDecider(graph, instance.setup().fairness());
        var claims = temporalClaims(instance).stream().map(claimDecider::of).toList();
        var combinedReport =
                report.plan().keepsGoing()
                        ? withLivenessViolations(
                                report,
                                claims.stream().flatMap(c -> violation(c).stream()).toList())
                        : report;
        return new LivenessReport(
                combinedReport.verdict() instanceof Verdict.Holds
                        ? report.withVerdict(verdict(report, claims))
                        : combinedReport,
                claims,
                claimDecider.idle());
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

    private static Verdict verdict(Report report, List<ClaimResult> claims) {
        return claims.stream()
                .flatMap(claim -> violation(claim).stream())
                .findFirst()
                .or(() -> claims.stream().flatMap(c -> undecided(report, c).stream()).findFirst())
                .orElseGet(report::verdict);
    }

    private static Optional<Verdict> violation(ClaimResult claim) {
        return switch (claim.answer()) {
            case LivenessVerdict.Violated(var tuple, var lasso) ->
                    Optional.of(new Verdict.NotLive(claim.claim(), tuple, lasso));
            case LivenessVerdict.Broken(var tuple, var link) -> {
                var flaw = link.flaws().getFirst();
                yield Optional.of(
                        new Verdict.BrokenLink(
                                claim.claim(), tuple, link.name(), flaw.what(), flaw.trace()));
            }
            case LivenessVerdict.Holds _, LivenessVerdict.Undecided _ -> Optional.empty();
        };
    }

    private static Optional<Verdict> undecided(Report report, ClaimResult claim) {
        return claim.answer() instanceof LivenessVerdict.Undecided(var limit)
                ? Optional.of(inconclusive(report, limit))
                : Optional.empty();
    }

    private static Verdict inconclusive(Report report, Limit limit) {
        return new Verdict.HoldsWithin(limit, report.census().depth(), List.of());
    }
}
