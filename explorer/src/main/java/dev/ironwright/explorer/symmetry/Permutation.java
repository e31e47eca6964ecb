package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;

/// A permutation of interchangeable hosts and values, stored as a sequence of adjacent swaps.
public final class Permutation {

    private int[] generators = new int[16];
    private int length;

    int length() {
        return length;
    }

    void add(int generator) {
        if (length == generators.length) {
            generators = Arrays.copyOf(generators, 2 * length);
        }
        generators[length++] = generator;
    }

    void truncate(int to) {
        length = to;
    }

    void copyFrom(Permutation other) {
        if (generators.length < other.length) {
            generators = new int[other.generators.length];
        }
        System.arraycopy(other.generators, 0, generators, 0, other.length);
        length = other.length;
    }

    /// Appends the swaps of another permutation.
    public void then(Permutation other) {
        for (int i = 0; i < other.length; i++) {
            add(other.generators[i]);
        }
    }

    /// Applies the inverse of this permutation to a state.
    public int[] undone(Symmetry symmetry, Tables tables, int[] state) {
        var current = state;
        for (int i = length - 1; i >= 0; i--) {
            var before = new int[tables.width()];
            symmetry.exchange(generators[i]).of(current, before);
            current = before;
        }
        return current;
    }
}
