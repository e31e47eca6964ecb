package dev.ironwright.invariants.liveness;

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

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Explains unreachable goals: finds the state closest to each goal, and lists the relevant
/// actions that are disabled there.
public final class GoalObstacles {

    /// The maximum number of states that are searched for the one closest to a goal.
    private static final int MAX_STATES = 200_000;

    private final Instance instance;
    private final Tables tables;
    private final StateGraph graph;

    private GoalObstacles(Instance instance, Tables tables, StateGraph graph) {
        this.instance = instance;
        this.tables = tables;
        this.graph = graph;
    }

    /// Explains each of the given unreached goals. Returns no explanations if it is
    /// cancelled.
    ///
    /// @param execution the trace at whose end the search began, if any
    public static List<GoalObstacle> of(
            Instance instance, List<String> goals, Optional<Trace> execution, Control control) {
        var tables =
                execution
                        .map(it -> Tables.after(instance, it))
                        .orElseGet(() -> new Tables(instance));
        var limits = new LivenessLimits(Plan.DEFAULT.withMaxStates(MAX_STATES), control);
        var graph = new StateGraph(tables, Monitors.of(tables), limits).explore();
        if (graph.size() == 0) {
            return List.of();
        }
        try {
            var obstacles = new GoalObstacles(instance, tables, graph);
            return goals.stream().map(obstacles::of).toList();
        } catch (LivenessLimits.LimitReached _) {
            return List.of();
        }
    }

    private GoalObstacle of(String goal) {
        var type = instance.model().claim(goal).orElseThrow();
        var relevance = new ActionRelevance(instance, type);
        int state = new ClosestState(graph, type, relevance).state();
        var lassos =
                new LassoTraces(
                        graph, new SuccessorBuffer(graph), new FairnessConditions(List.of()));
        var path = lassos.trace(graph.pathTo(state), List.of());
        var relevantSteps = new RelevantSteps(path, relevance);
        var next = relevantSteps.next(blockedActions(state));
        var trace = tables.leadIn().map(before -> concatenate(before, path)).orElse(path);
        int before = trace.length() - path.length();
        var steps = relevantSteps.stepsTowards(next).stream().map(step -> step + before).toList();
        return new GoalObstacle(goal, trace, steps, next);
    }

    private static Trace concatenate(Trace before, Trace path) {
        var transitions = new ArrayList<>(before.transitions());
        transitions.addAll(path.transitions());
        return new Trace(before.initial(), transitions);
    }

    /// Returns the actions that make no progress from a state, because they are disabled,
    /// stutter, or lead to a state that a constraint prunes.
    private List<Disabled> blockedActions(int number) {
        var state = graph.state(number);
        var blocked = new ArrayList<>(new Explanations(tables).disabled(state));
        var rows = new Row[tables.rowsAtMost()];
        var next = new Arrival(tables.width());
        var monitor = Monitors.of(tables);
        int rowCount = tables.rowsOf(state, rows);
        for (int r = 0; r < rowCount; r++) {
            for (int t = 0; t < rows[r].size(); t++) {
                tables.apply(state, rows[r], t, next);
                if (tables.change(state, rows[r], t) == 0) {
                    add(rows[r].event(t).step(), "is enabled, but changes nothing", blocked);
                } else if (!monitor.admits(next)) {
                    add(
                            rows[r].event(t).step(),
                            "is enabled, but a constraint prunes the next state",
                            blocked);
                }
            }
        }
        return blocked;
    }

    private static void add(Step step, String reason, List<Disabled> into) {
        switch (step) {
            case Step.Taken(var host, var action, var received, var _) ->
                    into.add(new Disabled(Optional.of(host), action, received, reason));
            case Step.Shared(var action) ->
                    into.add(new Disabled(Optional.empty(), action, Optional.empty(), reason));
            case Step.Environmental _ -> {}
        }
    }

    /// Returns whether an action is disabled only because it has no packet to receive. The
    /// real obstacle is then the sender.
    static boolean lacksPacket(Disabled disabled) {
        return disabled.action() instanceof Receive && disabled.packet().isEmpty();
    }
}
