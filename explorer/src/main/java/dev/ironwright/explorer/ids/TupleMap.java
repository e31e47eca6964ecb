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
        private int significant;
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
                significant = length;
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
                int at = index * (width + 1);
                if ((int) INTS.getAcquire(entries, at) == 0) {
                    return ~at;
                }
                if (matches(at + 1, key)) {
                    return at;
                }
                index = index + 1 & capacity - 1;
            }
        }

        private boolean matches(int at, Key key) {
            for (int i = 0; i < width; i++) {
                if (entries[at + i] != (i < key.significant ? key.ids[i] : 0)) {
                    return false;
                }
            }
            return true;
        }

        boolean add(Key key, int value) {
            int at = ~find(key);
            if (at < 0) {
                return false;
            }
            System.arraycopy(key.ids, 0, entries, at + 1, key.significant);
            INTS.setRelease(entries, at, value + 1);
            size++;
            return true;
        }

        void copyTo(Table other) {
            var key = new Key(width);
            for (int at = 0; at < entries.length; at += width + 1) {
                if (entries[at] != 0) {
                    key.length = 0;
                    key.significant = 0;
                    key.hash = 0;
                    for (int i = 1; i <= width; i++) {
                        key.add(entries[at + i]);
                    }
                    var _ = other.add(key, entries[at] - 1);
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
        var now = table;
        int at = key.significant > now.width ? -1 : now.find(key);
        return at < 0 ? PairMap.ABSENT : now.entries[at] - 1;
    }

    /// Adds an entry. Returns false if the key is present already.
    public synchronized boolean put(Key key, int value) {
        var now = table;
        boolean full = 4L * now.size >= 3L * now.capacity;
        if (full || key.significant > now.width) {
            int width = Math.max(now.width, key.significant);
            int capacity = full ? 2 * now.capacity : now.capacity;
            if ((width + 1L) * capacity <= maxInts) {
                var larger = new Table(width, capacity);
                now.copyTo(larger);
                now = larger;
            } else {
                now = new Table(width, Math.max(4, Integer.highestOneBit(maxInts / (width + 1))));
            }
            table = now;
        }
        return now.add(key, value);
    }
}
