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
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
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
/// var finder = new ShortestPathFinder(instance, Plan.DEFAULT);
/// var result = finder.findPathToGoal(trace.last(), "ValueIsLearned", new Control(), listener);
/// ```
///
/// The resulting trace begins in the given state. A successful search stops its [Control], so
/// use a new one for each call. All methods block until the search ends.
public final class ShortestPathFinder {

    /// The result of a shortest-path search.
    public sealed interface PathResult {

        /// A shortest path to the target. It has no steps if the start state is already a
        /// target.
        ///
        /// @param violation the violation at its end, if the search was for a violation
        record PathFound(Trace trace, Optional<Verdict.Violated> violation) implements PathResult {}

        /// The target is unreachable: the search was exhaustive and did not find it.
        record Unreachable(Census statistics) implements PathResult {}

        /// The search reached a limit before it found the target.
        record Inconclusive(Verdict.Limit limit, Census statistics) implements PathResult {}

        /// The search stopped because of an error in the model.
        record ModelFailed(Mistake modelError, Optional<Trace> trace) implements PathResult {}
    }

    private final Instance modelInstance;
    private final Plan searchPlan;

    /// @param searchPlan the limits of each search; deadlocks are not reported
    public ShortestPathFinder(Instance modelInstance, Plan searchPlan) {
        this.modelInstance = modelInstance;
        this.searchPlan = searchPlan.withDeadlock(false);
    }

    /// Finds a shortest path to a state that satisfies a goal.
    ///
    /// @throws IllegalArgumentException if the goal is unknown
    @CheckReturnValue
    public PathResult findPathToGoal(
            GlobalState startState,
            String goalName,
            Control searchControl,
            Progress.Listener listener) {
        requireKnownGoal(goalName);
        return findPathToGoal(
                tablesStartingAt(startState, List.of(goalName)), goalName, searchControl, listener);
    }

    /// Finds a shortest path to a goal from the initial states, or from the end of an
    /// execution, which then becomes the path's prefix.
    ///
    /// @throws IllegalArgumentException if the goal is unknown
    @CheckReturnValue
    public PathResult findPathToGoal(
            Optional<Trace> leadInTrace,
            String goalName,
            Control searchControl,
            Progress.Listener listener) {
        requireKnownGoal(goalName);
        var goalInstance = modelInstance.claiming(List.of(goalName));
        var transitionTables =
                leadInTrace
                        .map(it -> Tables.after(goalInstance, it))
                        .orElseGet(() -> new Tables(goalInstance));
        return findPathToGoal(transitionTables, goalName, searchControl, listener);
    }

    private void requireKnownGoal(String goalName) {
        var goalNames =
                modelInstance.model().claims().stream()
                        .filter(claimType -> Reachable.class.isAssignableFrom(claimType.record()))
                        .map(ClaimType::name)
                        .toList();
        if (!goalNames.contains(goalName)) {
            throw new IllegalArgumentException(
                    goalNames.isEmpty()
                            ? "unknown goal %s; the model has none, so declare a Reachable record"
                                    .formatted(goalName)
                            : "unknown goal %s; use one of %s".formatted(goalName, goalNames));
        }
    }

    private PathResult findPathToGoal(
            Tables transitionTables,
            String goalName,
            Control searchControl,
            Progress.Listener listener) {
        var claimMonitor = Monitors.of(transitionTables);
        return runSearch(
                transitionTables,
                createTargetSearch(
                        transitionTables,
                        goalName,
                        successor -> claimMonitor.meets(0, successor),
                        searchControl),
                listener);
    }

    /// Finds a shortest path to a state that satisfies an assertion.
    @CheckReturnValue
    public PathResult findPathToCondition(
            GlobalState startState,
            Assertion.StateAssertion targetAssertion,
            Control searchControl,
            Progress.Listener listener) {
        var transitionTables = tablesStartingAt(startState, List.of());
        var stateCodec = new StateVectorCodec(transitionTables);
        Predicate<Arrival> isTarget =
                successor ->
                        targetAssertion
                                .failureMessage(stateCodec.decode(successor.state()))
                                .isEmpty();
        return runSearch(
                transitionTables,
                createTargetSearch(
                        transitionTables, targetAssertion.toString(), isTarget, searchControl),
                listener);
    }

    /// Finds a shortest path to a state or step that violates one of the given claims.
    ///
    /// @param claimNames the names of the claims; an empty list selects all
    /// @throws IllegalArgumentException if a claim is unknown
    @CheckReturnValue
    public PathResult findPathToViolation(
            GlobalState startState,
            List<String> claimNames,
            Control searchControl,
            Progress.Listener listener) {
        var selectedClaimNames =
                claimNames.isEmpty()
                        ? modelInstance.model().claims().stream().map(ClaimType::name).toList()
                        : claimNames;
        var transitionTables = tablesStartingAt(startState, selectedClaimNames);
        return runSearch(
                transitionTables,
                createTargetSearch(transitionTables, "", _ -> false, searchControl),
                listener);
    }

    private Tables tablesStartingAt(GlobalState startState, List<String> claimNames) {
        return new Tables(modelInstance.claiming(claimNames), List.of(startState));
    }

    /// The monitor that detects a search's target, and the control that it uses to stop the
    /// search.
    private record TargetSearch(TargetMonitor monitor, Control searchControl) {}

    private static TargetSearch createTargetSearch(
            Tables transitionTables,
            String targetName,
            Predicate<Arrival> isTarget,
            Control searchControl) {
        var claimTypes = transitionTables.instance().model().claims();
        return new TargetSearch(
                new TargetMonitor(
                        Monitors.of(transitionTables),
                        claimTypes,
                        targetName,
                        isTarget,
                        searchControl::stop),
                searchControl);
    }

    private PathResult runSearch(
            Tables transitionTables, TargetSearch targetSearch, Progress.Listener listener) {
        var report =
                Explorer.explore(
                        transitionTables,
                        targetSearch.monitor,
                        searchPlan,
                        targetSearch.searchControl,
                        listener);
        var goalTrace = Optional.ofNullable(report.goals().get(targetSearch.monitor.targetName()));
        if (goalTrace.isPresent()) {
            return new PathResult.PathFound(goalTrace.get(), Optional.empty());
        }
        return switch (report.verdict()) {
            case Verdict.Violated violation ->
                    new PathResult.PathFound(violation.trace(), Optional.of(violation));
            case Verdict.HoldsWithin(var limit, var _, var _) ->
                    new PathResult.Inconclusive(limit, report.census());
            case Verdict.Failed(var modelError, var trace) ->
                    new PathResult.ModelFailed(modelError, trace);
            case Verdict.Holds _,
                    Verdict.Unreached _,
                    Verdict.Deadlock _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _ ->
                    new PathResult.Unreachable(report.census());
        };
    }
}
