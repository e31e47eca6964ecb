package dev.ironwright.invariants.liveness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Constructs a short fair cycle within a fair strongly connected component.
///
/// The cycle is extended greedily to the nearest step or state that satisfies an unmet fairness
/// condition, until all are met. Not thread-safe.
final class FairCycleBuilder {

    private final SuccessorBuffer successors;
    private final FairnessConditions conditions;
    private final int[] fairComponentOf;
    private final BitSet acceptingStates;

    /// @param fairComponentOf the fair component of each state
    FairCycleBuilder(
            SuccessorBuffer successors,
            FairnessConditions conditions,
            int[] fairComponentOf,
            BitSet acceptingStates) {
        this.successors = successors;
        this.conditions = conditions;
        this.fairComponentOf = fairComponentOf;
        this.acceptingStates = acceptingStates;
    }

    /// The fairness conditions that a cycle must still satisfy, and whether it must still visit
    /// a violating state.
    private record Requirements(BitSet conditions, boolean needsAcceptingState) {

        boolean areMet() {
            return conditions.isEmpty() && !needsAcceptingState;
        }
    }

    /// Returns a fair cycle through a state. It is empty if stuttering there forever is fair.
    List<NumberedStep> from(int state) {
        var requiredConditions = new BitSet();
        while (true) {
            var cycle = buildCycle(state, requiredConditions);
            var unmetConditions = violatedConditions(state, cycle);
            if (unmetConditions.isEmpty()) {
                return cycle;
            }
            requiredConditions.or(unmetConditions);
        }
    }

    private List<NumberedStep> buildCycle(int state, BitSet requiredConditions) {
        var cycle = new ArrayList<NumberedStep>();
        var requirements =
                new Requirements((BitSet) requiredConditions.clone(), !acceptingStates.get(state));
        requirements.conditions.andNot(disabledWeakConditions(state));
        int current = state;
        while (!requirements.areMet()) {
            for (var edge : pathToNextRequirement(current, requirements)) {
                cycle.add(edge);
                requirements = remainingAfter(edge, requirements);
                current = edge.to();
            }
        }
        if (current != state) {
            cycle.addAll(shortestPath(current, edge -> edge.to() == state));
        }
        return cycle;
    }

    private Requirements remainingAfter(NumberedStep edge, Requirements requirements) {
        var unmetConditions = (BitSet) requirements.conditions.clone();
        for (int condition : conditions.of(edge.event())) {
            unmetConditions.clear(condition);
        }
        unmetConditions.andNot(disabledWeakConditions(edge.to()));
        return new Requirements(
                unmetConditions,
                requirements.needsAcceptingState && !acceptingStates.get(edge.to()));
    }

    private List<NumberedStep> pathToNextRequirement(int current, Requirements requirements) {
        return shortestPath(
                current, edge -> !remainingAfter(edge, requirements).equals(requirements));
    }

    /// A predicate that selects the last edge of a path search.
    @FunctionalInterface
    private interface Goal {
        boolean isReachedBy(NumberedStep edge);
    }

    /// Returns a shortest path from a state to an edge that satisfies `goal`, including that
    /// edge. The path stays within the state's strongly connected component.
    private List<NumberedStep> shortestPath(int from, Goal goal) {
        Map<Integer, NumberedStep> incomingEdges = new HashMap<>();
        var queue = new ArrayDeque<Integer>();
        queue.add(from);
        while (!queue.isEmpty()) {
            int state = queue.remove();
            for (var edge : edges(state)) {
                if (goal.isReachedBy(edge)) {
                    return pathEndingIn(edge, from, incomingEdges);
                }
                if (edge.to() != from && incomingEdges.putIfAbsent(edge.to(), edge) == null) {
                    queue.add(edge.to());
                }
            }
        }
        throw new IllegalStateException("cannot complete a fair cycle from state " + from);
    }

    private static List<NumberedStep> pathEndingIn(
            NumberedStep last, int from, Map<Integer, NumberedStep> incomingEdges) {
        var path = new ArrayList<NumberedStep>();
        for (var edge = last; edge != null; edge = incomingEdges.get(edge.from())) {
            path.addFirst(edge);
            if (edge.from() == from) {
                break;
            }
        }
        return path;
    }

    private List<NumberedStep> edges(int state) {
        var edges = new ArrayList<NumberedStep>();
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            int target = successors.target(s);
            if (target >= 0 && fairComponentOf[target] == fairComponentOf[state]) {
                edges.add(new NumberedStep(state, successors.event(s), target));
            }
        }
        return edges;
    }

    /// Returns the weak fairness conditions that are disabled in a state, and therefore
    /// satisfied by any cycle through it.
    private BitSet disabledWeakConditions(int state) {
        var disabledConditions = new BitSet();
        for (int condition = 0; condition < conditions.size(); condition++) {
            if (!conditions.get(condition).strong()) {
                disabledConditions.set(condition);
            }
        }
        disabledConditions.andNot(enabledConditions(state));
        return disabledConditions;
    }

    private BitSet enabledConditions(int state) {
        var enabledConditions = new BitSet();
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            for (int condition : conditions.of(successors.event(s))) {
                enabledConditions.set(condition);
            }
        }
        return enabledConditions;
    }

    /// Returns the fairness conditions that a cycle violates.
    private BitSet violatedConditions(int state, List<NumberedStep> cycle) {
        var alwaysEnabled = enabledConditions(state);
        var sometimesEnabled = (BitSet) alwaysEnabled.clone();
        var takenConditions = new BitSet();
        for (var edge : cycle) {
            var enabledConditions = enabledConditions(edge.to());
            alwaysEnabled.and(enabledConditions);
            sometimesEnabled.or(enabledConditions);
            for (int condition : conditions.of(edge.event())) {
                takenConditions.set(condition);
            }
        }
        var unmetConditions = new BitSet();
        sometimesEnabled.stream()
                .filter(condition -> !takenConditions.get(condition))
                .filter(condition ->
                        conditions.get(condition).strong() || alwaysEnabled.get(condition))
                .forEach(unmetConditions::set);
        return unmetConditions;
    }
}
