package dev.ironwright.explorer.store;

import java.util.Arrays;

/// The values of the states of a [StateChunk] that are not interned. They stay on the heap until
/// the chunk is expanded, even if the chunk spills to disk.
public final class UninternedChunkValues {

    private final int[] uninternedSlots;
    private Object[] flattenedValues;
    private long[] flattenedWords;

    /// @param uninternedSlots the slots whose values are stored here instead of in the packed
    ///     states
    UninternedChunkValues(int[] uninternedSlots) {
        this.uninternedSlots = uninternedSlots;
        flattenedValues = new Object[16 * uninternedSlots.length];
        flattenedWords = new long[flattenedValues.length];
    }

    /// Returns the number of slots.
    public int slotCount() {
        return uninternedSlots.length;
    }

    /// Returns the `slotPosition`-th slot.
    public int slotAt(int slotPosition) {
        return uninternedSlots[slotPosition];
    }

    /// Returns the value of the `slotPosition`-th slot in the state with this index.
    public Object valueAt(int stateIndex, int slotPosition) {
        return flattenedValues[stateIndex * uninternedSlots.length + slotPosition];
    }

    /// Returns what that value contributes to the fingerprint.
    public long wordAt(int stateIndex, int slotPosition) {
        return flattenedWords[stateIndex * uninternedSlots.length + slotPosition];
    }

    /// Stores the values of the state with this index, which must follow the previous one.
    void setStateValues(int stateIndex, Object[] stateValues) {
        int stateOffset = stateIndex * uninternedSlots.length;
        if (stateOffset == flattenedValues.length) {
            flattenedValues = Arrays.copyOf(flattenedValues, 4 * stateOffset);
            flattenedWords = Arrays.copyOf(flattenedWords, 4 * stateOffset);
        }
        for (int slotPosition = 0; slotPosition < uninternedSlots.length; slotPosition++) {
            flattenedValues[stateOffset + slotPosition] = stateValues[slotPosition];
        }
    }

    /// Stores the words of the values that were stored last.
    public void setStateWords(int stateIndex, long[] words) {
        for (int i = 0; i < words.length; i++) {
            flattenedWords[stateIndex * words.length + i] = words[i];
        }
    }
}
