package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;
import static dev.ironwright.explorer.symbolic.NodeTable.END;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.edge;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Set operations on multi-valued decision diagrams. Not thread-safe.
///
/// A diagram is a set of tuples of equal length, and is identified by its root node: equal sets
/// have the same root. Each tuple is a path with one edge for each level.
final class Diagrams {
    private static final int WORK_PER_POLL = 1 << 16;
    private static final int BYTES_PER_RESULT = 48;

    private final NodeTable nodes = new NodeTable();
    private final Runnable poll;
    private final List<Cache> caches = new ArrayList<>();
    private final Cache[] results = {newCache(), newCache(), newCache()};
    private final Cache prefixes = newCache();
    private final Cache descendants = newCache();
    private final List<Builder> idleBuilders = new ArrayList<>();

    /// The edges of the nodes that the active operations are building.
    private long[] stack = new long[1 << 10];

    private int stackTop;
    private long cachedResults;
    private long work;
    private long nextPoll;

    private enum Operation {
        UNION,
        INTERSECTION,
        DIFFERENCE
    }

    /// @param poll runs regularly during operations, and may abort them with an exception
    Diagrams(Runnable poll) {
        this.poll = poll;
    }

    /// Results of an operation, by two ids. It is emptied when nodes are collected.
    final class Cache {
        private PairMap map = new PairMap();

        /// Returns a result, or [PairMap#ABSENT].
        int get(int a, int b) {
            return map.get(a, b);
        }

        /// Stores a result unless one is present, and returns the given result.
        int put(int a, int b, int result) {
            if (map.get(a, b) == PairMap.ABSENT) {
                map.put(a, b, result);
                cachedResults++;
            }
            return result;
        }

        boolean isEmpty() {
            return map.size() == 0;
        }

        /// Returns the current entries, which a later [#clear] does not affect.
        PairMap entries() {
            return map;
        }

        void clear() {
            cachedResults -= map.size();
            map = new PairMap();
        }
    }

    Cache newCache() {
        var cache = new Cache();
        caches.add(cache);
        return cache;
    }

    /// Builds a node from edges in any order, merging the children of equal labels.
    final class Builder {
        private int[] children = new int[16];
        private final IntList labels = new IntList();

        /// Adds the tuples that start with a label and continue in a child.
        void add(int label, int child) {
            if (child == EMPTY) {
                return;
            }
            if (label >= children.length) {
                children = Arrays.copyOf(children, Math.max(2 * children.length, label + 1));
            }
            int existingChild = children[label];
            if (existingChild == EMPTY) {
                labels.add(label);
                children[label] = child;
            } else if (existingChild != child) {
                children[label] = union(existingChild, child);
            }
        }

        /// Replaces the child of a label that was added before.
        void replace(int label, int child) {
            children[label] = child;
        }

        /// Returns the child of a label so far.
        int get(int label) {
            return label < children.length ? children[label] : EMPTY;
        }

        void forEachChild(IntConsumer action) {
            labels.forEach(label -> action.accept(children[label]));
        }

        /// Returns the node. This builder must not be used afterwards.
        int build() {
            labels.sort();
            int from = reserve(labels.size());
            for (int i = 0; i < labels.size(); i++) {
                int label = labels.get(i);
                stack[from + i] = edge(label, children[label]);
                children[label] = EMPTY;
            }
            stackTop = from;
            int node = nodes.node(stack, from, from + labels.size());
            labels.clear();
            idleBuilders.add(this);
            return node;
        }
    }

    Builder builder() {
        return idleBuilders.isEmpty() ? new Builder() : idleBuilders.removeLast();
    }

    private int reserve(int edges) {
        int from = stackTop;
        stackTop += edges;
        if (stackTop > stack.length) {
            stack = Arrays.copyOf(stack, Math.max(2 * stack.length, stackTop));
        }
        return from;
    }

    /// Returns the edges of a node, and counts their traversal as work.
    long[] edges(int node) {
        var edges = nodes.edges(node);
        spend(edges.length);
        return edges;
    }

    /// Returns the node with the first `size` edges of an array, which are sorted by label.
    int node(long[] edges, int size) {
        return nodes.node(edges, 0, size);
    }

    /// Counts work, in units of about one traversed edge.
    void spend(int units) {
        work += units;
        if (work >= nextPoll) {
            nextPoll = work + WORK_PER_POLL;
            poll.run();
        }
    }

    /// Returns the work so far, which unlike time is reproducible.
    long work() {
        return work;
    }

    int union(int a, int b) {
        if (a == b || b == EMPTY) {
            return a;
        }
        return a == EMPTY ? b : combine(Operation.UNION, Math.min(a, b), Math.max(a, b));
    }

    int intersection(int a, int b) {
        if (a == EMPTY || b == EMPTY) {
            return EMPTY;
        }
        return a == b ? a : combine(Operation.INTERSECTION, Math.min(a, b), Math.max(a, b));
    }

    int difference(int a, int b) {
        if (a == b || a == EMPTY) {
            return EMPTY;
        }
        return b == EMPTY ? a : combine(Operation.DIFFERENCE, a, b);
    }

    @SuppressWarnings("EnumOrdinal")
    private int combine(Operation operation, int a, int b) {
        var cache = results[operation.ordinal()];
        int cachedResult = cache.get(a, b);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : cache.put(a, b, merge(operation, edges(a), edges(b)));
    }

