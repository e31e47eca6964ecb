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
    private final BitSet visiting;

    /// @param fairComponentOf the fair component of each state
    FairCycleBuilder(
            SuccessorBuffer successors,
            FairnessConditions conditions,
            int[] fairComponentOf,
            BitSet visiting) {
        this.successors = successors;
        this.conditions = conditions;
        this.fairComponentOf = fairComponentOf;
        this.visiting = visiting;
    }

    /// The fairness conditions that a cycle must still satisfy, and whether it must still visit
    /// a violating state.
    private record Requirements(BitSet conditions, boolean visit) {

        boolean areMet() {
            return conditions.isEmpty() && !visit;
        }
    }

    /// Returns a fair cycle through a state. It is empty if stuttering there forever is fair.
    List<NumberedStep> from(int state) {
        var required = new BitSet();
        while (true) {
            var loop = buildCycle(state, required);
            var unmet = violatedConditions(state, loop);
            if (unmet.isEmpty()) {
                return loop;
            }
            required.or(unmet);
        }
    }

    private List<NumberedStep> buildCycle(int state, BitSet required) {
        var loop = new ArrayList<NumberedStep>();
        var remaining = new Requirements((BitSet) required.clone(), !visiting.get(state));
        remaining.conditions.andNot(disabledWeakConditions(state));
        int current = state;
        while (!remaining.areMet()) {
            for (var edge : pathToNextRequirement(current, remaining)) {
                loop.add(edge);
                remaining = remainingAfter(edge, remaining);
                current = edge.to();
            }
        }
        if (current != state) {
            loop.addAll(shortestPath(current, edge -> edge.to() == state));
        }
        return loop;
    }

    private Requirements remainingAfter(NumberedStep edge, Requirements remaining) {
        var unmet = (BitSet) remaining.conditions.clone();
        for (int condition : conditions.of(edge.event())) {
            unmet.clear(condition);
        }
        unmet.andNot(disabledWeakConditions(edge.to()));
        return new Requirements(unmet, remaining.visit && !visiting.get(edge.to()));
    }

    private List<NumberedStep> pathToNextRequirement(int current, Requirements remaining) {
        return shortestPath(current, edge -> !remainingAfter(edge, remaining).equals(remaining));
    }

    /// A predicate that selects the last edge of a path search.
    @FunctionalInterface
    private interface Goal {
        boolean isReachedBy(NumberedStep edge);
    }

    /// Returns a shortest path within the component whose last edge satisfies the goal.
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
        var disabled = new BitSet();
        for (int condition = 0; condition < conditions.size(); condition++) {
            if (!conditions.get(condition).strong()) {
                disabled.set(condition);
            }
        }
        disabled.andNot(enabled(state));
        return disabled;
    }

    private BitSet enabled(int state) {
        var enabled = new BitSet();
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            for (int condition : conditions.of(successors.event(s))) {
                enabled.set(condition);
            }
        }
        return enabled;
    }

    /// Returns the fairness conditions that a cycle violates.
    private BitSet violatedConditions(int state, List<NumberedStep> loop) {
        var alwaysEnabled = enabled(state);
        var sometimesEnabled = (BitSet) alwaysEnabled.clone();
        var taken = new BitSet();
        for (var edge : loop) {
            var enabled = enabled(edge.to());
            alwaysEnabled.and(enabled);
            sometimesEnabled.or(enabled);
            for (int condition : conditions.of(edge.event())) {
                taken.set(condition);
            }
        }
        var unmet = new BitSet();
        sometimesEnabled.stream()
                .filter(condition -> !taken.get(condition))
                .filter(condition ->
                        conditions.get(condition).strong() || alwaysEnabled.get(condition))
                .forEach(unmet::set);
        return unmet;
    }
}
