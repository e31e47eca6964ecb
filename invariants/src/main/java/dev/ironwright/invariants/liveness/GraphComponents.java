package dev.ironwright.invariants.liveness;

import java.util.Arrays;

/// Computes strongly connected components with an iterative version of Tarjan's algorithm. The
/// caller partitions the states, and edges between partitions are ignored. Not thread-safe.
final class GraphComponents {

    /// Receives each strongly connected component.
    @FunctionalInterface
    interface Visitor {

        /// Receives one component.
        ///
        /// @param members an array that holds the component's states from `from` (inclusive)
        ///   to `to` (exclusive)
        void visit(int[] members, int from, int to);
    }

    private final SuccessorBuffer successors;
    private final int[] groups;
    private final int[] visitOrder;
    private final int[] lowLink;
    private final IntStack path = new IntStack();
    private final IntStack frames = new IntStack();
    private final IntStack pendingSuccessors = new IntStack();
    private int visitCount;

    /// @param groups the partition of each state; 0 for states to ignore
    GraphComponents(SuccessorBuffer successors, int[] groups) {
        this.successors = successors;
        this.groups = groups;
        visitOrder = new int[groups.length];
        lowLink = new int[groups.length];
    }

    /// Visits the components of a group of states.
    ///
    /// @param states the states of one partition, none of which has been visited since
    ///   [#markUnvisited]
    void visit(int[] states, Visitor visitor) {
        int group = states.length == 0 ? 0 : groups[states[0]];
        for (int state : states) {
            if (visitOrder[state] == 0 && groups[state] == group) {
                visitFrom(state, visitor);
            }
        }
    }

    /// Marks a state as unvisited, so that it can be visited in another partition.
    void markUnvisited(int state) {
        visitOrder[state] = 0;
    }

    private void visitFrom(int root, Visitor visitor) {
        enter(root);
        while (frames.size() > 0) {
            int state = path.get(frames.peek(1));
            if (pendingSuccessors.size() > frames.peek(0)) {
                followEdge(state, pendingSuccessors.pop());
            } else {
                leave(state, visitor);
            }
        }
    }

    /// Starts the depth-first visit of a state: numbers it, and pushes it and its successors
    /// onto the explicit stacks that replace recursion.
    private void enter(int state) {
        visitOrder[state] = ++visitCount;
        lowLink[state] = visitCount;
        frames.push(path.size());
        frames.push(pendingSuccessors.size());
        path.push(state);
        int successorCount = successors.of(state);
        for (int i = 0; i < successorCount; i++) {
            int target = successors.target(i);
            if (target >= 0 && target != state && groups[target] == groups[state]) {
                pendingSuccessors.push(target);
            }
        }
    }

    private void followEdge(int state, int target) {
        if (visitOrder[target] == 0) {
            enter(target);
        } else if (visitOrder[target] > 0) {
            lowLink[state] = Math.min(lowLink[state], visitOrder[target]);
        }
    }

    private void leave(int state, Visitor visitor) {
        frames.pop();
        int from = frames.pop();
        if (lowLink[state] == visitOrder[state]) {
            for (int i = from; i < path.size(); i++) {
                visitOrder[path.get(i)] = -1;
            }
            visitor.visit(path.all(), from, path.size());
            path.truncate(from);
        }
        if (frames.size() > 0) {
            int parent = path.get(frames.peek(1));
            lowLink[parent] = Math.min(lowLink[parent], lowLink[state]);
        }
    }

    /// A growable stack of `int` values.
    static final class IntStack {

        private int[] elements = new int[64];
        private int size;

        void push(int value) {
            if (size == elements.length) {
                elements = Arrays.copyOf(elements, 2 * size);
            }
            elements[size++] = value;
        }

        int pop() {
            return elements[--size];
        }

        /// Returns the value at the given distance from the top.
        int peek(int distance) {
            return elements[size - 1 - distance];
        }

        int get(int index) {
            return elements[index];
        }

        void truncate(int to) {
            size = to;
        }

        int size() {
            return size;
        }

        int[] all() {
            return elements;
        }
    }
}
