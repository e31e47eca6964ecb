package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;

/// A permutation of interchangeable hosts and values, stored as a sequence of adjacent swaps.
public final class Permutation {

    private int[] swapIndexes = new int[16];
    private int swapCount;

    int swapCount() {
        return swapCount;
    }

    void addSwap(int swapIndex) {
        if (swapCount == swapIndexes.length) {
            swapIndexes = Arrays.copyOf(swapIndexes, 2 * swapCount);
        }
        swapIndexes[swapCount++] = swapIndex;
    }

    void truncate(int newSwapCount) {
        swapCount = newSwapCount;
    }

    void copyFrom(Permutation otherPermutation) {
        if (swapIndexes.length < otherPermutation.swapCount) {
            swapIndexes = new int[otherPermutation.swapIndexes.length];
        }
        System.arraycopy(
                otherPermutation.swapIndexes, 0, swapIndexes, 0, otherPermutation.swapCount);
        swapCount = otherPermutation.swapCount;
    }

    /// Appends the swaps of another permutation.
    public void then(Permutation otherPermutation) {
        for (int i = 0; i < otherPermutation.swapCount; i++) {
            addSwap(otherPermutation.swapIndexes[i]);
        }
    }

    /// Stores for each point the point that this permutation maps to it.
    void fillOrigins(int[] pointOrigins) {
        for (int point = 0; point < pointOrigins.length; point++) {
            pointOrigins[point] = point;
        }
        for (int i = 0; i < swapCount; i++) {
            int point = swapIndexes[i];
            int origin = pointOrigins[point];
            pointOrigins[point] = pointOrigins[point + 1];
            pointOrigins[point + 1] = origin;
        }
    }

    /// Applies this permutation to a state.
    public int[] applyTo(Symmetry symmetry, int[] state) {
        var currentState = state;
        for (int i = 0; i < swapCount; i++) {
            var swappedState = new int[symmetry.transitionTables().width()];
            symmetry.exchange(swapIndexes[i]).of(currentState, swappedState);
            currentState = swappedState;
        }
        return currentState;
    }

    /// Applies the inverse of this permutation to a state.
    public int[] undone(Symmetry symmetry, Tables transitionTables, int[] state) {
        var currentState = state;
        for (int i = swapCount - 1; i >= 0; i--) {
            var unswappedState = new int[transitionTables.width()];
            symmetry.exchange(swapIndexes[i]).of(currentState, unswappedState);
            currentState = unswappedState;
        }
        return currentState;
    }
}
