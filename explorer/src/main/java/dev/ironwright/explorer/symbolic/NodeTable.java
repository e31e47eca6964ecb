package dev.ironwright.explorer.symbolic;

import java.util.Arrays;
import java.util.BitSet;

/// Stores each distinct diagram node once, and frees the nodes that are no longer used.
///
/// A node is an array of edges, sorted by label. An edge holds its label in the upper half of a
/// `long`, and its child in the lower half.
final class NodeTable {
    /// The empty set.
    static final int EMPTY_SET = 0;

    /// The set that contains only the empty tuple, at which every path ends.
    static final int TERMINAL_NODE = 1;

    private static final long[] NO_EDGES = {};
    private static final int BYTES_PER_NODE = 40;

    private long[][] edgesByNode = {NO_EDGES, NO_EDGES};
    private int[] nodeHashes = new int[2];
    private int[] uniqueTable = new int[16];
    private final IntList freeNodeIds = new IntList();
    private int allocatedCount = 2;
    private long edgeCount;

    static long packEdge(int label, int child) {
        return (long) label << Integer.SIZE | child;
    }

    static int label(long edge) {
        return (int) (edge >>> Integer.SIZE);
    }

    static int child(long edge) {
        return (int) edge;
    }

    /// Returns the edges of a node, which must not be modified.
    long[] edges(int node) {
        return edgesByNode[node];
    }

    /// Returns the node with the edges in a range of an array.
    int internNode(long[] edgeBuffer, int fromIndex, int toIndex) {
        if (fromIndex == toIndex) {
            return EMPTY_SET;
        }
        int hash = hashEdges(edgeBuffer, fromIndex, toIndex);
        int slotMask = uniqueTable.length - 1;
        int slot = hash & slotMask;
        for (int node = uniqueTable[slot]; node != EMPTY_SET; node = uniqueTable[slot]) {
            if (nodeHashes[node] == hash
                    && Arrays.equals(
                            edgesByNode[node],
                            0,
                            edgesByNode[node].length,
                            edgeBuffer,
                            fromIndex,
                            toIndex)) {
                return node;
            }
            slot = slot + 1 & slotMask;
        }
        int node = allocateNode(Arrays.copyOfRange(edgeBuffer, fromIndex, toIndex), hash);
        uniqueTable[slot] = node;
        if (2 * size() > uniqueTable.length) {
            rehash(2 * uniqueTable.length);
        }
        return node;
    }

    private static int hashEdges(long[] edgeBuffer, int fromIndex, int toIndex) {
        long hash = 0;
        for (int i = fromIndex; i < toIndex; i++) {
            long mixedHash = edgeBuffer[i] * 0x9E3779B97F4A7C15L;
            hash += (mixedHash ^ mixedHash >>> 29) * 0xBF58476D1CE4E5B9L;
        }
        return (int) (hash >>> Integer.SIZE);
    }

    private int allocateNode(long[] nodeEdges, int hash) {
        if (freeNodeIds.size() == 0 && allocatedCount == edgesByNode.length) {
            edgesByNode = Arrays.copyOf(edgesByNode, 2 * allocatedCount);
            nodeHashes = Arrays.copyOf(nodeHashes, 2 * allocatedCount);
        }
        int node = freeNodeIds.size() > 0 ? freeNodeIds.removeLast() : allocatedCount++;
        edgesByNode[node] = nodeEdges;
        nodeHashes[node] = hash;
        edgeCount += nodeEdges.length;
        return node;
    }

    private void rehash(int capacity) {
        uniqueTable = new int[capacity];
        for (int node = TERMINAL_NODE + 1; node < allocatedCount; node++) {
            if (edgesByNode[node].length > 0) {
                int slot = nodeHashes[node] & capacity - 1;
                while (uniqueTable[slot] != EMPTY_SET) {
                    slot = slot + 1 & capacity - 1;
                }
                uniqueTable[slot] = node;
            }
        }
    }

    /// Adds a node and its descendants to a set.
    void markReachable(int node, BitSet markedNodes) {
        if (!markedNodes.get(node)) {
            markedNodes.set(node);
            for (long edge : edgesByNode[node]) {
                markReachable(child(edge), markedNodes);
            }
        }
    }

    /// Frees all other nodes. Their ids are reused.
    void retainMarked(BitSet markedNodes) {
        for (int node = TERMINAL_NODE + 1; node < allocatedCount; node++) {
            if (!markedNodes.get(node) && edgesByNode[node].length > 0) {
                edgeCount -= edgesByNode[node].length;
                edgesByNode[node] = NO_EDGES;
                freeNodeIds.add(node);
            }
        }
        rehash(uniqueTable.length);
    }

    /// Returns the number of stored nodes.
    int size() {
        return allocatedCount - freeNodeIds.size();
    }

    /// Returns the approximate memory of the stored nodes.
    long memoryBytes() {
        return Long.BYTES * edgeCount + (long) BYTES_PER_NODE * size();
    }
}
