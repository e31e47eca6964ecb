package dev.ironwright.invariants.liveness;

/// An open-addressing hash table from state fingerprints to state indices.
final class FingerprintIndexTable {

    static final int ABSENT_INDEX = -1;
    private static final long EMPTY_KEY = 0;
    private static final int INITIAL_CAPACITY = 1 << 12;

    private long[] fingerprintKeys = new long[INITIAL_CAPACITY];
    private int[] stateIndices = new int[INITIAL_CAPACITY];
    private int size;

    /// Returns the index of a fingerprint, or [#ABSENT_INDEX].
    int indexOf(long fingerprint) {
        int bucket = findBucket(fingerprintKeys, nonZeroKeyOf(fingerprint));
        return fingerprintKeys[bucket] == EMPTY_KEY ? ABSENT_INDEX : stateIndices[bucket];
    }

    /// Assigns the next index, starting at 0, to a fingerprint that is not in the table.
    void add(long fingerprint) {
        if (4 * size > 3 * fingerprintKeys.length) {
            grow();
        }
        int bucket = findBucket(fingerprintKeys, nonZeroKeyOf(fingerprint));
        fingerprintKeys[bucket] = nonZeroKeyOf(fingerprint);
        stateIndices[bucket] = size++;
    }

    private static long nonZeroKeyOf(long fingerprint) {
        return fingerprint == EMPTY_KEY ? 1 : fingerprint;
    }

    private static int findBucket(long[] fingerprintKeys, long fingerprintKey) {
        int bucketMask = fingerprintKeys.length - 1;
        int bucket = (int) (fingerprintKey >>> 20) & bucketMask;
        while (fingerprintKeys[bucket] != fingerprintKey && fingerprintKeys[bucket] != EMPTY_KEY) {
            bucket = (bucket + 1) & bucketMask;
        }
        return bucket;
    }

    private void grow() {
        var newKeys = new long[2 * fingerprintKeys.length];
        var newStateIndices = new int[newKeys.length];
        for (int i = 0; i < fingerprintKeys.length; i++) {
            if (fingerprintKeys[i] != EMPTY_KEY) {
                int bucket = findBucket(newKeys, fingerprintKeys[i]);
                newKeys[bucket] = fingerprintKeys[i];
                newStateIndices[bucket] = stateIndices[i];
            }
        }
        fingerprintKeys = newKeys;
        stateIndices = newStateIndices;
    }

    int size() {
        return size;
    }
}
