package dev.ironwright.invariants.induction.lemma;

import org.jspecify.annotations.Nullable;

/// The current values of a lemma's variables. Terms use its versions to cache their values.
final class VariableBinding {
    /// The index of the variable that holds the bounds; the components precede it.
    static final int BOUNDS_VARIABLE_INDEX = 3;

    private final @Nullable Object[] variableValues = new Object[BOUNDS_VARIABLE_INDEX + 1];
    private final long[] versionsByMask = new long[1 << (BOUNDS_VARIABLE_INDEX + 1)];
    private long changeCount;

    @SuppressWarnings("ReferenceEquality")
    void set(int variableIndex, Object value) {
        if (variableValues[variableIndex] != value) {
            variableValues[variableIndex] = value;
            changeCount++;
            for (int variableMask = 0; variableMask < versionsByMask.length; variableMask++) {
                versionsByMask[variableMask] =
                        (variableMask >> variableIndex & 1) == 0
                                ? versionsByMask[variableMask]
                                : changeCount;
            }
        }
    }

    @Nullable Object get(int variableIndex) {
        return variableValues[variableIndex];
    }

    /// Returns a number that changes whenever one of a set of variables does.
    long version(int variableMask) {
        return versionsByMask[variableMask];
    }
}
