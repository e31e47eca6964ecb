package dev.ironwright.invariants.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// The states that a liveness counterexample can visit after the claim is triggered: those
/// reachable from [ViolationPattern#triggerStates] without leaving
/// [ViolationPattern#allowedStates]. They are ordered by the length of the shortest such path
/// from an initial state.
final class ViolationRegion {

    private static final int NO_PARENT = -1;
    private static final int UNVISITED = -2;

    private final StateGraph stateGraph;
    private final int[] parentIndices;
    private int[] orderedStates = new int[1 << 10];
    private int stateCount;

    ViolationRegion(
            StateGraph stateGraph,
            SuccessorBuffer successorBuffer,
            ViolationPattern violationPattern) {
        this.stateGraph = stateGraph;
        parentIndices = new int[stateGraph.size()];
        Arrays.fill(parentIndices, UNVISITED);
        var triggerStatesByDepth = groupByDepth(violationPattern.triggerStates());
        int depth = 0;
        int queuePosition = 0;
        while (queuePosition < stateCount || depth < triggerStatesByDepth.size()) {
            if (depth < triggerStatesByDepth.size()) {
                triggerStatesByDepth.get(depth).stream()
                        .forEach(stateIndex -> addIfUnvisited(stateIndex, NO_PARENT));
            }
            for (int depthEndPosition = stateCount;
                    queuePosition < depthEndPosition;
                    queuePosition++) {
                int stateIndex = orderedStates[queuePosition];
                int successorCount = successorBuffer.loadSuccessors(stateIndex);
                for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
                    int targetIndex = successorBuffer.targetIndex(successorIndex);
                    if (targetIndex >= 0 && violationPattern.allowedStates().get(targetIndex)) {
                        addIfUnvisited(targetIndex, stateIndex);
                    }
                }
            }
            depth++;
        }
    }

    private List<BitSet> groupByDepth(BitSet triggerStates) {
        var triggerStatesByDepth = new ArrayList<BitSet>();
        triggerStates.stream()
                .forEach(stateIndex -> {
                    while (triggerStatesByDepth.size() <= stateGraph.depth(stateIndex)) {
                        triggerStatesByDepth.add(new BitSet());
                    }
                    triggerStatesByDepth.get(stateGraph.depth(stateIndex)).set(stateIndex);
                });
        return triggerStatesByDepth;
    }

    private void addIfUnvisited(int stateIndex, int parentIndex) {
        if (parentIndices[stateIndex] == UNVISITED) {
            parentIndices[stateIndex] = parentIndex;
            if (stateCount == orderedStates.length) {
                orderedStates = Arrays.copyOf(orderedStates, 2 * stateCount);
            }
            orderedStates[stateCount++] = stateIndex;
        }
    }

    int[] orderedStates() {
        return Arrays.copyOf(orderedStates, stateCount);
    }

    /// Returns a shortest path from an initial state to a state of the region.
    List<Integer> pathTo(int stateIndex) {
        var path = new ArrayList<Integer>();
        int currentIndex = stateIndex;
        for (; parentIndices[currentIndex] >= 0; currentIndex = parentIndices[currentIndex]) {
            path.addFirst(currentIndex);
        }
        for (; currentIndex >= 0; currentIndex = stateGraph.parentIndex(currentIndex)) {
            path.addFirst(currentIndex);
        }
        return path;
    }
}
