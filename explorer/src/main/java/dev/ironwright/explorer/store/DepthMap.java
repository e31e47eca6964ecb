package dev.ironwright.explorer.store;

import java.util.Arrays;

/// The visited set of a depth-limited search, which maps each fingerprint to its minimum depth
/// and an expanded flag. Not thread-safe.
///
/// A state counts as new again when a shorter path reaches it. Otherwise, successors within the
/// depth limit could be missed.
public final class DepthMap implements VisitedSet {

    private static final int INITIAL_CAPACITY = 1 << 12;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;
    private static final int EXPANDED = 1;

    private long[] fingerprints = new long[INITIAL_CAPACITY];

    /// Bit 0 is the expanded flag, bits 1-31 the depth, and the upper half the previous depth.
    /// Zero marks an empty slot.
    private long[] entries = new long[INITIAL_CAPACITY];

    private int size;
    private int depth = 1;

    /// Sets the depth for subsequently added states.
    public void at(int next) {
        depth = next;
    }

    @Override
    public boolean add(long fingerprint) {
        int slot = find(fingerprint);
        int knownDepth = depthAt(slot);
        if (knownDepth == 0) {
            if (size == fingerprints.length / 4 * 3) {
                grow();
                slot = find(fingerprint);
            }
            size++;
            fingerprints[slot] = fingerprint;
            entries[slot] = (long) depth << 1;
            return true;
        }
        if (knownDepth <= depth) {
            return false;
        }
        entries[slot] = (long) knownDepth << 32 | (long) depth << 1 | entries[slot] & EXPANDED;
        return true;
    }

    private int depthAt(int slot) {
        return (int) entries[slot] >>> 1;
    }

    /// Returns a state's depth before it was last added, or 0 if it was new.
    public int before(long fingerprint) {
        return (int) (entries[find(fingerprint)] >>> 32);
    }

    /// Returns the minimum depth at which a state was reached.
    public int depth(long fingerprint) {
        return depthAt(find(fingerprint));
    }

    /// Marks a state as expanded. Returns false if it already was.
    public boolean expand(long fingerprint) {
        int slot = find(fingerprint);
        boolean first = (entries[slot] & EXPANDED) == 0;
        entries[slot] |= EXPANDED;
        return first;
    }

    private int homeSlot(long fingerprint) {
        return (int) (fingerprint * HASH_MULTIPLIER >>> 33) & fingerprints.length - 1;
    }

    private int find(long fingerprint) {
        int slot = homeSlot(fingerprint);
        while (entries[slot] != 0 && fingerprints[slot] != fingerprint) {
            slot = slot + 1 & fingerprints.length - 1;
        }
        return slot;
    }

    private void grow() {
        if (fingerprints.length > 1 << 29) {
            throw new OutOfMemoryError("the visited set is full at %,d states".formatted(size));
        }
        var oldFingerprints = fingerprints;
        var oldEntries = entries;
        fingerprints = new long[2 * oldFingerprints.length];
        entries = new long[2 * oldEntries.length];
        for (int i = 0; i < oldEntries.length; i++) {
            if (oldEntries[i] != 0) {
                int slot = find(oldFingerprints[i]);
                fingerprints[slot] = oldFingerprints[i];
                entries[slot] = oldEntries[i];
            }
        }
    }

    @Override
    public void close() {
        fingerprints = new long[1];
        entries = Arrays.copyOf(entries, 1);
    }
}
