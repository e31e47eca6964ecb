package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.budget.Work;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Finds the cheapest set of literals of which each given truth vector lacks one, by branch and
/// bound. A set has at most one literal with evidence.
final class HittingSet {
    /// The number of vectors among which the one with the fewest choices is sought.
    private static final int LOOKAHEAD = 24;

    private final int[] costs;
    private final long[] local;
    private final BitSet chosen = new BitSet();
    private Optional<BitSet> best = Optional.empty();
    private int limit;
    private long comparisonCount;

    /// @param costs the cost of each literal, in ascending order
    /// @param local the literals without evidence
    HittingSet(int[] costs, long[] local) {
        this.costs = costs;
        this.local = local;
    }

    /// Returns the cheapest set of allowed literals, if it costs less than the limit.
    Optional<BitSet> solve(List<long[]> vectors, long[] allowed, int costLimit) {
        best = Optional.empty();
        limit = costLimit;
        comparisonCount = 0;
        search(vectors.toArray(long[][]::new), vectors.size(), allowed.clone(), 0);
        Work.VECTOR_COMPARISON.charge(comparisonCount);
        return best;
    }

    /// Returns the number of allowed literals that a vector lacks.
    static int distance(long[] allowed, long[] vector) {
        int count = 0;
        for (int word = 0; word < allowed.length; word++) {
            count += Long.bitCount(allowed[word] & ~vector[word]);
        }
        return count;
    }

    private void accept(int cost) {
        best = Optional.of((BitSet) chosen.clone());
        limit = cost;
    }

    private void search(long[][] open, int count, long[] allowed, int spent) {
        if (count == 0) {
            accept(spent);
            return;
        }
        var nearest = nearest(open, count, allowed);
        var rest = new long[count][];
        for (int word = 0; word < allowed.length; word++) {
            for (long bits = allowed[word] & ~nearest[word]; bits != 0; bits &= bits - 1) {
                int literal = Long.SIZE * word + Long.numberOfTrailingZeros(bits);
                int total = spent + costs[literal];
                if (total >= limit) {
                    return;
                }
                allowed[word] &= ~(1L << literal);
                chosen.set(literal);
                var remaining = has(local, literal) ? allowed : onlyLocal(allowed);
                if (total + 2 * costs[0] >= limit) {
                    finish(open, count, remaining, total, literal);
                } else {
                    int restCount = 0;
                    for (int i = 0; i < count; i++) {
                        if (has(open[i], literal)) {
                            rest[restCount++] = open[i];
                        }
                    }
                    comparisonCount += count;
                    search(rest, restCount, remaining.clone(), total);
                }
                chosen.clear(literal);
            }
        }
    }

    private long[] nearest(long[][] open, int count, long[] allowed) {
        var nearest = open[0];
        int least = Integer.MAX_VALUE;
        for (int i = 0; i < Math.min(count, LOOKAHEAD) && least > 0; i++) {
            int distance = distance(allowed, open[i]);
            if (distance < least) {
                least = distance;
                nearest = open[i];
            }
            comparisonCount += allowed.length / 2;
        }
        return nearest;
    }

    /// Completes a set with at most one more literal, which every remaining vector must lack.
    private void finish(long[][] open, int count, long[] allowed, int spent, int last) {
        int first = 0;
        while (first < count && !has(open[first], last)) {
            first++;
        }
        if (first == count) {
            accept(spent);
        }
        for (int word = 0;
                Long.SIZE * word < costs.length && spent + costs[Long.SIZE * word] < limit;
                word++) {
            long bits = allowed[word];
            int i = first;
            for (; i < count && bits != 0; i++) {
                if (has(open[i], last)) {
                    bits &= ~open[i][word];
                }
            }
            comparisonCount += i;
            int literal = Long.SIZE * word + Long.numberOfTrailingZeros(bits);
            if (bits != 0 && spent + costs[literal] < limit) {
                chosen.set(literal);
                accept(spent + costs[literal]);
                chosen.clear(literal);
            }
        }
    }

    private long[] onlyLocal(long[] allowed) {
        var result = new long[allowed.length];
        Arrays.setAll(result, word -> allowed[word] & local[word]);
        return result;
    }

    private static boolean has(long[] vector, int literal) {
        return (vector[literal >> 6] & 1L << literal) != 0;
    }
}
