package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.budget.HangGuard;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds the fewest atoms on which a truth vector differs from each of the seen vectors.
///
/// This is a hitting set problem with a constraint for each seen vector. Few of them matter, so
/// they are added lazily: the closest vector that the current solution fails to exclude is next.
final class Separation {
    private static final int MAX_CONSTRAINTS = 2 * Long.SIZE;
    private static final int MAX_NODES = 400_000;

    private final long[] vector;
    private final long[] usable;
    private final int[] costs;

    /// For each atom, the constraints that it satisfies, in two words.
    private final long[][] hits;

    private final List<int[]> constraints = new ArrayList<>();
    private final boolean[] banned;
    private final Deque<Integer> chosen = new ArrayDeque<>();
    private List<Integer> order = List.of();
    private Optional<List<Integer>> best = Optional.empty();
    private int bestCost;
    private int nodes;

    /// @param usable the atoms that may be chosen
    /// @param costs the cost of each atom, which decides between solutions of equal size
    Separation(long[] vector, BitSet usable, int[] costs) {
        this.vector = vector;
        this.usable = Arrays.copyOf(usable.toLongArray(), vector.length);
        this.costs = costs;
        hits = new long[costs.length][2];
        banned = new boolean[costs.length];
    }

    /// Returns the atoms, or nothing if more than `limit` are needed or the search is too large.
    Optional<List<Integer>> from(List<long[]> seen, int limit) {
        List<Integer> solution = List.of();
        while (constraints.size() < MAX_CONSTRAINTS) {
            HangGuard.checkDeadline();
            var closest = closestAgreeing(seen, solution);
            if (closest.isEmpty()) {
                return Optional.of(solution);
            }
            addConstraint(closest.get());
            var next = solve(Math.max(1, solution.size()), limit);
            if (next.isEmpty()) {
                break;
            }
            solution = next.get();
        }
        return Optional.empty();
    }

    private Optional<long[]> closestAgreeing(List<long[]> seen, List<Integer> atoms) {
        var mask = new long[vector.length];
        atoms.forEach(atom -> mask[atom / Long.SIZE] |= 1L << atom);
        long[] closest = null;
        int minimum = Integer.MAX_VALUE;
        for (var other : seen) {
            int distance = 0;
            for (int word = 0; word < mask.length && distance < minimum; word++) {
                long difference = other[word] ^ vector[word];
                distance =
                        (difference & mask[word]) != 0
                                ? Integer.MAX_VALUE
                                : distance + Long.bitCount(difference & usable[word]);
            }
            if (distance < minimum) {
                minimum = distance;
                closest = other;
            }
        }
        return Optional.ofNullable(closest);
    }

    private void addConstraint(long[] other) {
        var difference = new long[vector.length];
        Arrays.setAll(difference, word -> (other[word] ^ vector[word]) & usable[word]);
        int row = constraints.size();
        int[] atoms = BitSet.valueOf(difference).stream().toArray();
        for (int atom : atoms) {
            hits[atom][row / Long.SIZE] |= 1L << row;
        }
        constraints.add(atoms);
    }

    private Optional<List<Integer>> solve(int minimum, int limit) {
        banDominated();
        int[] choices =
                constraints.stream()
                        .mapToInt(atoms ->
                                (int) Arrays.stream(atoms).filter(it -> !banned[it]).count())
                        .toArray();
        order =
                IntStream.range(0, choices.length)
                        .boxed()
                        .sorted(Comparator.comparingInt(row -> choices[row]))
                        .toList();
        best = Optional.empty();
        bestCost = Integer.MAX_VALUE;
        for (int size = minimum; size <= limit && best.isEmpty(); size++) {
            search(size, 0, 0, 0);
        }
        return best;
    }

    /// Excludes each atom for which another one costs no more and satisfies all of its
    /// constraints.
    private void banDominated() {
        var kept = new ArrayList<Integer>();
        Arrays.fill(banned, true);
        IntStream.range(0, costs.length)
                .filter(atom -> (hits[atom][0] | hits[atom][1]) != 0)
                .boxed()
                .sorted(
                        Comparator.<Integer>comparingInt(atom -> costs[atom])
                                .thenComparingInt(atom ->
                                        -Long.bitCount(hits[atom][0])
                                                - Long.bitCount(hits[atom][1])))
                .forEach(atom -> {
                    for (int other : kept) {
                        if ((hits[atom][0] & ~hits[other][0] | hits[atom][1] & ~hits[other][1])
                                == 0) {
                            return;
                        }
                    }
                    kept.add(atom);
                    banned[atom] = false;
                });
    }

    private void search(int atomsLeft, long low, long high, int cost) {
        if (cost >= bestCost) {
            return;
        }
        if (Long.bitCount(low) + Long.bitCount(high) == constraints.size()) {
            best = Optional.of(List.copyOf(chosen));
            bestCost = cost;
            return;
        }
        if (atomsLeft == 0 || ++nodes > MAX_NODES) {
            return;
        }
        var tried = new ArrayList<Integer>();
        for (int atom : firstUnsatisfied(low, high)) {
            if (!banned[atom]) {
                banned[atom] = true;
                tried.add(atom);
                chosen.addLast(atom);
                search(
                        atomsLeft - 1,
                        low | hits[atom][0],
                        high | hits[atom][1],
                        cost + costs[atom]);
                chosen.removeLast();
            }
        }
        tried.forEach(atom -> banned[atom] = false);
    }

    private int[] firstUnsatisfied(long low, long high) {
        for (int row : order) {
            if (((row < Long.SIZE ? low : high) >>> row & 1) == 0) {
                return constraints.get(row);
            }
        }
        throw new IllegalStateException("all constraints are satisfied");
    }
}
