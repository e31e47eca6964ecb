package dev.ironwright.explorer.store;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Maps each state vector to a collision-free 64-bit key by tree compression (Laarman, van de
/// Pol and Weber, SPIN 2011).
///
/// The vector's ids are the leaves of a binary tree. Each inner node is the interned pair of
/// its children, and the root's two children form the key. States share most of their nodes.
///
/// A node with an empty right subtree reuses its left child's number, so unused slots cost
/// nothing and keys stay valid when more slots come into use. Slots map to leaves in
/// bit-reversed order, which keeps the tree balanced.
public final class StateTree {

    private final int depth;

    /// One table per tree level, so that a node's number cannot be confused with one inherited
    /// from its left child.
    private final PairNumbers[] pairs;

    /// @param width the maximum number of slots in a state
    public StateTree(int width) {
        depth = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, width - 1));
        var next = new AtomicInteger(-1);
        pairs =
                IntStream.range(0, depth)
                        .mapToObj(_ -> new PairNumbers(next))
                        .toArray(PairNumbers[]::new);
    }

    /// Returns the key of a state.
    public long word(int[] state) {
        var view = new View();
        view.begin(state, state.length);
        return view.word();
    }

    /// Returns a new view for use by one thread.
    public View view() {
        return new View();
    }

    private int parentNumber(int node, int left, int right) {
        int level = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(node);
        return right == 0 ? left : pairs[level].number(left, right);
    }

    /// The memory that it takes on the heap, in bytes.
    public long bytes() {
        return Stream.of(pairs).mapToLong(PairNumbers::bytes).sum();
    }

    /// The tree nodes of one state, with undoable updates for computing its successors' keys
    /// incrementally.
    public final class View {

        private final int leaves = 1 << depth;
        private final int[] nodes = new int[2 * leaves];
        private final int[] changedNodes = new int[2 * leaves];
        private final int[] previousNumbers = new int[2 * leaves];
        private int changeCount;

        private View() {}

        /// Loads a state.
        public void begin(int[] state, int slots) {
            changeCount = 0;
            Arrays.fill(nodes, leaves, nodes.length, 0);
            for (int slot = 0; slot < slots; slot++) {
                nodes[leaf(slot)] = state[slot];
            }
            for (int node = leaves - 1; node > 1; node--) {
                nodes[node] = parentNumber(node, nodes[2 * node], nodes[2 * node + 1]);
            }
        }

        private int leaf(int slot) {
            return leaves + (Integer.reverse(slot) >>> Integer.SIZE - depth);
        }

        /// Changes a slot until the next [#restore].
        public void set(int slot, int id) {
            write(leaf(slot), id);
        }

        private void write(int node, int number) {
            changedNodes[changeCount] = node;
            previousNumbers[changeCount++] = nodes[node];
            nodes[node] = number;
        }

        /// Returns the key of the loaded state, including changes.
        public long word() {
            int processedCount = 0;
            while (processedCount < changeCount) {
                int parent = changedNodes[processedCount++] >>> 1;
                if (parent > 1 && !isChanged(parent)) {
                    write(parent, parentNumber(parent, nodes[2 * parent], nodes[2 * parent + 1]));
                }
            }
            return PairNumbers.mix((long) nodes[2] << Integer.SIZE | nodes[3] & 0xFFFFFFFFL);
        }

        /// Returns true if a tree node is in the list of changed nodes. The list is filled
        /// bottom-up, so the backward scan stops once it has passed this node's children.
        private boolean isChanged(int node) {
            for (int i = changeCount - 1; i >= 0 && changedNodes[i] <= 2 * node + 1; i--) {
                if (changedNodes[i] == node) {
                    return true;
                }
            }
            return false;
        }

        /// Undoes all changes.
        public void restore() {
            while (changeCount > 0) {
                changeCount--;
                nodes[changedNodes[changeCount]] = previousNumbers[changeCount];
            }
        }
    }
}
