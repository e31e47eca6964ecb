package dev.ironwright.invariants.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// The states that a liveness counterexample can visit after the claim is triggered: those
/// reachable from [ViolationPattern#from] without leaving [ViolationPattern#within]. They are
/// ordered by the length of the shortest such path from an initial state.
final class ViolationRegion {

    private static final int NO_PARENT = -1;
    private static final int UNSEEN = -2;

    private final StateGraph graph;
    private final int[] parents;
    private int[] orderedStates = new int[1 << 10];
    private int size;

    ViolationRegion(
            StateGraph graph, SuccessorBuffer successors, ViolationPattern violationPattern) {
        this.graph = graph;
        parents = new int[graph.size()];
        Arrays.fill(parents, UNSEEN);
        var startsByDepth = byDepth(violationPattern.from());
        int depth = 0;
        int cursor = 0;
        while (cursor < size || depth < startsByDepth.size()) {
            if (depth < startsByDepth.size()) {
                startsByDepth.get(depth).stream().forEach(state -> add(state, NO_PARENT));
            }
            for (int end = size; cursor < end; cursor++) {
                int state = orderedStates[cursor];
                int successorCount = successors.of(state);
                for (int s = 0; s < successorCount; s++) {
                    int target = successors.target(s);
                    if (target >= 0 && violationPattern.within().get(target)) {
                        add(target, state);
                    }
                }
            }
            depth++;
        }
    }

    private List<BitSet> byDepth(BitSet from) {
        var startsByDepth = new ArrayList<BitSet>();
        from.stream()
                .forEach(state -> {
                    while (startsByDepth.size() <= graph.depth(state)) {
                        startsByDepth.add(new BitSet());
                    }
                    startsByDepth.get(graph.depth(state)).set(state);
                });
        return startsByDepth;
    }

    private void add(int state, int from) {
        if (parents[state] == UNSEEN) {
            parents[state] = from;
            if (size == orderedStates.length) {
                orderedStates = Arrays.copyOf(orderedStates, 2 * size);
            }
            orderedStates[size++] = state;
        }
    }

    int[] states() {
        return Arrays.copyOf(orderedStates, size);
    }

    /// Returns a shortest path from an initial state to a state of the region.
    List<Integer> pathTo(int state) {
        var path = new ArrayList<Integer>();
        int cursor = state;
        for (; parents[cursor] >= 0; cursor = parents[cursor]) {
            path.addFirst(cursor);
        }
        for (; cursor >= 0; cursor = graph.parent(cursor)) {
            path.addFirst(cursor);
        }
        return path;
    }
}
