package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;
import static dev.ironwright.explorer.symbolic.NodeTable.TERMINAL_NODE;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;
import static dev.ironwright.explorer.symbolic.NodeTable.packEdge;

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
final class DecisionDiagrams {

    private static final int CACHE_ENTRY_BYTES = 48;

    private final NodeTable nodeTable = new NodeTable();
    private final Runnable pollForAbort;
    private final List<OperationCache> caches = new ArrayList<>();
    private final OperationCache[] operationCaches = {newCache(), newCache(), newCache()};
    private final OperationCache prefixCache = newCache();
    private final OperationCache suffixCache = newCache();
    private final List<NodeBuilder> idleBuilders = new ArrayList<>();

    /// The edges of the nodes that the active operations are building.
    private long[] edgeStack = new long[1 << 10];

    private int stackTop;
    private long cachedResultCount;
    private long workUnits;
    private long workAtNextPoll;

    private enum SetOperation {
        UNION,
        INTERSECTION,
        DIFFERENCE
    }

    /// @param pollForAbort runs regularly during operations, and may abort them with an exception
    DecisionDiagrams(Runnable pollForAbort) {
        this.pollForAbort = pollForAbort;
    }

    /// Results of an operation, by two ids. It is emptied when nodes are collected.
    final class OperationCache {
        private PairMap resultsByOperands = new PairMap();

        /// Returns a result, or [PairMap#ABSENT].
        int get(int leftOperand, int rightOperand) {
            return resultsByOperands.get(leftOperand, rightOperand);
        }

        /// Stores a result unless one is present, and returns the given result.
        int put(int leftOperand, int rightOperand, int result) {
            if (resultsByOperands.get(leftOperand, rightOperand) == PairMap.ABSENT) {
                resultsByOperands.put(leftOperand, rightOperand, result);
                cachedResultCount++;
            }
            return result;
        }

        boolean isEmpty() {
            return resultsByOperands.size() == 0;
        }

        /// Returns the current entries, which a later [#clear] does not affect.
        PairMap entries() {
            return resultsByOperands;
        }

        void clear() {
            cachedResultCount -= resultsByOperands.size();
            resultsByOperands = new PairMap();
        }
    }

    OperationCache newCache() {
        var cache = new OperationCache();
        caches.add(cache);
        return cache;
    }

    /// Builds a node from edges in any order, merging the children of equal labels.
    final class NodeBuilder {
        private int[] childByLabel = new int[16];
        private final IntList labels = new IntList();

        /// Adds the tuples that start with a label and continue in a child.
        void addEdge(int label, int child) {
            if (child == EMPTY_SET) {
                return;
            }
            if (label >= childByLabel.length) {
                childByLabel =
                        Arrays.copyOf(childByLabel, Math.max(2 * childByLabel.length, label + 1));
            }
            int existingChild = childByLabel[label];
            if (existingChild == EMPTY_SET) {
                labels.add(label);
                childByLabel[label] = child;
            } else if (existingChild != child) {
                childByLabel[label] = union(existingChild, child);
            }
        }

        /// Replaces the child of a label that was added before.
        void replaceChild(int label, int child) {
            childByLabel[label] = child;
        }

        /// Returns the child of a label so far.
        int childOf(int label) {
            return label < childByLabel.length ? childByLabel[label] : EMPTY_SET;
        }

        void forEachChild(IntConsumer action) {
            labels.forEach(label -> action.accept(childByLabel[label]));
        }

        /// Returns the node. This builder must not be used afterwards.
        int build() {
            labels.sort();
            int stackStart = reserveStack(labels.size());
            for (int i = 0; i < labels.size(); i++) {
                int label = labels.get(i);
                edgeStack[stackStart + i] = packEdge(label, childByLabel[label]);
                childByLabel[label] = EMPTY_SET;
            }
            stackTop = stackStart;
            int node = nodeTable.internNode(edgeStack, stackStart, stackStart + labels.size());
            labels.clear();
            idleBuilders.add(this);
            return node;
        }
    }

    NodeBuilder builder() {
        return idleBuilders.isEmpty() ? new NodeBuilder() : idleBuilders.removeLast();
    }

    private int reserveStack(int edgeCount) {
        int stackStart = stackTop;
        stackTop += edgeCount;
        if (stackTop > edgeStack.length) {
            edgeStack = Arrays.copyOf(edgeStack, Math.max(2 * edgeStack.length, stackTop));
        }
        return stackStart;
    }

    /// Returns the edges of a node, and counts their traversal as work.
    long[] edges(int node) {
        var edges = nodeTable.edges(node);
        countWork(edges.length);
        return edges;
    }

