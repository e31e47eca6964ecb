package dev.ironwright.explorer.ids;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/// A cache from short sequences of ids to ids, with lock-free reads. It is emptied when it reaches
/// its size limit.
public final class IdSequenceCache {

    private static final VarHandle INT_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);

    private final int maxTableInts;
    private volatile HashTable table = new HashTable(1, 16);

    /// A sequence of ids. Trailing zeros are insignificant.
    public static final class IdSequenceKey {
        private int[] ids;
        private int length;
        private int lengthWithoutTrailingZeros;
        private long hash;

        /// @param capacity the expected number of ids, at least 1
        public IdSequenceKey(int capacity) {
            ids = new int[capacity];
        }

        public void add(int id) {
            if (length == ids.length) {
                ids = Arrays.copyOf(ids, 2 * length);
            }
            ids[length++] = id;
            if (id != 0) {
                lengthWithoutTrailingZeros = length;
                hash =
                        (Long.rotateLeft(hash, 29) + ((long) length << Integer.SIZE | id))
                                * 0x9E3779B97F4A7C15L;
            }
        }
    }

    /// An open-addressing table. An entry is its value plus 1, followed by `idsPerKey` ids.
    private static final class HashTable {
        final int idsPerKey;
        final int capacity;
        final int[] entries;
        int size;

        HashTable(int idsPerKey, int capacity) {
            this.idsPerKey = idsPerKey;
            this.capacity = capacity;
            entries = new int[(idsPerKey + 1) * capacity];
        }

        /// Returns the offset of a key's entry, or the complement of a free one.
        int findEntryOffset(IdSequenceKey key) {
            int index = (int) (key.hash >>> Integer.SIZE) & capacity - 1;
            while (true) {
                int entryOffset = index * (idsPerKey + 1);
                if ((int) INT_ARRAY_HANDLE.getAcquire(entries, entryOffset) == 0) {
                    return ~entryOffset;
                }
                if (keyMatchesAt(entryOffset + 1, key)) {
                    return entryOffset;
                }
                index = index + 1 & capacity - 1;
            }
        }

        private boolean keyMatchesAt(int entryOffset, IdSequenceKey key) {
            for (int i = 0; i < idsPerKey; i++) {
                if (entries[entryOffset + i]
                        != (i < key.lengthWithoutTrailingZeros ? key.ids[i] : 0)) {
                    return false;
                }
            }
            return true;
        }

        boolean add(IdSequenceKey key, int value) {
            int entryOffset = ~findEntryOffset(key);
            if (entryOffset < 0) {
                return false;
            }
            System.arraycopy(key.ids, 0, entries, entryOffset + 1, key.lengthWithoutTrailingZeros);
            INT_ARRAY_HANDLE.setRelease(entries, entryOffset, value + 1);
            size++;
            return true;
        }

        void copyTo(HashTable targetTable) {
            var key = new IdSequenceKey(idsPerKey);
            for (int entryOffset = 0; entryOffset < entries.length; entryOffset += idsPerKey + 1) {
                if (entries[entryOffset] != 0) {
                    key.length = 0;
                    key.lengthWithoutTrailingZeros = 0;
                    key.hash = 0;
                    for (int i = 1; i <= idsPerKey; i++) {
                        key.add(entries[entryOffset + i]);
                    }
                    var _ = targetTable.add(key, entries[entryOffset] - 1);
                }
            }
        }
    }

    /// @param maxTableInts the size limit of the table, in 32-bit words
    public IdSequenceCache(int maxTableInts) {
        this.maxTableInts = maxTableInts;
    }

    /// Returns the value of a key, or [PairMap#ABSENT].
    public int get(IdSequenceKey key) {
        var currentTable = table;
        int entryOffset =
                key.lengthWithoutTrailingZeros > currentTable.idsPerKey
                        ? -1
                        : currentTable.findEntryOffset(key);
        return entryOffset < 0 ? PairMap.ABSENT : currentTable.entries[entryOffset] - 1;
    }

    /// Adds an entry. Returns false if the key is present already.
    public synchronized boolean put(IdSequenceKey key, int value) {
        var currentTable = table;
        boolean mustGrow = 4L * currentTable.size >= 3L * currentTable.capacity;
        if (mustGrow || key.lengthWithoutTrailingZeros > currentTable.idsPerKey) {
            int idsPerKey = Math.max(currentTable.idsPerKey, key.lengthWithoutTrailingZeros);
            int capacity = mustGrow ? 2 * currentTable.capacity : currentTable.capacity;
            if ((idsPerKey + 1L) * capacity <= maxTableInts) {
                var grownTable = new HashTable(idsPerKey, capacity);
                currentTable.copyTo(grownTable);
                currentTable = grownTable;
            } else {
                currentTable =
                        new HashTable(
                                idsPerKey,
                                Math.max(4, Integer.highestOneBit(maxTableInts / (idsPerKey + 1))));
            }
            table = currentTable;
        }
        return currentTable.add(key, value);
    }
}
