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

    /// Builds a lasso from a stem and a cycle.
    ///
    /// @param stem the states from an initial state to the start of the cycle
    Lasso of(List<Integer> stem, List<NumberedStep> cycle) {
        var trace = trace(stem, cycle);
        int loopStart = stem.size() - 1;
        return new Lasso(trace, loopStart, fairnessEvidence(stem.getLast(), loopStart, cycle));
    }

    /// Returns the trace through the given states, followed by the given steps.
    Trace trace(List<Integer> stem, List<NumberedStep> suffix) {
        var edges = new ArrayList<NumberedStep>();
        for (int i = 1; i < stem.size(); i++) {
            edges.add(edge(stem.get(i - 1), stem.get(i)));
        }
        edges.addAll(suffix);
        var transitions =
                edges.stream()
                        .map(edge ->
                                new Trace.Transition(
                                        edge.event().step(), values.of(graph.state(edge.to()))))
                        .toList();
        return new Trace(values.of(graph.state(stem.getFirst())), transitions);
    }

    private NumberedStep edge(int from, int to) {
        int successorCount = successors.of(from);
        for (int s = 0; s < successorCount; s++) {
            if (successors.target(s) == to) {
                return new NumberedStep(from, successors.event(s), to);
            }
        }
        throw new IllegalStateException(
                "the state graph has no transition from state %d to state %d".formatted(from, to));
    }

    private List<Duty> fairnessEvidence(int state, int loopStart, List<NumberedStep> cycle) {
        var states = new ArrayList<>(List.of(state));
        cycle.forEach(edge -> states.add(edge.to()));
        var stuttering = states.stream().map(this::stutteringConditions).toList();
        var evidenceList = new ArrayList<Duty>();
        for (int condition = 0; condition < conditions.size(); condition++) {
            var evidence = evidenceFor(condition, loopStart, states, cycle, stuttering);
            boolean worthReporting =
                    switch (evidence.how()) {
                        case TAKEN, DISABLED -> true;
                        case NEVER_ENABLED, CHANGES_NOTHING ->
                                !(conditions.get(condition).subject() instanceof Packet<?>);
                    };
            if (worthReporting) {
                evidenceList.add(evidence);
            }
        }
        evidenceList.sort(Comparator.comparing(Duty::condition));
        return evidenceList;
    }

    /// Returns the fairness conditions whose action is enabled in the given state but leaves
    /// that state unchanged.
    private BitSet stutteringConditions(int state) {
        var stuttering = new BitSet();
        successors.forEachStutteringStep(
                state, event -> Arrays.stream(conditions.of(event)).forEach(stuttering::set));
        return stuttering;
    }

    /// Explains why a cycle satisfies a fairness condition: the action is taken, is disabled,
    /// or changes nothing.
    ///
    /// @param stuttering the result of [#stutteringConditions] for each state of the cycle
    private Duty evidenceFor(
            int condition,
            int loopStart,
            List<Integer> states,
            List<NumberedStep> cycle,
            List<BitSet> stuttering) {
        var label = conditions.get(condition).label();
        for (int i = 0; i < cycle.size(); i++) {
            if (satisfies(cycle.get(i), condition)) {
                return new Duty(label, Met.TAKEN, loopStart + i + 1);
            }
        }
        var notEnabledAt =
                IntStream.range(0, states.size())
                        .filter(i -> !enables(states.get(i), condition))
                        .boxed()
                        .toList();
        var firstDisabledAt =
                notEnabledAt.stream().filter(i -> !stuttering.get(i).get(condition)).findFirst();
        boolean neverEnabled = notEnabledAt.size() == states.size();
        boolean stutters = stuttering.stream().anyMatch(each -> each.get(condition));
        if (neverEnabled && !stutters) {
            return new Duty(label, Met.NEVER_ENABLED, loopStart);
        }
        return firstDisabledAt.isPresent()
                ? new Duty(label, Met.DISABLED, loopStart + firstDisabledAt.get())
                : new Duty(label, Met.CHANGES_NOTHING, loopStart + notEnabledAt.getFirst());
    }

    private boolean satisfies(NumberedStep edge, int condition) {
        for (int each : conditions.of(edge.event())) {
            if (each == condition) {
                return true;
            }
        }
        return false;
    }

    private boolean enables(int state, int condition) {
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            for (int each : conditions.of(successors.event(s))) {
                if (each == condition) {
                    return true;
                }
            }
        }
        return false;
    }
}
