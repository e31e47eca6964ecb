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

    /// The states among which the farthest is looked for.
    private static final int MOST = 200_000;

    private final Instance instance;
    private final Tables tables;
    private final StateGraph graph;

    private GoalObstacles(Instance instance, Tables tables, StateGraph graph) {
        this.instance = instance;
        this.tables = tables;
        this.graph = graph;
    }

    /// What stands in the way of each of these goals, which a search has met in no state; nothing
    /// when somebody stops it.
    ///
    /// @param execution at whose end the search began, when it did
    public static List<GoalObstacle> of(
            Instance instance, List<String> goals, Optional<Trace> execution, Control control) {
        var tables =
                execution
                        .map(it -> Tables.after(instance, it))
                        .orElseGet(() -> new Tables(instance));
        var watch = new LivenessLimits(Plan.DEFAULT.withMaxStates(MOST), control);
        var graph = new StateGraph(tables, Monitors.of(tables), watch).explored();
        if (graph.size() == 0) {
            return List.of();
        }
        try {
            var obstacles = new GoalObstacles(instance, tables, graph);
            return goals.stream().map(obstacles::of).toList();
        } catch (LivenessLimits.Cut _) {
            return List.of();
        }
    }

    private GoalObstacle of(String goal) {
        var type = instance.model().claim(goal).orElseThrow();
        var relevance = new ActionRelevance(instance, type);
        int state = new ClosestState(graph, type, relevance).state();
        var lassos =
                new LassoTraces(graph, new SuccessorBuffer(graph), new FairnessConditions(List.of()));
        var way = lassos.trace(graph.wayTo(state), List.of());
        var past = new RelevantSteps(way, relevance);
        var next = past.next(hindered(state));
        var trace = tables.leadIn().map(before -> joined(before, way)).orElse(way);
        int before = trace.length() - way.length();
        var steps = past.stepsTowards(next).stream().map(step -> step + before).toList();
        return new GoalObstacle(goal, trace, steps, next);
    }

    private static Trace joined(Trace before, Trace way) {
        var transitions = new ArrayList<>(before.transitions());
        transitions.addAll(way.transitions());
        return new Trace(before.initial(), transitions);
    }

    /// Every action that does not lead on from a state: because it is not enabled, changes nothing,
    /// or leads to where a constraint lets nothing in.
    private List<Disabled> hindered(int number) {
        var state = graph.state(number);
        var hindered = new ArrayList<>(new Explanations(tables).disabled(state));
        var rows = new Row[tables.rowsAtMost()];
        var next = new Arrival(tables.width());
        var monitor = Monitors.of(tables);
        int n = tables.rowsOf(state, rows);
        for (int r = 0; r < n; r++) {
            for (int t = 0; t < rows[r].size(); t++) {
                tables.apply(state, rows[r], t, next);
                if (tables.change(state, rows[r], t) == 0) {
                    add(rows[r].event(t).step(), "is enabled, but changes nothing", hindered);
                } else if (!monitor.admits(next)) {
                    add(
                            rows[r].event(t).step(),
                            "is enabled, but a constraint prunes the next state",
                            hindered);
                }
            }
        }
        return hindered;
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

    /// True when an action has nothing to receive: what would send it is in the way, not itself.
    static boolean waits(Disabled disabled) {
        return disabled.action() instanceof Receive && disabled.packet().isEmpty();
    }
}
