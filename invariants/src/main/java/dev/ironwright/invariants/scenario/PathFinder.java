package dev.ironwright.invariants.scenario;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds a shortest path from a given state to a goal, a condition or a violation.
///
/// ```java
/// var finder = new PathFinder(instance, Plan.DEFAULT);
/// var result = finder.toGoal(trace.last(), "ValueIsLearned", new Control(), listener);
/// ```
///
/// The resulting trace begins in the given state. A successful search stops its [Control], so
/// use a new one for each call. All methods block until the search ends.
public final class PathFinder {

    /// The result of a shortest-path search.
    public sealed interface Way {

        /// A shortest path to the target. It has no steps if the start state is already a
        /// target.
        ///
        /// @param violated the violation at its end, if the search was for a violation
        record Found(Trace trace, Optional<Verdict.Violated> violated) implements Way {}

        /// The target is unreachable: the search was exhaustive and did not find it.
        record None(Census census) implements Way {}

        /// The search reached a limit before it found the target.
        record Unknown(Verdict.Limit limit, Census census) implements Way {}

        /// The search stopped because of an error in the model.
        record Failed(Mistake mistake, Optional<Trace> trace) implements Way {}
    }

    private final Instance instance;
    private final Plan plan;

    /// @param plan the limits of each search; deadlocks are not reported
    public PathFinder(Instance instance, Plan plan) {
        this.instance = instance;
        this.plan = plan.withDeadlock(false);
    }

    /// Finds a shortest path to a state that satisfies a goal.
    ///
    /// @throws IllegalArgumentException if the goal is unknown
    @CheckReturnValue
    public Way toGoal(GlobalState from, String goal, Control control, Progress.Listener listener) {
        requireGoal(goal);
        return toGoal(tables(from, List.of(goal)), goal, control, listener);
    }

    /// Finds a shortest path to a goal from the initial states, or from the end of an
    /// execution, which then becomes the path's prefix.
    ///
    /// @throws IllegalArgumentException if the goal is unknown
    @CheckReturnValue
    public Way toGoal(
            Optional<Trace> execution, String goal, Control control, Progress.Listener listener) {
        requireGoal(goal);
        var goalInstance = instance.claiming(List.of(goal));
        var tables =
                execution
                        .map(it -> Tables.after(goalInstance, it))
                        .orElseGet(() -> new Tables(goalInstance));
        return toGoal(tables, goal, control, listener);
    }

    private void requireGoal(String goal) {
        var goals =
                instance.model().claims().stream()
                        .filter(type -> Reachable.class.isAssignableFrom(type.record()))
                        .map(ClaimType::name)
                        .toList();
        if (!goals.contains(goal)) {
            throw new IllegalArgumentException(
                    "unknown goal %s; use one of %s".formatted(goal, goals));
        }
    }

    private Way toGoal(Tables tables, String goal, Control control, Progress.Listener listener) {
        var claims = Monitors.of(tables);
        return search(
                tables, searchForTarget(tables, goal, s -> claims.meets(0, s), control), listener);
    }

    /// Finds a shortest path to a state that satisfies an assertion.
    @CheckReturnValue
    public Way to(
            GlobalState from,
            Assertion.OfState target,
            Control control,
            Progress.Listener listener) {
        var tables = tables(from, List.of());
        var values = new Values(tables);
        Predicate<Arrival> isTarget =
                arrival -> target.failure(values.of(arrival.state())).isEmpty();
        return search(
                tables, searchForTarget(tables, target.toString(), isTarget, control), listener);
    }

    /// Finds a shortest path to a state or step that violates one of the given claims.
    ///
    /// @param claims the names of the claims; an empty list selects all
    /// @throws IllegalArgumentException if a claim is unknown
    @CheckReturnValue
    public Way toViolation(
            GlobalState from, List<String> claims, Control control, Progress.Listener listener) {
        var selectedClaims =
                claims.isEmpty()
                        ? instance.model().claims().stream().map(ClaimType::name).toList()
                        : claims;
        var tables = tables(from, selectedClaims);
        return search(tables, searchForTarget(tables, "", _ -> false, control), listener);
    }

    private Tables tables(GlobalState from, List<String> claims) {
        return new Tables(instance.claiming(claims), List.of(from));
    }

    /// The monitor that detects a search's target, and the control that it uses to stop the
    /// search.
    private record Search(TargetMonitor monitor, Control control) {}

    private static Search searchForTarget(
            Tables tables, String target, Predicate<Arrival> isTarget, Control control) {
        var types = tables.instance().model().claims();
        return new Search(
                new TargetMonitor(Monitors.of(tables), types, target, isTarget, control::stop),
                control);
    }

    private Way search(Tables tables, Search search, Progress.Listener listener) {
        var report = Explorer.explore(tables, search.monitor, plan, search.control, listener);
        var goalTrace = Optional.ofNullable(report.goals().get(search.monitor.wanted()));
        if (goalTrace.isPresent()) {
            return new Way.Found(goalTrace.get(), Optional.empty());
        }
        return switch (report.verdict()) {
            case Verdict.Violated violated ->
                    new Way.Found(violated.trace(), Optional.of(violated));
            case Verdict.HoldsWithin(var limit, var _, var _) ->
                    new Way.Unknown(limit, report.census());
            case Verdict.Failed(var modelError, var trace) -> new Way.Failed(modelError, trace);
            case Verdict.Holds _,
                    Verdict.Unreached _,
                    Verdict.Deadlock _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _ ->
                    new Way.None(report.census());
        };
    }
}