    /// Returns the node with the first `edgeCount` edges of an array, which are sorted by label.
    int internNode(long[] edges, int edgeCount) {
        return nodeTable.internNode(edges, 0, edgeCount);
    }

    /// Counts work, in units of about one traversed edge.
    void countWork(int addedUnits) {
        workUnits += addedUnits;
        if (workUnits >= workAtNextPoll) {
            workAtNextPoll = workUnits + SymbolicEngine.WORK_PER_POLL;
            pollForAbort.run();
        }
    }

    /// Returns the work so far, which unlike time is reproducible.
    long workUnits() {
        return workUnits;
    }

    int union(int leftOperand, int rightOperand) {
        if (leftOperand == rightOperand || rightOperand == EMPTY_SET) {
            return leftOperand;
        }
        return leftOperand == EMPTY_SET
                ? rightOperand
                : applyOperation(
                        SetOperation.UNION,
                        Math.min(leftOperand, rightOperand),
                        Math.max(leftOperand, rightOperand));
    }

    int intersection(int leftOperand, int rightOperand) {
        if (leftOperand == EMPTY_SET || rightOperand == EMPTY_SET) {
            return EMPTY_SET;
        }
        return leftOperand == rightOperand
                ? leftOperand
                : applyOperation(
                        SetOperation.INTERSECTION,
                        Math.min(leftOperand, rightOperand),
                        Math.max(leftOperand, rightOperand));
    }

    int difference(int leftOperand, int rightOperand) {
        if (leftOperand == rightOperand || leftOperand == EMPTY_SET) {
            return EMPTY_SET;
        }
        return rightOperand == EMPTY_SET
                ? leftOperand
                : applyOperation(SetOperation.DIFFERENCE, leftOperand, rightOperand);
    }

    @SuppressWarnings("EnumOrdinal")
    private int applyOperation(SetOperation operation, int leftOperand, int rightOperand) {
        var cache = operationCaches[operation.ordinal()];
        int cachedResult = cache.get(leftOperand, rightOperand);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : cache.put(
                        leftOperand,
                        rightOperand,
                        mergeEdges(operation, edges(leftOperand), edges(rightOperand)));
    }

    private int mergeEdges(SetOperation operation, long[] leftEdges, long[] rightEdges) {
        int stackStart = reserveStack(leftEdges.length + rightEdges.length);
        int stackEnd = stackStart;
        int i = 0;
        int j = 0;
        while (i < leftEdges.length || j < rightEdges.length) {
            int leftLabel = i < leftEdges.length ? label(leftEdges[i]) : Integer.MAX_VALUE;
            int rightLabel = j < rightEdges.length ? label(rightEdges[j]) : Integer.MAX_VALUE;
            int leftChild = leftLabel <= rightLabel ? child(leftEdges[i++]) : EMPTY_SET;
            int rightChild = rightLabel <= leftLabel ? child(rightEdges[j++]) : EMPTY_SET;
            int child =
                    switch (operation) {
                        case UNION -> union(leftChild, rightChild);
                        case INTERSECTION -> intersection(leftChild, rightChild);
                        case DIFFERENCE -> difference(leftChild, rightChild);
                    };
            if (child != EMPTY_SET) {
                edgeStack[stackEnd++] = packEdge(Math.min(leftLabel, rightLabel), child);
            }
        }
        stackTop = stackStart;
        return nodeTable.internNode(edgeStack, stackStart, stackEnd);
    }

