package dev.ironwright.invariants.induction.lemma;

import org.jspecify.annotations.Nullable;

/// The current values of a lemma's variables. Terms use its versions to cache their values.
final class Binding {
    /// The index of the variable that holds the bounds; the components precede it.
    static final int BOUNDS = 3;

    private final @Nullable Object[] values = new Object[BOUNDS + 1];
    private final long[] versions = new long[1 << (BOUNDS + 1)];
    private long changeCount;

    @SuppressWarnings("ReferenceEquality")
    void set(int variable, Object value) {
        if (values[variable] != value) {
            values[variable] = value;
            changeCount++;
            for (int mask = 0; mask < versions.length; mask++) {
                versions[mask] = (mask >> variable & 1) == 0 ? versions[mask] : changeCount;
            }
        }
    }

    @Nullable Object get(int variable) {
        return values[variable];
    }

    /// Returns a number that changes whenever one of a set of variables does.
    long version(int variables) {
        return versions[variables];
    }
}
