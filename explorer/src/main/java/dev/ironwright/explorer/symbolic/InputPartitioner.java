package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Splits a set by the inputs that its tuples yield for a [StepGroup].
final class InputPartitioner {
    private final DecisionDiagrams diagrams;
    private final DecisionDiagrams.OperationCache partitionCache;
    private final List<int[]> partitions = new ArrayList<>();

    /// For each level, the edges collected for each input.
    private final List<List<EdgeBuffer>> edgeBuffers;

    private static final class EdgeBuffer {
        long[] edges = new long[4];
        int size;

        void add(long edge) {
            if (size == edges.length) {
                edges = Arrays.copyOf(edges, 2 * size);
            }
            edges[size++] = edge;
        }
    }

    InputPartitioner(DecisionDiagrams diagrams, int levelCount) {
        this.diagrams = diagrams;
        partitionCache = diagrams.newCache();
        edgeBuffers = Stream.<List<EdgeBuffer>>generate(ArrayList::new).limit(levelCount).toList();
    }

    /// Returns pairs of an input and the subset that yields it. The subsets overlap if a tuple
    /// has several deliverable packets. The array must not be modified.
    int[] partition(StepGroup group, int node, int level) {
        int partitionIndex = partitionCache.get(group.groupIndex, node);
        if (partitionIndex != PairMap.ABSENT) {
            return partitions.get(partitionIndex);
        }
        var nodesByInput =
                level > group.lastReadLevel
                        ? new int[] {0, node}
                        : computePartition(group, node, level);
        if (partitionCache.isEmpty()) {
            partitions.clear();
        }
        partitions.add(nodesByInput);
        partitionCache.put(group.groupIndex, node, partitions.size() - 1);
        return nodesByInput;
    }

    private int[] computePartition(StepGroup group, int node, int level) {
        var buffersByInput = edgeBuffers.get(level);
        var usedInputs = new IntList();
        try {
            for (long edge : diagrams.edges(node)) {
                int valueLabel = NodeTable.label(edge);
                var levelInputs = group.inputs.inputIdsOf(level, valueLabel);
                var childPartition =
                        levelInputs.length == 0
                                ? levelInputs
                                : partition(group, NodeTable.child(edge), level + 1);
                for (int inputId : levelInputs) {
                    for (int i = 0; i < childPartition.length; i += 2) {
                        bufferFor(
                                        buffersByInput,
                                        group.inputs.joinInputs(inputId, childPartition[i]),
                                        usedInputs)
                                .add(NodeTable.packEdge(valueLabel, childPartition[i + 1]));
                    }
                }
            }
            var inputNodePairs = new int[2 * usedInputs.size()];
            for (int i = 0; i < usedInputs.size(); i++) {
                var edgeBuffer = buffersByInput.get(usedInputs.get(i));
                inputNodePairs[2 * i] = usedInputs.get(i);
                inputNodePairs[2 * i + 1] = diagrams.internNode(edgeBuffer.edges, edgeBuffer.size);
            }
            return inputNodePairs;
        } finally {
            usedInputs.forEach(inputId -> buffersByInput.get(inputId).size = 0);
        }
    }

    private static EdgeBuffer bufferFor(
            List<EdgeBuffer> buffersByInput, int inputId, IntList usedInputs) {
        while (buffersByInput.size() <= inputId) {
            buffersByInput.add(new EdgeBuffer());
        }
        var edgeBuffer = buffersByInput.get(inputId);
        if (edgeBuffer.size == 0) {
            usedInputs.add(inputId);
        }
        return edgeBuffer;
    }
}
