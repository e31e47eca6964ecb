package dev.ironwright.explorer.store;

import java.util.Arrays;

/// The values of the states of a [Chunk] that are not interned. They stay on the heap until the
/// chunk is expanded, even if the chunk spills to disk.
public final class ChunkValues {

    private final int[] slots;
    private Object[] values;

    /// @param slots the slots whose values are stored here instead of in the packed states
    ChunkValues(int[] slots) {
        this.slots = slots;
        values = new Object[16 * slots.length];
    }

    /// Returns the number of slots.
    public int slots() {
        return slots.length;
    }

    /// Returns the `i`-th slot.
    public int slot(int i) {
        return slots[i];
    }

    /// Returns the value of the `i`-th slot in the state with this index.
    public Object value(int index, int i) {
        return values[index * slots.length + i];
    }

    /// Stores the values of the state with this index, which must follow the previous one.
    void set(int index, Object[] stateValues) {
        int offset = index * slots.length;
        if (offset == values.length) {
            values = Arrays.copyOf(values, 4 * offset);
        }
        for (int i = 0; i < slots.length; i++) {
            values[offset + i] = stateValues[i];
        }
    }
}
