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
    private final PairInterner[] internersByLevel;

    /// @param maxSlotCount the maximum number of slots in a state
    public StateTree(int maxSlotCount) {
        depth = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, maxSlotCount - 1));
        var nextId = new AtomicInteger(-1);
        internersByLevel =
                IntStream.range(0, depth)
                        .mapToObj(_ -> new PairInterner(nextId))
                        .toArray(PairInterner[]::new);
    }

    /// Returns the key of a state.
    public long stateKey(int[] state) {
        var cursor = new Cursor();
        cursor.loadState(state, state.length);
        return cursor.stateKey();
    }

    /// Returns a new view for use by one thread.
    public Cursor newCursor() {
        return new Cursor();
    }

    private int internChildren(int nodeIndex, int leftId, int rightId) {
        int treeLevel = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(nodeIndex);
        return rightId == 0 ? leftId : internersByLevel[treeLevel].intern(leftId, rightId);
    }

    /// The memory that it takes on the heap, in bytes.
    public long memoryBytes() {
        return Stream.of(internersByLevel).mapToLong(PairInterner::memoryBytes).sum();
    }

    /// The tree nodes of one state, with undoable updates for computing its successors' keys
    /// incrementally.
    public final class Cursor {

        private final int leafCount = 1 << depth;
        private final int[] nodeIds = new int[2 * leafCount];
        private final int[] changedNodes = new int[2 * leafCount];
        private final int[] previousIds = new int[2 * leafCount];
        private int changeCount;

        private Cursor() {}

        /// Loads a state.
        public void loadState(int[] state, int slotCount) {
            changeCount = 0;
            Arrays.fill(nodeIds, leafCount, nodeIds.length, 0);
            for (int slot = 0; slot < slotCount; slot++) {
                nodeIds[leafIndex(slot)] = state[slot];
            }
            for (int nodeIndex = leafCount - 1; nodeIndex > 1; nodeIndex--) {
                nodeIds[nodeIndex] =
                        internChildren(
                                nodeIndex, nodeIds[2 * nodeIndex], nodeIds[2 * nodeIndex + 1]);
            }
        }

        private int leafIndex(int slot) {
            return leafCount + (Integer.reverse(slot) >>> Integer.SIZE - depth);
        }

        /// Changes a slot until the next [#undoChanges].
        public void setSlot(int slot, int valueId) {
            writeNode(leafIndex(slot), valueId);
        }

        private void writeNode(int nodeIndex, int nodeId) {
            changedNodes[changeCount] = nodeIndex;
            previousIds[changeCount++] = nodeIds[nodeIndex];
            nodeIds[nodeIndex] = nodeId;
        }

        /// Returns the key of the loaded state, including changes.
        public long stateKey() {
            int processedCount = 0;
            while (processedCount < changeCount) {
                int parentIndex = changedNodes[processedCount++] >>> 1;
                if (parentIndex > 1 && !isChanged(parentIndex)) {
                    writeNode(
                            parentIndex,
                            internChildren(
                                    parentIndex,
                                    nodeIds[2 * parentIndex],
                                    nodeIds[2 * parentIndex + 1]));
                }
            }
            return PairInterner.mixBits(
                    (long) nodeIds[2] << Integer.SIZE | nodeIds[3] & 0xFFFFFFFFL);
        }

        /// Returns true if a tree node is in the list of changed nodes. The list is in
        /// bottom-up order, so it is scanned from the end, and only as far as the level of the
        /// node's children.
        private boolean isChanged(int nodeIndex) {
            for (int i = changeCount - 1; i >= 0 && changedNodes[i] <= 2 * nodeIndex + 1; i--) {
                if (changedNodes[i] == nodeIndex) {
                    return true;
                }
            }
            return false;
        }

        /// Undoes all changes.
        public void undoChanges() {
            while (changeCount > 0) {
                changeCount--;
                nodeIds[changedNodes[changeCount]] = previousIds[changeCount];
            }
        }
    }
}
