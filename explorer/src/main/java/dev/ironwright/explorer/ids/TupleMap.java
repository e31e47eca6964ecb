package dev.ironwright.explorer.ids;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/// A cache from short sequences of ids to ids, with lock-free reads. It is emptied when it reaches
/// its size limit.
public final class TupleMap {

    private static final VarHandle INTS = MethodHandles.arrayElementVarHandle(int[].class);

    private final int maxInts;
    private volatile Table table = new Table(1, 16);

    /// A sequence of ids. Trailing zeros are insignificant.
    public static final class Key {
        private int[] ids;
        private int length;
        private int significantLength;
        private long hash;

        /// @param capacity the expected number of ids, at least 1
        public Key(int capacity) {
            ids = new int[capacity];
        }

        public void add(int id) {
            if (length == ids.length) {
                ids = Arrays.copyOf(ids, 2 * length);
            }
            ids[length++] = id;
            if (id != 0) {
                significantLength = length;
                hash =
                        (Long.rotateLeft(hash, 29) + ((long) length << Integer.SIZE | id))
                                * 0x9E3779B97F4A7C15L;
            }
        }
    }

    /// An open-addressing table. An entry is its value plus 1, followed by `width` ids.
    private static final class Table {
        final int width;
        final int capacity;
        final int[] entries;
        int size;

        Table(int width, int capacity) {
            this.width = width;
            this.capacity = capacity;
            entries = new int[(width + 1) * capacity];
        }

        /// Returns the offset of a key's entry, or the complement of a free one.
        int find(Key key) {
            int index = (int) (key.hash >>> Integer.SIZE) & capacity - 1;
            while (true) {
                int offset = index * (width + 1);
                if ((int) INTS.getAcquire(entries, offset) == 0) {
                    return ~offset;
                }
                if (matches(offset + 1, key)) {
                    return offset;
                }
                index = index + 1 & capacity - 1;
            }
        }

        private boolean matches(int offset, Key key) {
            for (int i = 0; i < width; i++) {
                if (entries[offset + i] != (i < key.significantLength ? key.ids[i] : 0)) {
                    return false;
                }
            }
            return true;
        }

        boolean add(Key key, int value) {
            int offset = ~find(key);
            if (offset < 0) {
                return false;
            }
            System.arraycopy(key.ids, 0, entries, offset + 1, key.significantLength);
            INTS.setRelease(entries, offset, value + 1);
            size++;
            return true;
        }

        void copyTo(Table target) {
            var key = new Key(width);
            for (int offset = 0; offset < entries.length; offset += width + 1) {
                if (entries[offset] != 0) {
                    key.length = 0;
                    key.significantLength = 0;
                    key.hash = 0;
                    for (int i = 1; i <= width; i++) {
                        key.add(entries[offset + i]);
                    }
                    var _ = target.add(key, entries[offset] - 1);
                }
            }
        }
    }

    /// @param maxInts the size limit of the table, in 32-bit words
    public TupleMap(int maxInts) {
        this.maxInts = maxInts;
    }

    /// Returns the value of a key, or [PairMap#ABSENT].
    public int get(Key key) {
        var current = table;
        int offset = key.significantLength > current.width ? -1 : current.find(key);
        return offset < 0 ? PairMap.ABSENT : current.entries[offset] - 1;
    }

    /// Adds an entry. Returns false if the key is present already.
    public synchronized boolean put(Key key, int value) {
        var current = table;
        boolean mustGrow = 4L * current.size >= 3L * current.capacity;
        if (mustGrow || key.significantLength > current.width) {
            int width = Math.max(current.width, key.significantLength);
            int capacity = mustGrow ? 2 * current.capacity : current.capacity;
            if ((width + 1L) * capacity <= maxInts) {
                var grownTable = new Table(width, capacity);
                current.copyTo(grownTable);
                current = grownTable;
            } else {
                current =
                        new Table(width, Math.max(4, Integer.highestOneBit(maxInts / (width + 1))));
            }
            table = current;
        }
        return current.add(key, value);
    }
}