    /// Returns the set of the first `levelCount` elements of the tuples of a node.
    int prefixes(int node, int levelCount) {
        if (levelCount == 0 || node <= TERMINAL_NODE) {
            return Math.min(node, TERMINAL_NODE);
        }
        int cachedResult = prefixCache.get(levelCount, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var edges = edges(node);
        int stackStart = reserveStack(edges.length);
        for (int i = 0; i < edges.length; i++) {
            int child = prefixes(child(edges[i]), levelCount - 1);
            edgeStack[stackStart + i] = packEdge(label(edges[i]), child);
        }
        stackTop = stackStart;
        return prefixCache.put(
                levelCount,
                node,
                nodeTable.internNode(edgeStack, stackStart, stackStart + edges.length));
    }

    /// Returns the set of the tuples of a node without their first `levelCount` elements.
    int suffixes(int node, int levelCount) {
        if (levelCount == 0) {
            return node;
        }
        int cachedResult = suffixCache.get(levelCount, node);
        return cachedResult != PairMap.ABSENT
                ? cachedResult
                : suffixCache.put(levelCount, node, unionOf(descendants(node, levelCount)));
    }

    private int[] descendants(int node, int levelCount) {
        int[] currentNodes = {node};
        for (int level = 0; level < levelCount; level++) {
            var nextNodes = new BitSet();
            for (int currentNode : currentNodes) {
                for (long edge : edges(currentNode)) {
                    nextNodes.set(child(edge));
                }
            }
            currentNodes = nextNodes.stream().toArray();
        }
        return currentNodes;
    }

    /// Returns the union of several diagrams. Merging them in one pass avoids an intermediate
    /// diagram for each.
    private int unionOf(int[] operands) {
        if (operands.length == 1) {
            return operands[0];
        }
        var nodeBuilder = builder();
        for (int node : operands) {
            for (long edge : edges(node)) {
                nodeBuilder.addEdge(label(edge), child(edge));
            }
        }
        return nodeBuilder.build();
    }

    /// Returns the child of the edge with this label, or [NodeTable#EMPTY_SET].
    int followEdge(int node, int label) {
        var edges = nodeTable.edges(node);
        int index = ~Arrays.binarySearch(edges, packEdge(label, EMPTY_SET));
        return index < edges.length && label(edges[index]) == label
                ? child(edges[index])
                : EMPTY_SET;
    }

    boolean contains(int rootNode, int[] tuple) {
        int node = rootNode;
        for (int label : tuple) {
            node = followEdge(node, label);
        }
        return node == TERMINAL_NODE;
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
            return tuples.isEmpty() ? EMPTY_SET : TERMINAL_NODE;
        }
        var nodeBuilder = builder();
        for (int i = 0, runStart = 0; i < tuples.size(); i++) {
            int label = tuples.get(i)[level];
            if (i + 1 == tuples.size() || tuples.get(i + 1)[level] != label) {
                nodeBuilder.addEdge(label, setOf(tuples.subList(runStart, i + 1), level + 1));
                runStart = i + 1;
            }
        }
        return nodeBuilder.build();
    }

    /// Visits the tuples of a set in lexicographic order. Each is a new array.
    void forEachTuple(int rootNode, Consumer<int[]> visitor) {
        forEachTuple(rootNode, new IntList(), visitor);
    }

    private void forEachTuple(int node, IntList prefix, Consumer<int[]> visitor) {
        if (node == TERMINAL_NODE) {
            visitor.accept(prefix.toArray());
        }
        for (long edge : edges(node)) {
            prefix.add(label(edge));
            forEachTuple(child(edge), prefix, visitor);
            var _ = prefix.removeLast();
        }
    }

    /// Returns the number of tuples in a set.
    BigInteger countTuples(int rootNode) {
        return countTuples(rootNode, new HashMap<>(Map.of(TERMINAL_NODE, BigInteger.ONE)));
    }

    private BigInteger countTuples(int node, Map<Integer, BigInteger> tupleCountByNode) {
        var tupleCount = tupleCountByNode.get(node);
        if (tupleCount == null) {
            tupleCount = BigInteger.ZERO;
            var children =
                    Arrays.stream(nodeTable.edges(node)).mapToInt(NodeTable::child).toArray();
            Arrays.sort(children);
            for (int i = 0, runStart = 0; i < children.length; i++) {
                if (i + 1 == children.length || children[i + 1] != children[i]) {
                    var multiplicity = BigInteger.valueOf(i + 1L - runStart);
                    tupleCount =
                            tupleCount.add(
                                    countTuples(children[i], tupleCountByNode)
                                            .multiply(multiplicity));
                    runStart = i + 1;
                }
            }
            tupleCountByNode.put(node, tupleCount);
        }
        return tupleCount;
    }

    /// Returns the number of nodes in the diagram of a set.
    int countNodes(int rootNode) {
        var markedNodes = new BitSet();
        nodeTable.markReachable(rootNode, markedNodes);
        return markedNodes.cardinality();
    }

    /// Returns the approximate memory of all nodes and cached results.
    long memoryBytes() {
        return nodeTable.memoryBytes() + CACHE_ENTRY_BYTES * cachedResultCount;
    }

    /// Frees the nodes that are not part of the given sets, and empties all caches. No other
    /// node may be in use.
    ///
    /// @return the remaining nodes
    BitSet collectGarbage(Consumer<IntConsumer> rootEnumerator) {
        var markedNodes = new BitSet();
        rootEnumerator.accept(root -> nodeTable.markReachable(root, markedNodes));
        nodeTable.retainMarked(markedNodes);
        caches.forEach(OperationCache::clear);
        return markedNodes;
    }
}
