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
    private final int[] fair;
    private final BitSet visiting;

    /// @param fair the fair component of each state
    FairCycleBuilder(
            SuccessorBuffer successors, FairnessConditions conditions, int[] fair, BitSet visiting) {
        this.successors = successors;
        this.conditions = conditions;
        this.fair = fair;
        this.visiting = visiting;
    }

    /// The fairness conditions that a cycle must still satisfy, and whether it must still visit
    /// a violating state.
    private record Wanted(BitSet conditions, boolean visit) {

        boolean nothing() {
            return conditions.isEmpty() && !visit;
        }
    }

    /// A loop from a state back to it; no step at all when the behaviour may stop there.
    List<NumberedStep> from(int state) {
        var asked = new BitSet();
        while (true) {
            var loop = round(state, asked);
            var unmet = unmet(state, loop);
            if (unmet.isEmpty()) {
                return loop;
            }
            asked.or(unmet);
        }
    }

    private List<NumberedStep> round(int state, BitSet asked) {
        var loop = new ArrayList<NumberedStep>();
        var wanted = new Wanted((BitSet) asked.clone(), !visiting.get(state));
        wanted.conditions.andNot(disabled(state));
        int at = state;
        while (!wanted.nothing()) {
            for (var edge : nearest(at, wanted)) {
                loop.add(edge);
                wanted = after(edge, wanted);
                at = edge.to();
            }
        }
        if (at != state) {
            loop.addAll(way(at, edge -> edge.to() == state));
        }
        return loop;
    }

    private Wanted after(NumberedStep edge, Wanted wanted) {
        var left = (BitSet) wanted.conditions.clone();
        for (int condition : conditions.of(edge.event())) {
            left.clear(condition);
        }
        left.andNot(disabled(edge.to()));
        return new Wanted(left, wanted.visit && !visiting.get(edge.to()));
    }

    private List<NumberedStep> nearest(int at, Wanted wanted) {
        return way(at, edge -> !after(edge, wanted).equals(wanted));
    }

    /// A predicate that selects the last edge of a path search.
    @FunctionalInterface
    private interface Goal {
        boolean met(NumberedStep edge);
    }

    /// A shortest way within the component whose last edge is wanted.
    private List<NumberedStep> way(int from, Goal goal) {
        Map<Integer, NumberedStep> reached = new HashMap<>();
        var open = new ArrayDeque<Integer>();
        open.add(from);
        while (!open.isEmpty()) {
            int state = open.remove();
            for (var edge : edges(state)) {
                if (goal.met(edge)) {
                    return wayTo(edge, from, reached);
                }
                if (edge.to() != from && reached.putIfAbsent(edge.to(), edge) == null) {
                    open.add(edge.to());
                }
            }
        }
        throw new IllegalStateException("cannot complete a fair cycle from state " + from);
    }

    private static List<NumberedStep> wayTo(
            NumberedStep last, int from, Map<Integer, NumberedStep> reached) {
        var way = new ArrayList<NumberedStep>();
        for (var edge = last; edge != null; edge = reached.get(edge.from())) {
            way.addFirst(edge);
            if (edge.from() == from) {
                break;
            }
        }
        return way;
    }

    private List<NumberedStep> edges(int state) {
        var edges = new ArrayList<NumberedStep>();
        int n = successors.of(state);
        for (int s = 0; s < n; s++) {
            int target = successors.target(s);
            if (target >= 0 && fair[target] == fair[state]) {
                edges.add(new NumberedStep(state, successors.event(s), target));
            }
        }
        return edges;
    }

    /// The conditions that it would take nothing to meet, since the state does not enable
    /// them.
    private BitSet disabled(int state) {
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
        int n = successors.of(state);
        for (int s = 0; s < n; s++) {
            for (int condition : conditions.of(successors.event(s))) {
                enabled.set(condition);
            }
        }
        return enabled;
    }

    /// What a loop neglects.
    private BitSet unmet(int state, List<NumberedStep> loop) {
        var always = enabled(state);
        var ever = (BitSet) always.clone();
        var taken = new BitSet();
        for (var edge : loop) {
            var enabled = enabled(edge.to());
            always.and(enabled);
            ever.or(enabled);
            for (int condition : conditions.of(edge.event())) {
                taken.set(condition);
            }
        }
        var unmet = new BitSet();
        ever.stream()
                .filter(condition -> !taken.get(condition))
                .filter(condition -> conditions.get(condition).strong() || always.get(condition))
                .forEach(unmet::set);
        return unmet;
    }
}
