package dev.ironwright.explorer.store;

import java.util.Arrays;

/// A batch of fingerprints to insert into the visited set, with a flag for each that records
/// whether it was new.
public final class FingerprintBatch {

    private static final int NONE = -1;

    private long[] fingerprints;
    private boolean[] isNew;
    private int size;

    /// The heads and links of one list of pending insertions per segment.
    private final int[] listHeads = new int[FingerprintSet.SEGMENTS];

    private int[] nextIndexes;

    @SuppressWarnings("UnusedVariable") // keeps the prefetch reads alive
    private long prefetchSink;

    public FingerprintBatch(int capacity) {
        fingerprints = new long[capacity];
        isNew = new boolean[capacity];
        nextIndexes = new int[capacity];
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    /// Ensures capacity for `additionalCount` entries, since [#add] does not grow the arrays.
    public void reserve(int additionalCount) {
        if (size + additionalCount > fingerprints.length) {
            int length = 2 * (size + additionalCount);
            fingerprints = Arrays.copyOf(fingerprints, length);
            isNew = Arrays.copyOf(isNew, length);
            nextIndexes = Arrays.copyOf(nextIndexes, length);
        }
    }

    public void add(long fingerprint) {
        fingerprints[size] = fingerprint;
        isNew[size++] = false;
    }

    public long fingerprint(int i) {
        return fingerprints[i];
    }

    /// Returns true if [VisitedSet#addAll] found this fingerprint to be new.
    public boolean isFresh(int i) {
        return isNew[i];
    }

    void markFresh(int i) {
        isNew[i] = true;
    }

    /// Consumes prefetch reads, so that the JIT compiler cannot eliminate them.
    void consumePrefetch(long prefetched) {
        prefetchSink ^= prefetched;
    }

    /// Clears the lists of pending insertions.
    void clearPending() {
        Arrays.fill(listHeads, NONE);
    }

    /// Prepends an entry to a segment's list.
    void prepend(int segment, int i) {
        nextIndexes[i] = listHeads[segment];
        listHeads[segment] = i;
    }

    /// Returns the first entry in a segment's list, or -1.
    int first(int segment) {
        return listHeads[segment];
    }

    /// Returns the next entry in the same list, or -1.
    int nextInList(int i) {
        return nextIndexes[i];
    }
}
