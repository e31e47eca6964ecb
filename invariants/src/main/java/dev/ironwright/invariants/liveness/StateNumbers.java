package dev.ironwright.invariants.liveness;

/// An open-addressing hash table from state fingerprints to state indices.
final class StateNumbers {

    static final int ABSENT = -1;
    private static final long EMPTY = 0;
    private static final int INITIAL_CAPACITY = 1 << 12;

    private long[] keys = new long[INITIAL_CAPACITY];
    private int[] stateIndices = new int[INITIAL_CAPACITY];
    private int size;

    /// Returns the index of a fingerprint, or [#ABSENT].
    int get(long fingerprint) {
        int slot = findSlot(keys, keyOf(fingerprint));
        return keys[slot] == EMPTY ? ABSENT : stateIndices[slot];
    }

    /// Assigns the next index, starting at 0, to a fingerprint that is not in the table.
    void add(long fingerprint) {
        if (4 * size > 3 * keys.length) {
            grow();
        }
        int slot = findSlot(keys, keyOf(fingerprint));
        keys[slot] = keyOf(fingerprint);
        stateIndices[slot] = size++;
    }

    private static long keyOf(long fingerprint) {
        return fingerprint == EMPTY ? 1 : fingerprint;
    }

    private static int findSlot(long[] keys, long key) {
        int mask = keys.length - 1;
        int slot = (int) (key >>> 20) & mask;
        while (keys[slot] != key && keys[slot] != EMPTY) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        var newKeys = new long[2 * keys.length];
        var newStateIndices = new int[newKeys.length];
        for (int i = 0; i < keys.length; i++) {
            if (keys[i] != EMPTY) {
                int slot = findSlot(newKeys, keys[i]);
                newKeys[slot] = keys[i];
                newStateIndices[slot] = stateIndices[i];
            }
        }
        keys = newKeys;
        stateIndices = newStateIndices;
    }

    int size() {
        return size;
    }
}
