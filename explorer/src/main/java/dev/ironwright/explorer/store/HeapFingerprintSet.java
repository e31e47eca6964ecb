package dev.ironwright.explorer.store;

import java.util.function.LongConsumer;

/// An on-heap hash set for short-lived sets of fingerprints. One thread may add while others
/// read, but readers may miss concurrent additions.
///
/// Uses linear probing with a maximum load factor of 2/3. It needs twice the memory of a
/// [FingerprintSet], but is much cheaper to create and release.
public final class HeapFingerprintSet implements VisitedSet {

    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;
    private static final long EMPTY_SLOT = 0;

    private volatile long[] slots = new long[1 << 6];
    private int size;

    /// Tracks fingerprint 0 separately, because 0 marks an empty slot.
    private volatile boolean containsZero;

    @Override
    public boolean add(long fingerprint) {
        if (fingerprint == EMPTY_SLOT) {
            boolean wasAdded = !containsZero;
            containsZero = true;
            return wasAdded;
        }
        var table = slots;
        int slot = findSlot(table, fingerprint);
        if (table[slot] == fingerprint) {
            return false;
        }
        table[slot] = fingerprint;
        if (++size > table.length / 3 * 2) {
            grow(table);
        }
        return true;
    }

    public boolean contains(long fingerprint) {
        var table = slots;
        return fingerprint == EMPTY_SLOT
                ? containsZero
                : table[findSlot(table, fingerprint)] == fingerprint;
    }

    /// Returns the index of a fingerprint in the hash table or, if it is absent, the free
    /// index at which to insert it.
    private static int findSlot(long[] table, long fingerprint) {
        int slot = homeSlot(table, fingerprint);
        while (table[slot] != EMPTY_SLOT && table[slot] != fingerprint) {
            slot = slot + 1 & table.length - 1;
        }
        return slot;
    }

    private static int homeSlot(long[] table, long fingerprint) {
        return (int)
                (fingerprint * HASH_MULTIPLIER >>> 1 + Long.numberOfLeadingZeros(table.length));
    }

    private void grow(long[] table) {
        if (table.length == 1 << 30) {
            throw new OutOfMemoryError("too many fingerprints for one array: " + size);
        }
        var grownTable = new long[2 * table.length];
        for (long storedFingerprint : table) {
            if (storedFingerprint != EMPTY_SLOT) {
                grownTable[findSlot(grownTable, storedFingerprint)] = storedFingerprint;
            }
        }
        slots = grownTable;
    }

    /// Visits every fingerprint in unspecified order. Must not run concurrently with
    /// insertions.
    public void forEach(LongConsumer action) {
        if (containsZero) {
            action.accept(EMPTY_SLOT);
        }
        for (long storedFingerprint : slots) {
            if (storedFingerprint != EMPTY_SLOT) {
                action.accept(storedFingerprint);
            }
        }
    }

    @Override
    public void close() {
        // No off-heap memory to release.
    }
}
