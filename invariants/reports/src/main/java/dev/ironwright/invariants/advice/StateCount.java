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

    /// The same, knowing by how much bounds multiply the states, which sees further than levels do.
    StateCount expecting(List<Growth> growths) {
        return growths.stream().flatMapToDouble(growth -> growth.states().stream()).max().stream()
                .mapToObj(most -> new StateCount(census, complete, most, levels, refusal))
                .findFirst()
                .orElse(this);
    }

    /// Explores with this change, whatever the claims say.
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
        var changed = change.of(instance);
        if (change instanceof SearchOverride.Bound) {
            return of(Estimate.of(changed, plan, control, levels), levels.all());
        }
        var report = unbroken(changed, change.of(plan.withDeadlock(false)), control, levels);
        double found = report.census().distinct();
        double states =
                report.exploredAll()
                        ? found
                        : report.remarks()
                                .forecast()
                                .map(Forecast::states)
                                .orElse(Double.POSITIVE_INFINITY);
        return new StateCount(
                report.census(), report.exploredAll(), states, levels.all(), refusal(report));
    }

    /// A reduction has to suit the claims, so they are asked; those that are false are left out then.
    private static Report unbroken(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        long end = System.nanoTime() + plan.maxTime().toNanos();
        var asked = instance;
        while (true) {
            long left = Math.max(1, Duration.ofNanos(end - System.nanoTime()).toMillis());
            var inTime = plan.withMaxTime(Duration.ofMillis(left));
            var report = Checker.check(asked, inTime, control, listener);
            if (!(report.verdict() instanceof Verdict.Violated broken)) {
                return report;
            }
            asked = without(broken.property(), asked);
        }
    }

    private static Instance without(String claim, Instance instance) {
        var others =
                instance.model().claims().stream()
                        .map(ClaimType::name)
                        .filter(name -> !name.equals(claim))
                        .toList();
        return instance.claiming(others);
    }

    private static Optional<String> refusal(Report report) {
        if (report.verdict() instanceof Verdict.Failed(var mistake, var _)) {
            var type = mistake.site().type();
            var rule = mistake.what().lines().findFirst().orElse("");
            var name = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
            return Optional.of("%s: %s.".formatted(name, rule));
        }
        if (report.plan().symmetry() == Plan.Symmetry.ON && !report.symmetry().reduced()) {
            return Optional.of(report.symmetry().why());
        }
        return report.plan().partialOrder() == Plan.PartialOrder.ON
                        && !report.partialOrder().reduced()
                ? Optional.of(report.partialOrder().why())
                : Optional.empty();
    }

    /// How many times fewer there are than in another count of the same protocol.
    Advice.Gain over(StateCount before) {
        double found = census.distinct();
        if (complete && before.complete) {
            return new Advice.Gain(before.census.distinct() / found, true);
        }
        double sofar = before.upTo(depth(before)) / upTo(depth(before));
        if (!complete) {
            return new Advice.Gain(sofar, false);
        }
        double all = Double.isInfinite(before.states) ? before.census.distinct() : before.states;
        return new Advice.Gain(Math.max(sofar, all / found), false);
    }

    /// The last level that both have filled.
    private int depth(StateCount other) {
        int mine = complete ? Integer.MAX_VALUE : levels.size();
        return Math.min(mine, other.complete ? Integer.MAX_VALUE : other.levels.size());
    }

    private double upTo(int depth) {
        return levels.isEmpty()
                ? census.distinct()
                : levels.get(Math.min(depth, levels.size()) - 1);
    }
}
