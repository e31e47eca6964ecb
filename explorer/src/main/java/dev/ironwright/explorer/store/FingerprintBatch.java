package dev.ironwright.explorer.store;

import java.util.Arrays;

/// A batch of fingerprints to insert into the visited set, with a flag for each that records
/// whether it was new.
public final class FingerprintBatch {

    private static final int NONE = -1;

    private long[] fingerprints;
    private boolean[] fresh;
    private int size;

    /// The heads and links of one list of pending insertions per segment.
    private final int[] firsts = new int[FingerprintSet.SEGMENTS];

    private int[] following;

    @SuppressWarnings("UnusedVariable") // keeps the prefetch reads alive
    private long touched;

    public FingerprintBatch(int capacity) {
        fingerprints = new long[capacity];
        fresh = new boolean[capacity];
        following = new int[capacity];
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    /// Ensures capacity for `more` entries, since [#add] does not grow the arrays.
    public void reserve(int more) {
        if (size + more > fingerprints.length) {
            int length = 2 * (size + more);
            fingerprints = Arrays.copyOf(fingerprints, length);
            fresh = Arrays.copyOf(fresh, length);
            following = Arrays.copyOf(following, length);
        }
    }

    public void add(long fingerprint) {
        fingerprints[size] = fingerprint;
        fresh[size++] = false;
    }

    public long fingerprint(int i) {
        return fingerprints[i];
    }

    /// Returns true if [VisitedSet#addAll] found this fingerprint to be new.
    public boolean isFresh(int i) {
        return fresh[i];
    }

    void markFresh(int i) {
        fresh[i] = true;
    }

    /// Consumes prefetch reads, so that the JIT compiler cannot eliminate them.
    void touched(long near) {
        touched ^= near;
    }

    /// Clears the lists of pending insertions.
    void clearPending() {
        Arrays.fill(firsts, NONE);
    }

    /// Prepends an entry to a segment's list.
    void putFirst(int segment, int i) {
        following[i] = firsts[segment];
        firsts[segment] = i;
    }

    /// Returns the first entry in a segment's list, or -1.
    int first(int segment) {
        return firsts[segment];
    }

    /// Returns the next entry in the same list, or -1.
    int after(int i) {
        return following[i];
    }
}
