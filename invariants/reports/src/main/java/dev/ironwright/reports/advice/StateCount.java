package dev.ironwright.reports.advice;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The state counts of a time-limited search.
///
/// @param isComplete whether the search visited all reachable states
/// @param estimatedTotal the exact or extrapolated total; infinite if unknown
/// @param stateCountsByDepth the cumulative count at each depth
/// @param rejectionReason the reason why a requested reduction was not applied, if any
public record StateCount(
        Census census,
        boolean isComplete,
        double estimatedTotal,
        List<Long> stateCountsByDepth,
        Optional<String> rejectionReason) {

    public StateCount {
        stateCountsByDepth = List.copyOf(stateCountsByDepth);
    }

    static StateCount of(Estimate estimate, List<Long> stateCountsByDepth) {
        return new StateCount(
                estimate.census(),
                estimate.complete(),
                estimate.states(),
                stateCountsByDepth,
                Optional.empty());
    }

    /// Returns a copy whose total is extrapolated from the growth of the bounds, which is
    /// more reliable than the level sizes.
    StateCount withExtrapolatedTotal(List<Growth> growths) {
        return growths.stream().flatMapToDouble(growth -> growth.states().stream()).max().stream()
                .mapToObj(extrapolatedTotal ->
                        new StateCount(
                                census,
                                isComplete,
                                extrapolatedTotal,
                                stateCountsByDepth,
                                rejectionReason))
                .findFirst()
                .orElse(this);
    }

    /// Counts the states with an override applied, ignoring violated claims.
    ///
    /// @throws IllegalArgumentException when a bound cannot have that value
    /// @throws dev.ironwright.protocols.model.MistakeException when there is no initial state
    static StateCount countWithOverride(
            SearchOverride searchOverride,
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var levelTotals = new StateCountRecorder(listener);
        var changedInstance = searchOverride.applyTo(instance);
        if (searchOverride instanceof SearchOverride.BoundOverride) {
            return of(
                    Estimate.of(changedInstance, plan, control, levelTotals),
                    levelTotals.stateCountsByDepth());
        }
        var report =
                checkWithoutViolatedClaims(
                        changedInstance,
                        searchOverride.applyTo(plan.withDeadlock(false)),
                        control,
                        levelTotals);
        double distinctStateCount = report.census().distinct();
        double estimatedTotal =
                report.exploredAll()
                        ? distinctStateCount
                        : report.remarks()
                                .forecast()
                                .map(Forecast::states)
                                .orElse(Double.POSITIVE_INFINITY);
        return new StateCount(
                report.census(),
                report.exploredAll(),
                estimatedTotal,
                levelTotals.stateCountsByDepth(),
                findRejectionReason(report));
    }

    /// Runs a check, dropping each violated claim and restarting until none is violated. The
    /// other claims are kept, because they determine whether a reduction is sound.
    private static Report checkWithoutViolatedClaims(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        long deadlineNanos = System.nanoTime() + plan.maxTime().toNanos();
        var remainingInstance = instance;
        while (true) {
            long millisLeft =
                    Math.max(1, Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis());
            var timedPlan = plan.withMaxTime(Duration.ofMillis(millisLeft));
            var report = Checker.check(remainingInstance, timedPlan, control, listener);
            if (!(report.verdict() instanceof Verdict.Violated violation)) {
                return report;
            }
            remainingInstance = withoutClaim(violation.property(), remainingInstance);
        }
    }

    private static Instance withoutClaim(String claimName, Instance instance) {
        var otherClaims =
                instance.model().claims().stream()
                        .map(ClaimType::name)
                        .filter(name -> !name.equals(claimName))
                        .toList();
        return instance.claiming(otherClaims);
    }

    private static Optional<String> findRejectionReason(Report report) {
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            var qualifiedTypeName = error.site().type();
            var firstErrorLine = error.what().lines().findFirst().orElse("");
            var simpleTypeName =
                    qualifiedTypeName.substring(
                            Math.max(
                                            qualifiedTypeName.lastIndexOf('.'),
                                            qualifiedTypeName.lastIndexOf('$'))
                                    + 1);
            return Optional.of("%s: %s.".formatted(simpleTypeName, firstErrorLine));
        }
        if (report.plan().symmetry() == Plan.Symmetry.ON && !report.symmetry().reduced()) {
            return Optional.of(report.symmetry().why());
        }
        return report.plan().partialOrder() == Plan.PartialOrder.ON
                        && !report.partialOrder().reduced()
                ? Optional.of(report.partialOrder().why())
                : Optional.empty();
    }

    /// Returns the factor by which this count is smaller than another count of the same
    /// protocol.
    ReductionAdvice.ReductionGain gainOver(StateCount baselineCount) {
        double distinctStateCount = census.distinct();
        if (isComplete && baselineCount.isComplete) {
            return new ReductionAdvice.ReductionGain(
                    baselineCount.census.distinct() / distinctStateCount, true);
        }
        double ratioAtCommonDepth =
                baselineCount.stateCountUpToDepth(commonDepth(baselineCount))
                        / stateCountUpToDepth(commonDepth(baselineCount));
        if (!isComplete) {
            return new ReductionAdvice.ReductionGain(ratioAtCommonDepth, false);
        }
        double baselineTotal =
                Double.isInfinite(baselineCount.estimatedTotal)
                        ? baselineCount.census.distinct()
                        : baselineCount.estimatedTotal;
        return new ReductionAdvice.ReductionGain(
                Math.max(ratioAtCommonDepth, baselineTotal / distinctStateCount), false);
    }

    /// Returns the deepest level that both searches completed.
    private int commonDepth(StateCount otherCount) {
        int ownDepth = isComplete ? Integer.MAX_VALUE : stateCountsByDepth.size();
        return Math.min(
                ownDepth,
                otherCount.isComplete ? Integer.MAX_VALUE : otherCount.stateCountsByDepth.size());
    }

    private double stateCountUpToDepth(int depth) {
        return stateCountsByDepth.isEmpty()
                ? census.distinct()
                : stateCountsByDepth.get(Math.min(depth, stateCountsByDepth.size()) - 1);
    }
}
