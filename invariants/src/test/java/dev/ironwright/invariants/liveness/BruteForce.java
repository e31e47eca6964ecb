package dev.ironwright.invariants.liveness;

import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// A reference liveness checker for [RandomGraphWalk] that enumerates every set of nodes that a
/// behaviour can visit infinitely often.
record BruteForce(RandomGraphWalk.Bounds bounds) {

    boolean leadsToHolds() {
        return !hasFairBehaviour(
                node -> bounds.from(node) && !bounds.to(node), node -> !bounds.to(node), _ -> true);
    }

    boolean eventuallyHolds() {
        return !hasFairBehaviour(
                node -> node == 0 && !bounds.to(node), node -> !bounds.to(node), _ -> true);
    }

    boolean alwaysEventuallyHolds() {
        return !hasFairBehaviour(node -> !bounds.to(node), node -> !bounds.to(node), _ -> true);
    }

    boolean eventuallyAlwaysHolds() {
        return !hasFairBehaviour(_ -> true, _ -> true, node -> !bounds.from(node));
    }

    /// Returns whether some fair behaviour reaches a node that satisfies `startCondition`,
    /// from then on visits only nodes that satisfy `within`, and satisfies
    /// `recurringCondition` infinitely often.
    private boolean hasFairBehaviour(
            IntPredicate startCondition, IntPredicate within, IntPredicate recurringCondition) {
        var reached = reached(nodes(0), _ -> true);
        var from = filter(reached, startCondition);
        var reachableWithin = reached(from, within);
        for (int set = 1; set < 1 << bounds.nodes(); set++) {
            var recurring = BitSet.valueOf(new long[] {set});
            boolean reachable = recurring.stream().allMatch(reachableWithin::get);
            if (reachable
                    && recurring.stream().anyMatch(recurringCondition)
                    && isFairCycle(recurring)) {
                return true;
            }
        }
        return false;
    }

    private boolean isFairCycle(BitSet set) {
        boolean connected =
                set.stream().allMatch(node -> reached(nodes(node), set::get).equals(set));
        return connected
                && IntStream.range(0, RandomGraphWalk.ACTIONS).allMatch(a -> isFair(a, set));
    }

    /// Returns whether a cycle that takes every edge between the nodes in `set` satisfies the
    /// action's fairness condition. If it does not, no other cycle through exactly these nodes
    /// does.
    private boolean isFair(int action, BitSet set) {
        boolean taken = set.stream().anyMatch(node -> steps(action, node).anyMatch(set::get));
        boolean enabledSomewhere = set.stream().anyMatch(node -> enabled(action, node));
        boolean enabledEverywhere = set.stream().allMatch(node -> enabled(action, node));
        return switch (bounds.fairness(action)) {
            case 0 -> true;
            case 1 -> taken || !enabledEverywhere;
            default -> taken || !enabledSomewhere;
        };
    }

    private boolean enabled(int action, int node) {
        return steps(action, node).findAny().isPresent();
    }

    private IntStream steps(int action, int node) {
        return bounds.targets(action, node).stream()
                .mapToInt(Integer::intValue)
                .filter(target -> target != node);
    }

    private BitSet reached(BitSet from, IntPredicate within) {
        var reached = (BitSet) from.clone();
        int size;
        do {
            size = reached.cardinality();
            for (int action = 0; action < RandomGraphWalk.ACTIONS; action++) {
                for (int node : reached.stream().toArray()) {
                    steps(action, node).filter(within).forEach(reached::set);
                }
            }
        } while (reached.cardinality() > size);
        return reached;
    }

    private static BitSet filter(BitSet all, IntPredicate condition) {
        return nodes(all.stream().filter(condition).toArray());
    }

    private static BitSet nodes(int... nodes) {
        var set = new BitSet();
        IntStream.of(nodes).forEach(set::set);
        return set;
    }
}
