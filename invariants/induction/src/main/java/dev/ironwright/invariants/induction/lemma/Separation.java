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
    private final long[] usableAtoms;
    private final int[] costs;

    /// For each atom, the constraints that it satisfies, in two words.
    private final long[][] constraintsHitByAtom;

    private final List<int[]> constraints = new ArrayList<>();
    private final boolean[] isBanned;
    private final Deque<Integer> chosenAtoms = new ArrayDeque<>();
    private List<Integer> constraintOrder = List.of();
    private Optional<List<Integer>> best = Optional.empty();
    private int bestCost;
    private int visitedNodes;

    /// @param usableAtoms the atoms that may be chosen
    /// @param costs the cost of each atom, which decides between solutions of equal size
    Separation(long[] vector, BitSet usableAtoms, int[] costs) {
        this.vector = vector;
        this.usableAtoms = Arrays.copyOf(usableAtoms.toLongArray(), vector.length);
        this.costs = costs;
        constraintsHitByAtom = new long[costs.length][2];
        isBanned = new boolean[costs.length];
    }

    /// Returns the atoms, or nothing if more than `limit` are needed or the search is too large.
    Optional<List<Integer>> from(List<long[]> seenVectors, int limit) {
        List<Integer> solution = List.of();
        while (constraints.size() < MAX_CONSTRAINTS) {
            HangGuard.checkDeadline();
            var closestVector = closestUnseparatedVector(seenVectors, solution);
            if (closestVector.isEmpty()) {
                return Optional.of(solution);
            }
            addConstraint(closestVector.get());
            var next = solve(Math.max(1, solution.size()), limit);
            if (next.isEmpty()) {
                break;
            }
            solution = next.get();
        }
        return Optional.empty();
    }

    private Optional<long[]> closestUnseparatedVector(
            List<long[]> seenVectors, List<Integer> atoms) {
        var mask = new long[vector.length];
        atoms.forEach(atom -> mask[atom / Long.SIZE] |= 1L << atom);
        long[] closestVector = null;
        int minimum = Integer.MAX_VALUE;
        for (var seenVector : seenVectors) {
            int distance = 0;
            for (int word = 0; word < mask.length && distance < minimum; word++) {
                long difference = seenVector[word] ^ vector[word];
                distance =
                        (difference & mask[word]) != 0
                                ? Integer.MAX_VALUE
                                : distance + Long.bitCount(difference & usableAtoms[word]);
            }
            if (distance < minimum) {
                minimum = distance;
                closestVector = seenVector;
            }
        }
        return Optional.ofNullable(closestVector);
    }

    private void addConstraint(long[] seenVector) {
        var difference = new long[vector.length];
        Arrays.setAll(difference, word -> (seenVector[word] ^ vector[word]) & usableAtoms[word]);
        int constraintIndex = constraints.size();
        int[] atoms = BitSet.valueOf(difference).stream().toArray();
        for (int atom : atoms) {
            constraintsHitByAtom[atom][constraintIndex / Long.SIZE] |= 1L << constraintIndex;
        }
        constraints.add(atoms);
    }

    private Optional<List<Integer>> solve(int minimum, int limit) {
        banDominated();
        int[] choiceCounts =
                constraints.stream()
                        .mapToInt(atoms ->
                                (int) Arrays.stream(atoms).filter(it -> !isBanned[it]).count())
                        .toArray();
        constraintOrder =
                IntStream.range(0, choiceCounts.length)
                        .boxed()
                        .sorted(
                                Comparator.comparingInt(
                                        constraintIndex -> choiceCounts[constraintIndex]))
                        .toList();
        best = Optional.empty();
        bestCost = Integer.MAX_VALUE;
        for (int size = minimum; size <= limit && best.isEmpty(); size++) {
            search(size, 0, 0, 0);
        }
        return best;
    }

    /// Removes dominated atoms from the search. An atom is dominated if another atom costs no
    /// more and satisfies every constraint that the first one satisfies.
    private void banDominated() {
        var undominatedAtoms = new ArrayList<Integer>();
        Arrays.fill(isBanned, true);
        IntStream.range(0, costs.length)
                .filter(atom ->
                        (constraintsHitByAtom[atom][0] | constraintsHitByAtom[atom][1]) != 0)
                .boxed()
                .sorted(
                        Comparator.<Integer>comparingInt(atom -> costs[atom])
                                .thenComparingInt(atom ->
                                        -Long.bitCount(constraintsHitByAtom[atom][0])
                                                - Long.bitCount(constraintsHitByAtom[atom][1])))
                .forEach(atom -> {
                    for (int keptAtom : undominatedAtoms) {
                        if ((constraintsHitByAtom[atom][0] & ~constraintsHitByAtom[keptAtom][0]
                                        | constraintsHitByAtom[atom][1]
                                                & ~constraintsHitByAtom[keptAtom][1])
                                == 0) {
                            return;
                        }
                    }
                    undominatedAtoms.add(atom);
                    isBanned[atom] = false;
                });
    }

    private void search(int atomsLeft, long satisfiedLowBits, long satisfiedHighBits, int cost) {
        if (cost >= bestCost) {
            return;
        }
        if (Long.bitCount(satisfiedLowBits) + Long.bitCount(satisfiedHighBits)
                == constraints.size()) {
            best = Optional.of(List.copyOf(chosenAtoms));
            bestCost = cost;
            return;
        }
        if (atomsLeft == 0 || ++visitedNodes > MAX_NODES) {
            return;
        }
        var triedAtoms = new ArrayList<Integer>();
        for (int atom : firstUnsatisfied(satisfiedLowBits, satisfiedHighBits)) {
            if (!isBanned[atom]) {
                isBanned[atom] = true;
                triedAtoms.add(atom);
                chosenAtoms.addLast(atom);
                search(
                        atomsLeft - 1,
                        satisfiedLowBits | constraintsHitByAtom[atom][0],
                        satisfiedHighBits | constraintsHitByAtom[atom][1],
                        cost + costs[atom]);
                chosenAtoms.removeLast();
            }
        }
        triedAtoms.forEach(atom -> isBanned[atom] = false);
    }

    private int[] firstUnsatisfied(long satisfiedLowBits, long satisfiedHighBits) {
        for (int constraintIndex : constraintOrder) {
            if (((constraintIndex < Long.SIZE ? satisfiedLowBits : satisfiedHighBits)
                                    >>> constraintIndex
                            & 1)
                    == 0) {
                return constraints.get(constraintIndex);
            }
        }
        throw new IllegalStateException("all constraints are satisfied");
    }
}
