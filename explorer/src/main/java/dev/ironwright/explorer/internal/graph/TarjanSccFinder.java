package dev.ironwright.explorer.internal.graph;

import java.util.function.IntConsumer;

/// Computes strongly connected components with an iterative version of Tarjan's algorithm. The
/// caller partitions the states, and edges between partitions are ignored. Not thread-safe.
public final class TarjanSccFinder {

    /// The edges of a graph whose states are numbered from 0.
    @FunctionalInterface
    public interface Graph {
        /// Passes each successor of a state to the consumer, which ignores negative indices.
        void forEachSuccessor(int stateIndex, IntConsumer consumer);
    }

    /// Receives each strongly connected component.
    @FunctionalInterface
    public interface ComponentVisitor {

        /// Receives one component.
        ///
        /// @param memberStates an array that holds the component's states from `fromIndex`
        ///     (inclusive) to `toIndex` (exclusive)
        void visitComponent(int[] memberStates, int fromIndex, int toIndex);
    }

    private final Graph graph;
    private final int[] partitionByState;
    private final int[] visitOrder;
    private final int[] lowLink;
    private final IntStack tarjanStack = new IntStack();
    private final IntStack dfsFrames = new IntStack();
    private final IntStack pendingSuccessors = new IntStack();
    private int visitCount;

    /// @param partitionByState the partition of each state; 0 for states to ignore
    public TarjanSccFinder(Graph graph, int[] partitionByState) {
        this.graph = graph;
        this.partitionByState = partitionByState;
        visitOrder = new int[partitionByState.length];
        lowLink = new int[partitionByState.length];
    }

    /// Visits the components of a group of states, each after all those that it can reach.
    ///
    /// @param stateIndices the states of one partition, none of which has been visited since
    ///   [#markUnvisited]
    public void visitComponents(int[] stateIndices, ComponentVisitor visitor) {
        int partitionId = stateIndices.length == 0 ? 0 : partitionByState[stateIndices[0]];
        for (int stateIndex : stateIndices) {
            if (visitOrder[stateIndex] == 0 && partitionByState[stateIndex] == partitionId) {
                visitFrom(stateIndex, visitor);
            }
        }
    }

    /// Marks a state as unvisited, so that it can be visited in another partition.
    public void markUnvisited(int stateIndex) {
        visitOrder[stateIndex] = 0;
    }

    private void visitFrom(int rootIndex, ComponentVisitor visitor) {
        enterState(rootIndex);
        while (dfsFrames.size() > 0) {
            int stateIndex = tarjanStack.get(dfsFrames.peek(1));
            if (pendingSuccessors.size() > dfsFrames.peek(0)) {
                followEdge(stateIndex, pendingSuccessors.pop());
            } else {
                leaveState(stateIndex, visitor);
            }
        }
    }

    /// Starts the depth-first visit of a state: numbers it, and pushes it and its successors
    /// onto the explicit stacks that replace recursion.
    private void enterState(int stateIndex) {
        visitOrder[stateIndex] = ++visitCount;
        lowLink[stateIndex] = visitCount;
        dfsFrames.push(tarjanStack.size());
        dfsFrames.push(pendingSuccessors.size());
        tarjanStack.push(stateIndex);
        graph.forEachSuccessor(
                stateIndex,
                targetIndex -> {
                    if (targetIndex >= 0
                            && targetIndex != stateIndex
                            && partitionByState[targetIndex] == partitionByState[stateIndex]) {
                        pendingSuccessors.push(targetIndex);
                    }
                });
    }

    private void followEdge(int stateIndex, int targetIndex) {
        if (visitOrder[targetIndex] == 0) {
            enterState(targetIndex);
        } else if (visitOrder[targetIndex] > 0) {
            lowLink[stateIndex] = Math.min(lowLink[stateIndex], visitOrder[targetIndex]);
        }
    }

    private void leaveState(int stateIndex, ComponentVisitor visitor) {
        dfsFrames.pop();
        int fromIndex = dfsFrames.pop();
        if (lowLink[stateIndex] == visitOrder[stateIndex]) {
            for (int i = fromIndex; i < tarjanStack.size(); i++) {
                visitOrder[tarjanStack.get(i)] = -1;
            }
            visitor.visitComponent(tarjanStack.backingArray(), fromIndex, tarjanStack.size());
            tarjanStack.truncate(fromIndex);
        }
        if (dfsFrames.size() > 0) {
            int parentIndex = tarjanStack.get(dfsFrames.peek(1));
            lowLink[parentIndex] = Math.min(lowLink[parentIndex], lowLink[stateIndex]);
        }
    }
}
