package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.FingerprintBatch;

import java.util.Arrays;

/// A batch of successor fingerprints that have not been looked up in the visited set yet.
///
/// Each entry records its parent state and transition, so that the successor can be built if it
/// is new.
public final class Candidates {

    private static final int PARENT_SHIFT = 48;
    private static final int ORDINAL_SHIFT = 24;
    private static final int MASK = (1 << ORDINAL_SHIFT) - 1;

    private final FingerprintBatch batch;
    private Moves[] bundles;
    private long[] origins;

    Candidates(int capacity) {
        batch = new FingerprintBatch(capacity);
        bundles = new Moves[capacity];
        origins = new long[capacity];
    }

    int count() {
        return batch.size();
    }

    public FingerprintBatch batch() {
        return batch;
    }

    void clear() {
        batch.clear();
    }

    /// Ensures capacity for `additionalCount` entries, since [#add] does not grow the arrays.
    void reserve(int additionalCount) {
        batch.reserve(additionalCount);
        if (batch.size() + additionalCount > origins.length) {
            int length = 2 * (batch.size() + additionalCount);
            bundles = Arrays.copyOf(bundles, length);
            origins = Arrays.copyOf(origins, length);
        }
    }

    /// Encodes the origin that all moves of a bundle share.
    ///
    /// @param ordinal the index of the bundle's first transition among those of the parent
    static long origin(int parent, int ordinal) {
        return (long) parent << PARENT_SHIFT | (long) ordinal << ORDINAL_SHIFT;
    }

    public void add(long fingerprint, Moves bundle, long origin, int move) {
        int i = batch.size();
        bundles[i] = bundle;
        origins[i] = origin | move;
        batch.add(fingerprint);
    }

    /// Returns the index of the candidate's move in [#moves].
    public int move(int i) {
        return (int) origins[i] & MASK;
    }

    public Moves moves(int i) {
        return bundles[i];
    }

    public int parent(int i) {
        return (int) (origins[i] >>> PARENT_SHIFT);
    }

    /// Returns the index in the model of the candidate's action, or -1.
    public int action(int i) {
        return bundles[i].action(move(i));
    }

    /// Returns the index of the candidate's transition among those of its parent.
    int ordinal(int i) {
        return ((int) (origins[i] >>> ORDINAL_SHIFT) & MASK) + bundles[i].ordinalAt(move(i));
    }
}
