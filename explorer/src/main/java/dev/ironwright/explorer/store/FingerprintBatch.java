package dev.ironwright.explorer.store;

import java.util.Arrays;

/// A batch of fingerprints to insert into the visited set, with a flag for each that records
/// whether it was new.
public final class FingerprintBatch {

    private static final int END_OF_LIST = -1;

    private long[] fingerprints;
    private boolean[] isNewByIndex;
    private int size;

    /// The heads and links of one list of pending insertions per segment.
    private final int[] pendingHeadBySegment = new int[FingerprintSet.SEGMENT_COUNT];

    private int[] nextPendingIndexes;

    @SuppressWarnings("UnusedVariable") // keeps the prefetch reads alive
    private long prefetchSink;

    public FingerprintBatch(int capacity) {
        fingerprints = new long[capacity];
        isNewByIndex = new boolean[capacity];
        nextPendingIndexes = new int[capacity];
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    /// Ensures capacity for `additionalCount` entries, since [#add] does not grow the arrays.
    public void ensureExtraCapacity(int additionalCount) {
        if (size + additionalCount > fingerprints.length) {
            int newCapacity = 2 * (size + additionalCount);
            fingerprints = Arrays.copyOf(fingerprints, newCapacity);
            isNewByIndex = Arrays.copyOf(isNewByIndex, newCapacity);
            nextPendingIndexes = Arrays.copyOf(nextPendingIndexes, newCapacity);
        }
    }

    public void add(long fingerprint) {
        fingerprints[size] = fingerprint;
        isNewByIndex[size++] = false;
    }

    public long fingerprint(int batchIndex) {
        return fingerprints[batchIndex];
    }

    /// Returns true if [VisitedSet#addAll] found this fingerprint to be new.
    public boolean isNewAt(int batchIndex) {
        return isNewByIndex[batchIndex];
    }

    void markNew(int batchIndex) {
        isNewByIndex[batchIndex] = true;
    }

    /// Consumes prefetch reads, so that the JIT compiler cannot eliminate them.
    void consumePrefetch(long prefetchedBits) {
        prefetchSink ^= prefetchedBits;
    }

    /// Clears the lists of pending insertions.
    void clearPendingInsertions() {
        Arrays.fill(pendingHeadBySegment, END_OF_LIST);
    }

    /// Prepends an entry to a segment's list.
    void addPendingInsertion(int segmentIndex, int batchIndex) {
        nextPendingIndexes[batchIndex] = pendingHeadBySegment[segmentIndex];
        pendingHeadBySegment[segmentIndex] = batchIndex;
    }

    /// Returns the first entry in a segment's list, or -1.
    int firstPendingIndex(int segmentIndex) {
        return pendingHeadBySegment[segmentIndex];
    }

    /// Returns the next entry in the same list, or -1.
    int nextPendingIndex(int batchIndex) {
        return nextPendingIndexes[batchIndex];
    }
}
