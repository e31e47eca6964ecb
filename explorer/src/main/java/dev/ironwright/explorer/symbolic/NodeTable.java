package dev.ironwright.explorer.symbolic;

import java.util.Arrays;
import java.util.BitSet;

/// Stores each distinct diagram node once, and frees the nodes that are no longer used.
///
/// A node is an array of edges, sorted by label. An edge holds its label in the upper half of a
/// `long`, and its child in the lower half.
final class NodeTable {
    /// The empty set.
    static final int EMPTY = 0;

    /// The set that contains only the empty tuple, at which every path ends.
    static final int END = 1;

    private static final long[] NO_EDGES = {};
    private static final int BYTES_PER_NODE = 40;

    private long[][] edges = {NO_EDGES, NO_EDGES};
    private int[] hashes = new int[2];
    private int[] table = new int[16];
    private final IntList freeNodeIds = new IntList();
    private int allocatedCount = 2;
    private long edgeCount;

    static long edge(int label, int child) {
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
        return edges[node];
    }

    /// Returns the node with the edges in a range of an array.
    int node(long[] buffer, int from, int to) {
        if (from == to) {
            return EMPTY;
        }
        int hash = hash(buffer, from, to);
        int mask = table.length - 1;
        int slot = hash & mask;
        for (int node = table[slot]; node != EMPTY; node = table[slot]) {
            if (hashes[node] == hash
                    && Arrays.equals(edges[node], 0, edges[node].length, buffer, from, to)) {
                return node;
            }
            slot = slot + 1 & mask;
        }
        int node = allocate(Arrays.copyOfRange(buffer, from, to), hash);
        table[slot] = node;
        if (2 * size() > table.length) {
            rehash(2 * table.length);
        }
        return node;
    }

    private static int hash(long[] buffer, int from, int to) {
        long hash = 0;
        for (int i = from; i < to; i++) {
            long mixedHash = buffer[i] * 0x9E3779B97F4A7C15L;
            hash += (mixedHash ^ mixedHash >>> 29) * 0xBF58476D1CE4E5B9L;
        }
        return (int) (hash >>> Integer.SIZE);
    }

    private int allocate(long[] content, int hash) {
        if (freeNodeIds.size() == 0 && allocatedCount == edges.length) {
            edges = Arrays.copyOf(edges, 2 * allocatedCount);
            hashes = Arrays.copyOf(hashes, 2 * allocatedCount);
        }
        int node = freeNodeIds.size() > 0 ? freeNodeIds.removeLast() : allocatedCount++;
        edges[node] = content;
        hashes[node] = hash;
        edgeCount += content.length;
        return node;
    }

    private void rehash(int capacity) {
        table = new int[capacity];
        for (int node = END + 1; node < allocatedCount; node++) {
            if (edges[node].length > 0) {
                int slot = hashes[node] & capacity - 1;
                while (table[slot] != EMPTY) {
                    slot = slot + 1 & capacity - 1;
                }
                table[slot] = node;
            }
        }
    }

    /// Adds a node and its descendants to a set.
    void mark(int node, BitSet markedNodes) {
        if (!markedNodes.get(node)) {
            markedNodes.set(node);
            for (long edge : edges[node]) {
                mark(child(edge), markedNodes);
            }
        }
    }

    /// Frees all other nodes. Their ids are reused.
    void retain(BitSet markedNodes) {
        for (int node = END + 1; node < allocatedCount; node++) {
            if (!markedNodes.get(node) && edges[node].length > 0) {
                edgeCount -= edges[node].length;
                edges[node] = NO_EDGES;
                freeNodeIds.add(node);
            }
        }
        rehash(table.length);
    }

    /// Returns the number of stored nodes.
    int size() {
        return allocatedCount - freeNodeIds.size();
    }

    /// Returns the approximate memory of the stored nodes.
    long bytes() {
        return Long.BYTES * edgeCount + (long) BYTES_PER_NODE * size();
    }
}
