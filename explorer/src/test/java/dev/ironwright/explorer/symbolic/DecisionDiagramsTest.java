package dev.ironwright.explorer.symbolic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// Compares decision diagrams with `java.util` sets of tuples.
class DecisionDiagramsTest {
    private static final int LEVELS = 4;
    private static final int ROUNDS = 100;

    private final Random random = Seeds.random(1);
    private final DecisionDiagrams diagrams = new DecisionDiagrams(() -> {});

    @Test
    void unionIntersectionAndDifferenceMatchHashSets() {
        for (int round = 0; round < ROUNDS; round++) {
            var left = randomSet();
            var right = randomSet();
            int a = diagramOf(left);
            int b = diagramOf(right);

            assertRepresents(Sets.union(left, right), diagrams.union(a, b));
            assertRepresents(Sets.intersection(left, right), diagrams.intersection(a, b));
            assertRepresents(Sets.difference(left, right), diagrams.difference(a, b));
            assertRepresents(Sets.difference(right, left), diagrams.difference(b, a));
        }
    }

    @Test
    void containsMatchesHashSet() {
        for (int round = 0; round < ROUNDS; round++) {
            var set = randomSet();
            int diagram = diagramOf(set);

            for (var tuple : Sets.union(set, randomSet())) {
                assertEquals(set.contains(tuple), diagrams.contains(diagram, Ints.toArray(tuple)));
            }
        }
    }

    @Test
    void projectionsMatchPrefixesAndSuffixesOfTuples() {
        for (int round = 0; round < ROUNDS; round++) {
            var set = randomSet();
            int split = random.nextInt(LEVELS);

            assertRepresents(sublists(set, 0, split), diagrams.prefixes(diagramOf(set), split));
            assertRepresents(
                    sublists(set, split, LEVELS), diagrams.suffixes(diagramOf(set), split));
        }
    }

    @Test
    void garbageCollectionFreesMemoryAndPreservesRoots() {
        var kept = Sets.union(randomSet(), Set.of(List.of(0, 0, 0, 0)));
        int root = diagramOf(kept);

        for (int round = 0; round < ROUNDS; round++) {
            var temporary = randomSet();
            assertRepresents(
                    Sets.union(kept, temporary), diagrams.union(root, diagramOf(temporary)));
            long bytesBefore = diagrams.memoryBytes();
            var _ = diagrams.collectGarbage(roots -> roots.accept(root));

            assertTrue(diagrams.memoryBytes() < bytesBefore);
            assertRepresents(kept, root);
        }
    }

    @Test
    void setOfAllHundredBitVectorsHasExactCountAndOneNodePerLevel() {
        int product = NodeTable.TERMINAL_NODE;
        for (int level = 0; level < 100; level++) {
            var builder = diagrams.builder();
            builder.addEdge(0, product);
            builder.addEdge(1, product);
            product = builder.build();
        }

        assertEquals(BigInteger.TWO.pow(100), diagrams.countTuples(product));
        assertEquals(101, diagrams.countNodes(product));
    }

    /// Returns a set of up to 60 random integer vectors. The integers are small, so that two
    /// such sets usually overlap.
    private Set<List<Integer>> randomSet() {
        return Stream.generate(() -> random.ints(LEVELS, 0, 3).boxed().toList())
                .limit(random.nextInt(60))
                .collect(toSet());
    }

    private static Set<List<Integer>> sublists(Set<List<Integer>> tuples, int from, int to) {
        return tuples.stream().map(tuple -> tuple.subList(from, to)).collect(toSet());
    }

    private int diagramOf(Set<List<Integer>> tuples) {
        return tuples.stream()
                .mapToInt(tuple -> diagrams.singleton(Ints.toArray(tuple)))
                .reduce(NodeTable.EMPTY_SET, diagrams::union);
    }

    /// Asserts that the decision diagram contains exactly the expected vectors, and that
    /// building the same set again gives the same root node.
    private void assertRepresents(Set<List<Integer>> expected, int diagram) {
        var tuples = new ArrayList<List<Integer>>();
        diagrams.forEachTuple(diagram, tuple -> tuples.add(Ints.asList(tuple)));

        assertEquals(expected, Set.copyOf(tuples));
        assertEquals(expected.size(), tuples.size());
        assertEquals(BigInteger.valueOf(expected.size()), diagrams.countTuples(diagram));
        assertEquals(diagramOf(expected), diagram);
    }
}