    private int merge(Operation operation, long[] left, long[] right) {
        int from = reserve(left.length + right.length);
        int to = from;
        int i = 0;
        int j = 0;
        while (i < left.length || j < right.length) {
            int leftLabel = i < left.length ? label(left[i]) : Integer.MAX_VALUE;
            int rightLabel = j < right.length ? label(right[j]) : Integer.MAX_VALUE;
            int a = leftLabel <= rightLabel ? child(left[i++]) : EMPTY;
            int b = rightLabel <= leftLabel ? child(right[j++]) : EMPTY;
            int child =
                    switch (operation) {
                        case UNION -> union(a, b);
                        case INTERSECTION -> intersection(a, b);
                        case DIFFERENCE -> difference(a, b);
                    };
            if (child != EMPTY) {
                stack[to++] = edge(Math.min(leftLabel, rightLabel), child);
            }
        }
        stackTop = from;
        return nodes.node(stack, from, to);
    }

    /// Returns the set of the first `levels` elements of the tuples of a node.
    int above(int node, int levels) {
        if (levels == 0 || node <= END) {
            return Math.min(node, END);
        }
        int cachedResult = prefixes.get(levels, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var edges = edges(node);
        int from = reserve(edges.length);
        for (int i = 0; i < edges.length; i++) {
            int child = above(child(edges[i]), levels - 1);
            stack[from + i] = edge(label(edges[i]), child);
        }
        stackTop = from;
        return prefixes.put(levels, node, nodes.node(stack, from, from + edges.length));
    }

    /// Returns the set of the tuples of a node without their first `levels` elements.
    int below(int node, int levels) {
        if (levels == 0) {
            return node;
        }
        int cachedResult = descendants.get(levels, node);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : descendants.put(levels, node, unionOf(descendants(node, levels)));
    }

    private int[] descendants(int node, int levels) {
        int[] current = {node};
        for (int level = 0; level < levels; level++) {
            var next = new BitSet();
            for (int currentNode : current) {
                for (long edge : edges(currentNode)) {
                    next.set(child(edge));
                }
            }
            current = next.stream().toArray();
        }
        return current;
    }

    /// Returns the union of several diagrams. Merging them in one pass avoids an intermediate
    /// diagram for each.
    private int unionOf(int[] operands) {
        if (operands.length == 1) {
            return operands[0];
        }
        var result = builder();
        for (int node : operands) {
            for (long edge : edges(node)) {
                result.add(label(edge), child(edge));
            }
        }
        return result.build();
    }

    /// Returns the child of the edge with this label, or [NodeTable#EMPTY].
    int follow(int node, int label) {
        var edges = nodes.edges(node);
        int index = ~Arrays.binarySearch(edges, edge(label, EMPTY));
        return index < edges.length && label(edges[index]) == label ? child(edges[index]) : EMPTY;
    }

    boolean contains(int set, int[] tuple) {
        int node = set;
        for (int label : tuple) {
            node = follow(node, label);
        }
        return node == END;
    }

    int singleton(int[] tuple) {
        return setOf(List.of(tuple));
    }

    /// Returns the set of the given tuples, which must be in lexicographic order.
    int setOf(List<int[]> tuples) {
        return setOf(tuples, 0);
    }

    private int setOf(List<int[]> tuples, int level) {
        if (tuples.isEmpty() || level == tuples.getFirst().length) {
            return tuples.isEmpty() ? EMPTY : END;
        }
        var result = builder();
        for (int i = 0, first = 0; i < tuples.size(); i++) {
            int label = tuples.get(i)[level];
            if (i + 1 == tuples.size() || tuples.get(i + 1)[level] != label) {
                result.add(label, setOf(tuples.subList(first, i + 1), level + 1));
                first = i + 1;
            }
        }
        return result.build();
    }

    /// Visits the tuples of a set in lexicographic order. Each is a new array.
    void forEach(int set, Consumer<int[]> visitor) {
        forEach(set, new IntList(), visitor);
    }

    private void forEach(int node, IntList prefix, Consumer<int[]> visitor) {
        if (node == END) {
            visitor.accept(prefix.toArray());
        }
        for (long edge : edges(node)) {
            prefix.add(label(edge));
            forEach(child(edge), prefix, visitor);
            var _ = prefix.removeLast();
        }
    }

    /// Returns the number of tuples in a set.
    BigInteger count(int set) {
        return count(set, new HashMap<>(Map.of(END, BigInteger.ONE)));
    }

    private BigInteger count(int node, Map<Integer, BigInteger> counts) {
        var sum = counts.get(node);
        if (sum == null) {
            sum = BigInteger.ZERO;
            var children = Arrays.stream(nodes.edges(node)).mapToInt(NodeTable::child).toArray();
            Arrays.sort(children);
            for (int i = 0, first = 0; i < children.length; i++) {
                if (i + 1 == children.length || children[i + 1] != children[i]) {
                    var multiplicity = BigInteger.valueOf(i + 1L - first);
                    sum = sum.add(count(children[i], counts).multiply(multiplicity));
                    first = i + 1;
                }
            }
            counts.put(node, sum);
        }
        return sum;
    }

    /// Returns the number of nodes in the diagram of a set.
    int nodesOf(int set) {
        var markedNodes = new BitSet();
        nodes.mark(set, markedNodes);
        return markedNodes.cardinality();
    }

    /// Returns the approximate memory of all nodes and cached results.
    long bytes() {
        return nodes.bytes() + BYTES_PER_RESULT * cachedResults;
    }

    /// Frees the nodes that are not part of the given sets, and empties all caches. No other
    /// node may be in use.
    ///
    /// @return the remaining nodes
    BitSet collect(Consumer<IntConsumer> roots) {
        var markedNodes = new BitSet();
        roots.accept(root -> nodes.mark(root, markedNodes));
        nodes.retain(markedNodes);
        caches.forEach(Cache::clear);
        return markedNodes;
    }
}
