package dev.ironwright.explorer.ids;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// A map from pairs of non-negative ints to ints, with lock-free reads and one writer at a
/// time.
///
/// Entries are immutable, and resizing publishes a copy, so a stale reader at worst misses an
/// entry and retries under the lock. Dense keys index a matrix directly; sparse keys are
/// hashed.
public final class PairMap {

    /// The result of [#get] for a missing pair.
    public static final int ABSENT = -1;

    private static final VarHandle KEYS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle CELLS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final long EMPTY = 0;

    /// The maximum number of matrix cells per entry, at which a hash table needs as much
    /// memory.
    private static final int MAX_CELLS_PER_ENTRY = 8;

    private static final int ALWAYS_DENSE_CELLS = 1 << 10;

    private static final Slots NONE = new Slots();

    private volatile Slots slots = NONE;
    private int size;
    private int maxA;
    private int maxB;

    /// The storage of the map: a matrix indexed by both keys, or an open-addressing hash table.
    private static final class Slots {

        /// The value of each pair plus 1, indexed by the first id and then the second.
        final int[] matrix;

        /// The exclusive upper limits of the ids in the matrix; 0 if pairs are hashed.
        final int aLimit;

        final int bLimit;
        final int bBits;

        /// Each key is followed by its value, so that both are in one cache line.
        final long[] pairs;

        final int shift;

        /// Creates storage without capacity, because many maps stay empty.
        Slots() {
            matrix = new int[0];
            aLimit = 0;
            bLimit = 0;
            bBits = 0;
            pairs = new long[0];
            shift = 0;
        }

        Slots(int aBits, int bBits) {
            matrix = new int[1 << aBits + bBits];
            aLimit = 1 << aBits;
            bLimit = 1 << bBits;
            this.bBits = bBits;
            pairs = new long[0];
            shift = 0;
        }

        Slots(int capacity) {
            matrix = new int[0];
            aLimit = 0;
            bLimit = 0;
            bBits = 0;
            pairs = new long[2 * capacity];
            shift = Long.SIZE - Integer.numberOfTrailingZeros(capacity);
        }

        int get(int a, int b) {
            if (a < aLimit && b < bLimit) {
                return (int) CELLS.getAcquire(matrix, a << bBits | b) - 1;
            }
            return pairs.length == 0 ? ABSENT : getHashed(key(a, b));
        }

        private int getHashed(long key) {
            int index = indexOf(key);
            return index < 0 ? ABSENT : (int) pairs[index + 1];
        }

        /// Returns the table index of a key. If the key is absent, returns `~index` of the
        /// empty slot where it belongs.
        ///
        /// Each slot's key is read only once, with acquire semantics. A second, plain read
        /// could see a newly inserted key without its value.
        private int indexOf(long key) {
            var table = pairs;
            int mask = table.length - 1;
            int index = 2 * (int) (foldHalves(key) * 0x9E3779B97F4A7C15L >>> shift);
            long storedKey = (long) KEYS.getAcquire(table, index);
            while (storedKey != EMPTY) {
                if (storedKey == key) {
                    return index;
                }
                index = (index + 2) & mask;
                storedKey = (long) KEYS.getAcquire(table, index);
            }
            return ~index;
        }

        /// Mixes the upper half of a key into the lower half. A key packs two ids that often
        /// increase together, and such keys would cluster under multiplicative hashing alone.
        private static long foldHalves(long key) {
            return key ^ key >>> Integer.SIZE;
        }

        private static long key(int a, int b) {
            return ((long) a << 32 | b) + 1;
        }

        boolean hasRoomFor(int a, int b, int size) {
            return a < aLimit && b < bLimit || 4L * size <= pairs.length;
        }

        void put(int a, int b, int value) {
            if (pairs.length == 0) {
                CELLS.setRelease(matrix, a << bBits | b, value + 1);
                return;
            }
            long key = key(a, b);
            int index = ~indexOf(key);
            pairs[index + 1] = value;
            KEYS.setRelease(pairs, index, key);
        }

        void forEach(Visitor visitor) {
            for (int i = 0; i < matrix.length; i++) {
                if (matrix[i] != 0) {
                    visitor.visit(i >>> bBits, i & bLimit - 1, matrix[i] - 1);
                }
            }
            for (int i = 0; i < pairs.length; i += 2) {
                if (pairs[i] != EMPTY) {
                    long key = pairs[i] - 1;
                    visitor.visit((int) (key >>> 32), (int) key, (int) pairs[i + 1]);
                }
            }
        }
    }

    /// A callback that receives the two keys and the value of each map entry.
    @FunctionalInterface
    public interface Visitor {
        void visit(int a, int b, int value);
    }

    /// Visits every entry. The caller must hold the lock of the tables.
    public void forEach(Visitor visitor) {
        slots.forEach(visitor);
    }

    /// The value of a pair of ids that are not negative, or [#ABSENT].
    public int get(int a, int b) {
        return slots.get(a, b);
    }

    /// Adds a pair that is not present yet. The caller must hold the lock of the tables.
    public void put(int a, int b, int value) {
        size++;
        maxA = Math.max(maxA, a);
        maxB = Math.max(maxB, b);
        var current = slots;
        if (!current.hasRoomFor(a, b, size)) {
            current = grownSlots();
            slots.forEach(current::put);
            slots = current;
        }
        current.put(a, b, value);
    }

    private Slots grownSlots() {
        int aBits = bitsOf(maxA);
        int bBits = bitsOf(maxB);
        if (1L << aBits + bBits
                <= Math.max(ALWAYS_DENSE_CELLS, (long) MAX_CELLS_PER_ENTRY * size)) {
            return new Slots(aBits, bBits);
        }
        return new Slots(Math.max(16, 2 * Integer.highestOneBit(2 * size - 1)));
    }

    private static int bitsOf(int maxId) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(maxId);
    }

    public int size() {
        return size;
    }
}
