package dev.ironwright.invariants.liveness;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.analysis.Explanations;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Explains unreachable goals: finds the state closest to each goal, and lists the relevant
/// actions that are disabled there.
public final class GoalObstacles {

    /// The maximum number of states that are searched for the one closest to a goal.
    private static final int MAX_STATES = 200_000;

    private static final Duration MIN_TIME = Duration.ofSeconds(2);

    private final Instance instance;
    private final Tables tables;
    private final StateGraph graph;

    private GoalObstacles(Instance instance, Tables tables, StateGraph graph) {
        this.instance = instance;
        this.tables = tables;
        this.graph = graph;
    }

    /// Explains each of the given unreached goals. Returns no explanations if it is
    /// cancelled or runs out of time.
    ///
    /// @param execution the trace at whose end the search began, if any
    /// @param timeLeft the time limit, which is raised to [#MIN_TIME]
    public static List<GoalObstacle> of(
            Instance instance,
            List<String> goals,
            Optional<Trace> execution,
            Duration timeLeft,
            Control control) {
        var tables =
                execution
                        .map(it -> Tables.after(instance, it))
                        .orElseGet(() -> new Tables(instance));
        var plan =
                Plan.DEFAULT
                        .withMaxStates(MAX_STATES)
                        .withMaxTime(Comparators.max(timeLeft, MIN_TIME));
        var limits = new LivenessLimits(plan, control);
        var graph = new StateGraph(tables, Monitors.of(tables), limits).explore();
        if (graph.size() == 0) {
            return List.of();
        }
        try {
            var obstacles = new GoalObstacles(instance, tables, graph);
            return limits.enforceDuring(tables, () -> goals.stream().map(obstacles::of).toList());
        } catch (LivenessLimits.LimitReached _) {
            return List.of();
        }
    }

    private GoalObstacle of(String goal) {
        var type = instance.model().claim(goal).orElseThrow();
        var relevance = new ActionRelevance(instance, type);
        int state = new ClosestState(graph, type, relevance).state();
        var traceBuilder =
                new LassoTraces(
                        graph, new SuccessorBuffer(graph), new FairnessConditions(List.of()));
        var path = traceBuilder.trace(graph.pathTo(state), List.of());
        var relevantSteps = new RelevantSteps(path, relevance);
        var closestActions = relevantSteps.closestBlockedActions(blockedActions(state));
        var trace = tables.leadIn().map(before -> concatenate(before, path)).orElse(path);
        int before = trace.length() - path.length();
        var steps =
                relevantSteps.stepsTowards(closestActions).stream()
                        .map(step -> step + before)
                        .toList();
        return new GoalObstacle(goal, trace, steps, closestActions);
    }

    private static Trace concatenate(Trace before, Trace path) {
        var transitions = new ArrayList<>(before.transitions());
        transitions.addAll(path.transitions());
        return new Trace(before.initial(), transitions);
    }

    /// Returns the actions that make no progress from a state, because they are disabled,
    /// stutter, or lead to a state that a constraint prunes.
    private List<Disabled> blockedActions(int stateIndex) {
        var state = graph.state(stateIndex);
        var blockedActions = new ArrayList<>(new Explanations(tables).disabled(state));
        var transitionRows = new Row[tables.rowsAtMost()];
        var next = new Arrival(tables.width());
        var monitor = Monitors.of(tables);
        int rowCount = tables.rowsOf(state, transitionRows);
        for (int r = 0; r < rowCount; r++) {
            for (int t = 0; t < transitionRows[r].size(); t++) {
                tables.apply(state, transitionRows[r], t, next);
                if (tables.change(state, transitionRows[r], t) == 0) {
                    add(
                            transitionRows[r].event(t).step(),
                            "is enabled, but changes nothing",
                            blockedActions);
                } else if (!monitor.admits(next)) {
                    add(
                            transitionRows[r].event(t).step(),
                            "is enabled, but a constraint prunes the next state",
                            blockedActions);
                }
            }
        }
        return blockedActions;
    }

    private static void add(Step step, String reason, List<Disabled> disabledActions) {
        switch (step) {
            case Step.Taken(var host, var action, var received, var _) ->
                    disabledActions.add(new Disabled(Optional.of(host), action, received, reason));
            case Step.Shared(var action) ->
                    disabledActions.add(
                            new Disabled(Optional.empty(), action, Optional.empty(), reason));
            case Step.Environmental _ -> {}
        }
    }

    /// Returns whether an action is disabled only because it has no packet to receive. The
    /// real obstacle is then the sender.
    static boolean lacksPacket(Disabled disabled) {
        return disabled.action() instanceof Receive && disabled.packet().isEmpty();
    }
}
