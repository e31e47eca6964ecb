package dev.ironwright.invariants.induction.learner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

class HittingSetTest {
    private static final int LITERALS = 11;

    private static int costOf(long set, int[] costs) {
        return IntStream.range(0, LITERALS)
                .filter(i -> (set >> i & 1) != 0)
                .map(i -> costs[i])
                .sum();
    }

    @Test
    void setIsAsCheapAsTheBestThatEnumerationFinds() {
        var random = Seeds.random(0);
        var sizes = new HashSet<Integer>();
        for (int round = 0; round < 400; round++) {
            var costs = random.ints(LITERALS, 8, 25).sorted().toArray();
            long local = random.nextLong() | 0b1111;
            long allowed = random.nextLong(1 << LITERALS) | 0b10101;
            int limit = random.nextInt(20, 72);
            var vectors = random.longs(random.nextInt(12)).mapToObj(it -> new long[] {it}).toList();
            LongPredicate isValid =
                    set ->
                            (set & ~allowed) == 0
                                    && Long.bitCount(set & ~local) < 2
                                    && vectors.stream().allMatch(it -> (set & ~it[0]) != 0);
            var expected =
                    LongStream.range(0, 1 << LITERALS)
                            .filter(isValid)
                            .mapToObj(it -> costOf(it, costs))
                            .filter(it -> it < limit)
                            .min(Integer::compare);

            var found =
                    new HittingSet(costs, new long[] {local})
                            .solve(vectors, new long[] {allowed}, limit)
                            .map(it -> Arrays.copyOf(it.toLongArray(), 1)[0]);

            assertEquals(expected, found.map(it -> costOf(it, costs)));
            assertTrue(found.stream().allMatch(isValid::test));
            sizes.add(found.map(Long::bitCount).orElse(-1));
        }
        assertTrue(sizes.containsAll(List.of(-1, 0, 1, 2, 3)), sizes::toString);
    }
}
