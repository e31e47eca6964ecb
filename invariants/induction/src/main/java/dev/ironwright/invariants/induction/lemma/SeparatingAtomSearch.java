package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;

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
final class SeparatingAtomSearch {
    private static final int MAX_CONSTRAINTS = 2 * Long.SIZE;
    private static final int MAX_SEARCH_NODES = 400_000;

    private final long[] targetVector;
    private final long[] usableAtoms;
    private final int[] atomCosts;

    /// For each atom, the constraints that it satisfies, in two words.
    private final long[][] constraintsHitByAtom;

    private final List<int[]> atomsByConstraint = new ArrayList<>();
    private final boolean[] isBanned;
    private final Deque<Integer> chosenAtoms = new ArrayDeque<>();
    private List<Integer> constraintOrder = List.of();
    private Optional<List<Integer>> bestSolution = Optional.empty();
    private int bestCost;
    private int visitedNodeCount;

    /// @param usableAtoms the atoms that may be chosen
    /// @param atomCosts the cost of each atom, which decides between solutions of equal size
    SeparatingAtomSearch(long[] targetVector, BitSet usableAtoms, int[] atomCosts) {
        this.targetVector = targetVector;
        this.usableAtoms = Arrays.copyOf(usableAtoms.toLongArray(), targetVector.length);
        this.atomCosts = atomCosts;
        constraintsHitByAtom = new long[atomCosts.length][2];
        isBanned = new boolean[atomCosts.length];
    }

    /// Returns the atoms, or nothing if more than `maxAtoms` are needed or the search is too large.
    Optional<List<Integer>> findSeparatingAtoms(List<long[]> seenVectors, int maxAtoms) {
        List<Integer> solution = List.of();
        while (atomsByConstraint.size() < MAX_CONSTRAINTS) {
            HangGuard.checkDeadline();
            Work.VECTOR_COMPARISON.charge(seenVectors.size());
            var closestVector = closestUnseparatedVector(seenVectors, solution);
            if (closestVector.isEmpty()) {
                return Optional.of(solution);
            }
            addConstraint(closestVector.get());
            var nextSolution = solveHittingSet(Math.max(1, solution.size()), maxAtoms);
            if (nextSolution.isEmpty()) {
                break;
            }
            solution = nextSolution.get();
        }
        return Optional.empty();
    }

    private Optional<long[]> closestUnseparatedVector(
            List<long[]> seenVectors, List<Integer> atoms) {
        var atomMask = new long[targetVector.length];
        atoms.forEach(atomIndex -> atomMask[atomIndex / Long.SIZE] |= 1L << atomIndex);
        long[] closestVector = null;
        int minDistance = Integer.MAX_VALUE;
        for (var seenVector : seenVectors) {
            int distance = 0;
            for (int wordIndex = 0;
                    wordIndex < atomMask.length && distance < minDistance;
                    wordIndex++) {
                long differingBits = seenVector[wordIndex] ^ targetVector[wordIndex];
                distance =
                        (differingBits & atomMask[wordIndex]) != 0
                                ? Integer.MAX_VALUE
                                : distance + Long.bitCount(differingBits & usableAtoms[wordIndex]);
            }
            if (distance < minDistance) {
                minDistance = distance;
                closestVector = seenVector;
            }
        }
        return Optional.ofNullable(closestVector);
    }

    private void addConstraint(long[] seenVector) {
        var differingBits = new long[targetVector.length];
        Arrays.setAll(
                differingBits,
                wordIndex ->
                        (seenVector[wordIndex] ^ targetVector[wordIndex]) & usableAtoms[wordIndex]);
        int constraintIndex = atomsByConstraint.size();
        int[] atoms = BitSet.valueOf(differingBits).stream().toArray();
        for (int atomIndex : atoms) {
            constraintsHitByAtom[atomIndex][constraintIndex / Long.SIZE] |= 1L << constraintIndex;
        }
        atomsByConstraint.add(atoms);
    }

