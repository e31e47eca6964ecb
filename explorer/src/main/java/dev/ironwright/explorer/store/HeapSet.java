package dev.ironwright.explorer.store;

import java.util.function.LongConsumer;

/// An on-heap hash set for short-lived sets of fingerprints. One thread may add while others
/// read, but readers may miss concurrent additions.
///
/// Uses linear probing with a maximum load factor of 2/3. It needs twice the memory of a
/// [FingerprintSet], but is much cheaper to create and release.
public final class HeapSet implements VisitedSet {

    private static final long SPREAD = 0x9E3779B97F4A7C15L;
    private static final long EMPTY = 0;

    private volatile long[] slots = new long[1 << 6];
    private int size;

    /// Tracks fingerprint 0 separately, because 0 marks an empty slot.
    private volatile boolean zero;

    @Override
    public boolean add(long fingerprint) {
        if (fingerprint == EMPTY) {
            boolean added = !zero;
            zero = true;
            return added;
        }
        var all = slots;
        int slot = find(all, fingerprint);
        if (all[slot] == fingerprint) {
            return false;
        }
        all[slot] = fingerprint;
        if (++size > all.length / 3 * 2) {
            grow(all);
        }
        return true;
    }

    public boolean contains(long fingerprint) {
        var all = slots;
        return fingerprint == EMPTY ? zero : all[find(all, fingerprint)] == fingerprint;
    }

    /// Returns a fingerprint's slot or insertion point.
    private static int find(long[] all, long fingerprint) {
        int slot = home(all, fingerprint);
        while (all[slot] != EMPTY && all[slot] != fingerprint) {
            slot = slot + 1 & all.length - 1;
        }
        return slot;
    }

    private static int home(long[] all, long fingerprint) {
        return (int) (fingerprint * SPREAD >>> 1 + Long.numberOfLeadingZeros(all.length));
    }

    private void grow(long[] all) {
        if (all.length == 1 << 30) {
            throw new OutOfMemoryError("too many fingerprints for one array: " + size);
        }
        var more = new long[2 * all.length];
        for (long each : all) {
            if (each != EMPTY) {
                more[find(more, each)] = each;
            }
        }
        slots = more;
    }

    /// Visits every fingerprint in unspecified order. Must not run concurrently with
    /// insertions.
    public void forEach(LongConsumer action) {
        if (zero) {
            action.accept(EMPTY);
        }
        for (long each : slots) {
            if (each != EMPTY) {
                action.accept(each);
            }
        }
    }

    @Override
    public void close() {
        // No off-heap memory to release.
    }
}
