package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.FingerprintBatch;

import java.util.Arrays;

/// A batch of successor fingerprints that have not been looked up in the visited set yet.
///
/// Each entry records its parent state and transition, so that the successor can be built if it
/// is new.
public final class SuccessorCandidates {

    private static final int PARENT_INDEX_SHIFT = 48;
    private static final int TRANSITION_INDEX_SHIFT = 24;
    private static final int TRANSITION_INDEX_MASK = (1 << TRANSITION_INDEX_SHIFT) - 1;

    private final FingerprintBatch fingerprints;
    private Moves[] transitionGroups;
    private long[] encodedOrigins;

    SuccessorCandidates(int capacity) {
        fingerprints = new FingerprintBatch(capacity);
        transitionGroups = new Moves[capacity];
        encodedOrigins = new long[capacity];
    }

    int size() {
        return fingerprints.size();
    }

    public FingerprintBatch fingerprints() {
        return fingerprints;
    }

    void clear() {
        fingerprints.clear();
    }

    /// Ensures capacity for `additionalCount` entries, since [#add] does not grow the arrays.
    void ensureExtraCapacity(int additionalCount) {
        fingerprints.ensureExtraCapacity(additionalCount);
        if (fingerprints.size() + additionalCount > encodedOrigins.length) {
            int newCapacity = 2 * (fingerprints.size() + additionalCount);
            transitionGroups = Arrays.copyOf(transitionGroups, newCapacity);
            encodedOrigins = Arrays.copyOf(encodedOrigins, newCapacity);
        }
    }

    /// Encodes the origin that all moves of a bundle share.
    ///
    /// @param firstTransitionIndex the index of the bundle's first transition among those of the
    ///     parent
    static long encodeOrigin(int parentIndex, int firstTransitionIndex) {
        return (long) parentIndex << PARENT_INDEX_SHIFT
                | (long) firstTransitionIndex << TRANSITION_INDEX_SHIFT;
    }

    public void add(long fingerprint, Moves transitionGroup, long encodedOrigin, int indexInGroup) {
        int candidateIndex = fingerprints.size();
        transitionGroups[candidateIndex] = transitionGroup;
        encodedOrigins[candidateIndex] = encodedOrigin | indexInGroup;
        fingerprints.add(fingerprint);
    }

    /// Returns the index of the candidate's move in [#transitionGroupOf].
    public int indexInGroup(int candidateIndex) {
        return (int) encodedOrigins[candidateIndex] & TRANSITION_INDEX_MASK;
    }

    public Moves transitionGroupOf(int candidateIndex) {
        return transitionGroups[candidateIndex];
    }

    public int parentIndexOf(int candidateIndex) {
        return (int) (encodedOrigins[candidateIndex] >>> PARENT_INDEX_SHIFT);
    }

    /// Returns the index in the model of the candidate's action, or -1.
    public int actionIndexOf(int candidateIndex) {
        return transitionGroups[candidateIndex].action(indexInGroup(candidateIndex));
    }

    /// Returns the index of the candidate's transition among those of its parent.
    int transitionIndexOf(int candidateIndex) {
        return ((int) (encodedOrigins[candidateIndex] >>> TRANSITION_INDEX_SHIFT)
                        & TRANSITION_INDEX_MASK)
                + transitionGroups[candidateIndex].ordinalAt(indexInGroup(candidateIndex));
    }
}