    private Optional<List<Integer>> solveHittingSet(int minAtoms, int maxAtoms) {
        banDominatedAtoms();
        int[] choiceCounts =
                atomsByConstraint.stream()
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
        bestSolution = Optional.empty();
        bestCost = Integer.MAX_VALUE;
        for (int atomCount = minAtoms;
                atomCount <= maxAtoms && bestSolution.isEmpty();
                atomCount++) {
            branchAndBound(atomCount, 0, 0, 0);
        }
        return bestSolution;
    }

    /// Removes dominated atoms from the search. An atom is dominated if another atom costs no
    /// more and satisfies every constraint that the first one satisfies.
    private void banDominatedAtoms() {
        Work.ATOM_RANKING.charge(atomCosts.length);
        var undominatedAtoms = new ArrayList<Integer>();
        Arrays.fill(isBanned, true);
        IntStream.range(0, atomCosts.length)
                .filter(atomIndex ->
                        (constraintsHitByAtom[atomIndex][0] | constraintsHitByAtom[atomIndex][1])
                                != 0)
                .boxed()
                .sorted(
                        Comparator.<Integer>comparingInt(atomIndex -> atomCosts[atomIndex])
                                .thenComparingInt(atomIndex ->
                                        -Long.bitCount(constraintsHitByAtom[atomIndex][0])
                                                - Long.bitCount(
                                                        constraintsHitByAtom[atomIndex][1])))
                .forEach(atomIndex -> {
                    for (int keptAtomIndex : undominatedAtoms) {
                        if ((constraintsHitByAtom[atomIndex][0]
                                                & ~constraintsHitByAtom[keptAtomIndex][0]
                                        | constraintsHitByAtom[atomIndex][1]
                                                & ~constraintsHitByAtom[keptAtomIndex][1])
                                == 0) {
                            return;
                        }
                    }
                    undominatedAtoms.add(atomIndex);
                    isBanned[atomIndex] = false;
                });
    }

    private void branchAndBound(
            int atomsLeft, long satisfiedLowBits, long satisfiedHighBits, int costSoFar) {
        if (costSoFar >= bestCost) {
            return;
        }
        if (Long.bitCount(satisfiedLowBits) + Long.bitCount(satisfiedHighBits)
                == atomsByConstraint.size()) {
            bestSolution = Optional.of(List.copyOf(chosenAtoms));
            bestCost = costSoFar;
            return;
        }
        if (atomsLeft == 0 || ++visitedNodeCount > MAX_SEARCH_NODES) {
            return;
        }
        Work.HITTING_SET_NODE.charge(1);
        var triedAtoms = new ArrayList<Integer>();
        for (int atomIndex : firstUnsatisfiedConstraint(satisfiedLowBits, satisfiedHighBits)) {
            if (!isBanned[atomIndex]) {
                isBanned[atomIndex] = true;
                triedAtoms.add(atomIndex);
                chosenAtoms.addLast(atomIndex);
                branchAndBound(
                        atomsLeft - 1,
                        satisfiedLowBits | constraintsHitByAtom[atomIndex][0],
                        satisfiedHighBits | constraintsHitByAtom[atomIndex][1],
                        costSoFar + atomCosts[atomIndex]);
                chosenAtoms.removeLast();
            }
        }
        triedAtoms.forEach(atomIndex -> isBanned[atomIndex] = false);
    }

    private int[] firstUnsatisfiedConstraint(long satisfiedLowBits, long satisfiedHighBits) {
        for (int constraintIndex : constraintOrder) {
            if (((constraintIndex < Long.SIZE ? satisfiedLowBits : satisfiedHighBits)
                                    >>> constraintIndex
                            & 1)
                    == 0) {
                return atomsByConstraint.get(constraintIndex);
            }
        }
        throw new IllegalStateException("all constraints are satisfied");
    }
}
