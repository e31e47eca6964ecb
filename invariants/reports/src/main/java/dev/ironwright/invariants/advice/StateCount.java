package dev.ironwright.invariants.advice;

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
/// @param complete whether the search visited all reachable states
/// @param states the exact or extrapolated total; infinite if unknown
/// @param levels the cumulative count at each depth
/// @param refusal the reason why a requested reduction was not applied, if any
public record StateCount(
        Census census,
        boolean complete,
        double states,
        List<Long> levels,
        Optional<String> refusal) {

    public StateCount {
        levels = List.copyOf(levels);
    }

    static StateCount of(Estimate estimate, List<Long> levels) {
        return new StateCount(
                estimate.census(),
                estimate.complete(),
                estimate.states(),
                levels,
                Optional.empty());
    }

    /// Returns a copy whose total is extrapolated from the growth of the bounds, which is
    /// more reliable than the level sizes.
    StateCount withExtrapolatedTotal(List<Growth> growths) {
        return growths.stream().flatMapToDouble(growth -> growth.states().stream()).max().stream()
                .mapToObj(extrapolated ->
                        new StateCount(census, complete, extrapolated, levels, refusal))
                .findFirst()
                .orElse(this);
    }

    /// Counts the states with an override applied, ignoring violated claims.
    ///
    /// @throws IllegalArgumentException when a bound cannot have that value
    /// @throws dev.ironwright.protocols.model.MistakeException when there is no initial state
    static StateCount with(
            SearchOverride change,
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var levels = new LevelTotals(listener);
        var changedInstance = change.of(instance);
        if (change instanceof SearchOverride.Bound) {
            return of(Estimate.of(changedInstance, plan, control, levels), levels.all());
        }
        var report =
                checkWithoutViolatedClaims(
                        changedInstance, change.of(plan.withDeadlock(false)), control, levels);
        double distinctStates = report.census().distinct();
        double states =
                report.exploredAll()
                        ? distinctStates
                        : report.remarks()
                                .forecast()
                                .map(Forecast::states)
                                .orElse(Double.POSITIVE_INFINITY);
        return new StateCount(
                report.census(), report.exploredAll(), states, levels.all(), refusal(report));
    }

    /// Runs a check, dropping each violated claim and restarting until none is violated. The
    /// other claims are kept, because they determine whether a reduction is sound.
    private static Report checkWithoutViolatedClaims(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        long deadline = System.nanoTime() + plan.maxTime().toNanos();
        var remainingInstance = instance;
        while (true) {
            long millisLeft =
                    Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toMillis());
            var timedPlan = plan.withMaxTime(Duration.ofMillis(millisLeft));
            var report = Checker.check(remainingInstance, timedPlan, control, listener);
            if (!(report.verdict() instanceof Verdict.Violated violated)) {
                return report;
            }
            remainingInstance = withoutClaim(violated.property(), remainingInstance);
        }
    }

    private static Instance withoutClaim(String claim, Instance instance) {
        var otherClaims =
                instance.model().claims().stream()
                        .map(ClaimType::name)
                        .filter(name -> !name.equals(claim))
                        .toList();
        return instance.claiming(otherClaims);
    }

    private static Optional<String> refusal(Report report) {
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            var type = error.site().type();
            var firstErrorLine = error.what().lines().findFirst().orElse("");
            var name = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
            return Optional.of("%s: %s.".formatted(name, firstErrorLine));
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
    Advice.Gain gainOver(StateCount before) {
        double distinctStates = census.distinct();
        if (complete && before.complete) {
            return new Advice.Gain(before.census.distinct() / distinctStates, true);
        }
        double ratioAtCommonDepth =
                before.statesUpTo(commonDepth(before)) / statesUpTo(commonDepth(before));
        if (!complete) {
            return new Advice.Gain(ratioAtCommonDepth, false);
        }
        double totalBefore =
                Double.isInfinite(before.states) ? before.census.distinct() : before.states;
        return new Advice.Gain(Math.max(ratioAtCommonDepth, totalBefore / distinctStates), false);
    }

    /// Returns the deepest level that both searches completed.
    private int commonDepth(StateCount other) {
        int ownDepth = complete ? Integer.MAX_VALUE : levels.size();
        return Math.min(ownDepth, other.complete ? Integer.MAX_VALUE : other.levels.size());
    }

    private double statesUpTo(int depth) {
        return levels.isEmpty()
                ? census.distinct()
                : levels.get(Math.min(depth, levels.size()) - 1);
    }
}
