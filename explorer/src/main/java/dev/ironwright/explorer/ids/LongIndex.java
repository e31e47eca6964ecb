package dev.ironwright.explorer.ids;

import com.google.errorprone.annotations.CanIgnoreReturnValue;

import java.util.Arrays;

/// Numbers distinct, well-mixed hashes in order of insertion, without boxing them.
public final class LongIndex {

    private long[] keys = new long[64];

    /// An open-addressing table of each key's number plus 1.
    private int[] table = new int[128];

    private int size;

    /// Returns the number of a key, which is the previous [#size] if the key is new.
    @CanIgnoreReturnValue
    public int add(long key) {
        int slot = slotOf(key);
        if (table[slot] != 0) {
            return table[slot] - 1;
        }
        keys[size++] = key;
        table[slot] = size;
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
            table = new int[4 * size];
            for (int i = 0; i < size; i++) {
                table[slotOf(keys[i])] = i + 1;
            }
        }
        return size - 1;
    }

    private int slotOf(long key) {
        int mask = table.length - 1;
        int slot = (int) key & mask;
        while (table[slot] != 0 && keys[table[slot] - 1] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    public boolean contains(long key) {
        return table[slotOf(key)] != 0;
    }

    public long key(int number) {
        return keys[number];
    }

    public int size() {
        return size;
    }
}
