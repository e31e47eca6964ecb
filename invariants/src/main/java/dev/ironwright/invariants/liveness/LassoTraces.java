package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Lasso.Duty;
import dev.ironwright.explorer.Lasso.Met;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Converts paths in the state graph into traces and lassos, and records how a cycle satisfies
/// each fairness condition. Not thread-safe.
final class LassoTraces {

    private final StateGraph graph;
    private final SuccessorBuffer successors;
    private final FairnessConditions conditions;
    private final Values values;

    LassoTraces(StateGraph graph, SuccessorBuffer successors, FairnessConditions conditions) {
        this.graph = graph;
        this.successors = successors;
        this.conditions = conditions;
        values = new Values(graph.tables());
    }

    /// A lasso.
    ///
    /// @param stem the states up to where the loop begins
    Lasso of(List<Integer> stem, List<NumberedStep> loop) {
        var trace = trace(stem, loop);
        int begin = stem.size() - 1;
        return new Lasso(trace, begin, duties(stem.getLast(), begin, loop));
    }

    /// The execution through these states, and on by these steps.
    Trace trace(List<Integer> stem, List<NumberedStep> more) {
        var edges = new ArrayList<NumberedStep>();
        for (int i = 1; i < stem.size(); i++) {
            edges.add(edge(stem.get(i - 1), stem.get(i)));
        }
        edges.addAll(more);
        var transitions =
                edges.stream()
                        .map(edge ->
                                new Trace.Transition(
                                        edge.event().step(), values.of(graph.state(edge.to()))))
                        .toList();
        return new Trace(values.of(graph.state(stem.getFirst())), transitions);
    }

    private NumberedStep edge(int from, int to) {
        int n = successors.of(from);
        for (int s = 0; s < n; s++) {
            if (successors.target(s) == to) {
                return new NumberedStep(from, successors.event(s), to);
            }
        }
        throw new IllegalStateException(
                "the state graph has no transition from state %d to state %d".formatted(from, to));
    }

    private List<Duty> duties(int state, int begin, List<NumberedStep> loop) {
        var states = new ArrayList<>(List.of(state));
        loop.forEach(edge -> states.add(edge.to()));
        var idle = states.stream().map(this::idle).toList();
        var duties = new ArrayList<Duty>();
        for (int condition = 0; condition < conditions.size(); condition++) {
            var duty = duty(condition, begin, states, loop, idle);
            boolean worthSaying =
                    switch (duty.how()) {
                        case TAKEN, DISABLED -> true;
                        case NEVER_ENABLED, CHANGES_NOTHING ->
                                !(conditions.get(condition).subject() instanceof Packet<?>);
                    };
            if (worthSaying) {
                duties.add(duty);
            }
        }
        duties.sort(Comparator.comparing(Duty::condition));
        return duties;
    }

    /// The conditions of which a state enables steps that change nothing.
    private BitSet idle(int state) {
        var idle = new BitSet();
        successors.unchanging(
                state, event -> Arrays.stream(conditions.of(event)).forEach(idle::set));
        return idle;
    }

    /// @param idle for each state, the conditions of [#idle]
    private Duty duty(
            int condition,
            int begin,
            List<Integer> states,
            List<NumberedStep> loop,
            List<BitSet> idle) {
        var label = conditions.get(condition).label();
        for (int i = 0; i < loop.size(); i++) {
            if (serves(loop.get(i), condition)) {
                return new Duty(label, Met.TAKEN, begin + i + 1);
            }
        }
        var without =
                IntStream.range(0, states.size())
                        .filter(i -> !enables(states.get(i), condition))
                        .boxed()
                        .toList();
        var disabled = without.stream().filter(i -> !idle.get(i).get(condition)).findFirst();
        boolean never = without.size() == states.size();
        boolean idles = idle.stream().anyMatch(each -> each.get(condition));
        if (never && !idles) {
            return new Duty(label, Met.NEVER_ENABLED, begin);
        }
        return disabled.isPresent()
                ? new Duty(label, Met.DISABLED, begin + disabled.get())
                : new Duty(label, Met.CHANGES_NOTHING, begin + without.getFirst());
    }

    private boolean serves(NumberedStep edge, int condition) {
        for (int each : conditions.of(edge.event())) {
            if (each == condition) {
                return true;
            }
        }
        return false;
    }

    private boolean enables(int state, int condition) {
        int n = successors.of(state);
        for (int s = 0; s < n; s++) {
            for (int each : conditions.of(successors.event(s))) {
                if (each == condition) {
                    return true;
                }
            }
        }
        return false;
    }
}
