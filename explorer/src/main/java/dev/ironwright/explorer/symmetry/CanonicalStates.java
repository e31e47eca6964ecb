package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/// Computes the canonical representative of a state under permutations of interchangeable hosts
/// and values (*points*). Not thread-safe.
///
/// Points are sorted by a permutation-invariant colour. If swapping points of equal colour
/// changes the state, each is given a unique colour in turn, the colours are refined, and the
/// result with the smallest fingerprint wins. This is individualisation and refinement, as in
/// McKay and Piperno, "Practical graph isomorphism, II" (2014).
public final class CanonicalStates {

    private final Symmetry symmetry;
    private final Tables tables;
    private final InterchangeableValues interchangeable;
    private final Colours colours;
    private int[][] states;
    private long[][] coloursOf;
    private int[] scratch;
    private final Permutation permutation = new Permutation();
    private final Permutation bestPermutation = new Permutation();
    private final int[] bestState;
    private long bestFingerprint;
    private boolean hasBest;

    CanonicalStates(Symmetry symmetry) {
        this.symmetry = symmetry;
        tables = symmetry.tables();
        interchangeable = symmetry.points();
        colours = new Colours(symmetry);
        states = new int[1][tables.width()];
        coloursOf = new long[1][interchangeable.size()];
        scratch = new int[tables.width()];
        bestState = new int[tables.width()];
    }

    /// Canonicalizes a state, and returns the representative's fingerprint.
    public long find(int[] state) {
        System.arraycopy(state, 0, states[0], 0, tables.slots());
        colours.begin(coloursOf[0]);
        permutation.truncate(0);
        hasBest = false;
        var _ = explore(0, Set.of());
        return bestFingerprint;
    }

    /// Returns the representative. The next call to [#find] overwrites it.
    public int[] state() {
        return bestState;
    }

    /// Returns the permutation that maps the state to its representative.
    public Permutation word() {
        return bestPermutation;
    }

    /// Searches one subtree of the individualisation-refinement tree for the permuted state
    /// with the smallest fingerprint. Returns the hash of the subtree's first leaf.
    ///
    /// @param searchedHashes the first-leaf hashes of the sibling subtrees. A subtree with one
    /// of these hashes is symmetric to a searched sibling, and is skipped.
    private long explore(int depth, Set<Long> searchedHashes) {
        colours.refine(states[depth], coloursOf[depth]);
        sort(depth);
        int classStart = firstAmbiguousClass(depth);
        if (classStart < 0) {
            return visitLeaf(depth);
        }
        var siblingHashes = new HashSet<Long>();
        long first = 0;
        int length = permutation.length();
        int end = endOfClass(coloursOf[depth], classStart);
        for (int point = classStart; point < end; point++) {
            if (point > classStart && symmetry.exchange(point - 1).fixes(states[depth])) {
                continue;
            }
            distinguish(depth, point);
            long leafHash =
                    explore(depth + 1, point == classStart ? searchedHashes : siblingHashes);
            permutation.truncate(length);
            if (point == classStart) {
                first = leafHash;
                if (searchedHashes.contains(leafHash)) {
                    return leafHash;
                }
            }
            siblingHashes.add(leafHash);
        }
        return first;
    }

    /// Sorts each group of interchangeable hosts or values by colour (a permutation-invariant
    /// hash), and permutes the state accordingly.
    private void sort(int depth) {
        var colour = coloursOf[depth];
        for (int point = 1; point < colour.length; point++) {
            int index = point - 1;
            while (index >= 0
                    && interchangeable.exchanges(index)
                    && colour[index] > colour[index + 1]) {
                exchange(depth, index);
                index--;
            }
        }
    }

    private void exchange(int depth, int point) {
        symmetry.exchange(point).of(states[depth], scratch);
        var before = states[depth];
        states[depth] = scratch;
        scratch = before;
        var colour = coloursOf[depth];
        long swappedColour = colour[point];
        colour[point] = colour[point + 1];
        colour[point + 1] = swappedColour;
        permutation.add(point);
    }

    /// Finds the first run of equally coloured hosts or values in which swapping two members
    /// changes the state. Returns the index at which the run starts, or -1 if there is none.
    private int firstAmbiguousClass(int depth) {
        var colour = coloursOf[depth];
        for (int point = 0; point + 1 < colour.length; point++) {
            if (sameColour(colour, point) && !symmetry.exchange(point).fixes(states[depth])) {
                int first = point;
                while (first > 0 && sameColour(colour, first - 1)) {
                    first--;
                }
                return first;
            }
        }
        return -1;
    }

    private boolean sameColour(long[] colour, int point) {
        return interchangeable.exchanges(point) && colour[point] == colour[point + 1];
    }

    private int endOfClass(long[] colour, int classStart) {
        int last = classStart;
        while (sameColour(colour, last)) {
            last++;
        }
        return last + 1;
    }

    /// Copies the state and its colouring to the next depth of the search tree. In the copy,
    /// gives the host or value at index `point` a unique colour.
    private void distinguish(int depth, int point) {
        if (depth + 1 == states.length) {
            states = Arrays.copyOf(states, depth + 2);
            states[depth + 1] = new int[tables.width()];
            coloursOf = Arrays.copyOf(coloursOf, depth + 2);
            coloursOf[depth + 1] = new long[interchangeable.size()];
        }
        System.arraycopy(states[depth], 0, states[depth + 1], 0, tables.slots());
        System.arraycopy(coloursOf[depth], 0, coloursOf[depth + 1], 0, interchangeable.size());
        colours.distinguish(coloursOf[depth + 1], point);
    }

    /// Handles a leaf of the search tree: keeps its state as the canonical representative if
    /// its fingerprint is the smallest so far. Returns a hash of the leaf.
    private long visitLeaf(int depth) {
        var state = states[depth];
        long fingerprint = tables.fingerprint(state);
        if (!hasBest || Long.compareUnsigned(fingerprint, bestFingerprint) < 0) {
            hasBest = true;
            bestFingerprint = fingerprint;
            System.arraycopy(state, 0, bestState, 0, tables.slots());
            bestPermutation.copyFrom(permutation);
        }
        return depth == 0 ? fingerprint : colours.leafHash(fingerprint, coloursOf[depth]);
    }
}
