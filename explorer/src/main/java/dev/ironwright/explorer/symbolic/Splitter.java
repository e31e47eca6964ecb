package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Splits a set by the inputs that its tuples yield for a [StepGroup].
final class Splitter {
    private final Diagrams diagrams;
    private final Diagrams.Cache results;
    private final List<int[]> parts = new ArrayList<>();

    /// For each level, the edges collected for each input.
    private final List<List<Edges>> buffers;

    private static final class Edges {
        long[] edges = new long[4];
        int size;

        void add(long edge) {
            if (size == edges.length) {
                edges = Arrays.copyOf(edges, 2 * size);
            }
            edges[size++] = edge;
        }
    }

    Splitter(Diagrams diagrams, int levels) {
        this.diagrams = diagrams;
        results = diagrams.newCache();
        buffers = Stream.<List<Edges>>generate(ArrayList::new).limit(levels).toList();
    }

    /// Returns pairs of an input and the subset that yields it. The subsets overlap if a tuple
    /// has several deliverable packets. The array must not be modified.
    int[] split(StepGroup group, int node, int level) {
        int cachedResult = results.get(group.index, node);
        if (cachedResult != PairMap.ABSENT) {
            return parts.get(cachedResult);
        }
        var nodesByInput = level > group.last ? new int[] {0, node} : compute(group, node, level);
        if (results.isEmpty()) {
            parts.clear();
        }
        parts.add(nodesByInput);
        results.put(group.index, node, parts.size() - 1);
        return nodesByInput;
    }

    private int[] compute(StepGroup group, int node, int level) {
        var byInput = buffers.get(level);
        var usedInputs = new IntList();
        try {
            for (long edge : diagrams.edges(node)) {
                int value = NodeTable.label(edge);
                var levelInputs = group.inputs.of(level, value);
                var childSplit =
                        levelInputs.length == 0
                                ? levelInputs
                                : split(group, NodeTable.child(edge), level + 1);
                for (int input : levelInputs) {
                    for (int i = 0; i < childSplit.length; i += 2) {
                        buffer(byInput, group.inputs.join(input, childSplit[i]), usedInputs)
                                .add(NodeTable.edge(value, childSplit[i + 1]));
                    }
                }
            }
            var pairs = new int[2 * usedInputs.size()];
            for (int i = 0; i < usedInputs.size(); i++) {
                var buffer = byInput.get(usedInputs.get(i));
                pairs[2 * i] = usedInputs.get(i);
                pairs[2 * i + 1] = diagrams.node(buffer.edges, buffer.size);
            }
            return pairs;
        } finally {
            usedInputs.forEach(input -> byInput.get(input).size = 0);
        }
    }

    private static Edges buffer(List<Edges> byInput, int input, IntList usedInputs) {
        while (byInput.size() <= input) {
            byInput.add(new Edges());
        }
        var buffer = byInput.get(input);
        if (buffer.size == 0) {
            usedInputs.add(input);
        }
        return buffer;
    }
}
