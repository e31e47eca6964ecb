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

    private static final VarHandle KEY_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle MATRIX_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);
    private static final long EMPTY_KEY = 0;

    /// The maximum number of matrix cells per entry, at which a hash table needs as much
    /// memory.
    private static final int MAX_MATRIX_SIZE_PER_ENTRY = 8;

    private static final int ALWAYS_DENSE_MATRIX_SIZE = 1 << 10;

    private static final PairStorage EMPTY_STORAGE = new PairStorage();

    private volatile PairStorage storage = EMPTY_STORAGE;
    private int size;
    private int maxFirstKey;
    private int maxSecondKey;

    /// The storage of the map: a matrix indexed by both keys, or an open-addressing hash table.
    private static final class PairStorage {

        /// The value of each pair plus 1, indexed by the first id and then the second.
        final int[] denseValueMatrix;

        /// The exclusive upper limits of the ids in the matrix; 0 if pairs are hashed.
        final int firstKeyLimit;

        final int secondKeyLimit;
        final int secondKeyBits;

        /// Each key is followed by its value, so that both are in one cache line.
        final long[] hashTableEntries;

        final int hashShift;

        /// Creates storage without capacity, because many maps stay empty.
        PairStorage() {
            denseValueMatrix = new int[0];
            firstKeyLimit = 0;
            secondKeyLimit = 0;
            secondKeyBits = 0;
            hashTableEntries = new long[0];
            hashShift = 0;
        }

        PairStorage(int firstKeyBits, int secondKeyBits) {
            denseValueMatrix = new int[1 << firstKeyBits + secondKeyBits];
            firstKeyLimit = 1 << firstKeyBits;
            secondKeyLimit = 1 << secondKeyBits;
            this.secondKeyBits = secondKeyBits;
            hashTableEntries = new long[0];
            hashShift = 0;
        }

        PairStorage(int capacity) {
            denseValueMatrix = new int[0];
            firstKeyLimit = 0;
            secondKeyLimit = 0;
            secondKeyBits = 0;
            hashTableEntries = new long[2 * capacity];
            hashShift = Long.SIZE - Integer.numberOfTrailingZeros(capacity);
        }

        int get(int firstKey, int secondKey) {
            if (firstKey < firstKeyLimit && secondKey < secondKeyLimit) {
                return (int)
                                MATRIX_ARRAY_HANDLE.getAcquire(
                                        denseValueMatrix, firstKey << secondKeyBits | secondKey)
                        - 1;
            }
            return hashTableEntries.length == 0
                    ? ABSENT
                    : getFromHashTable(packKeys(firstKey, secondKey));
        }

        private int getFromHashTable(long packedKey) {
            int index = indexOf(packedKey);
            return index < 0 ? ABSENT : (int) hashTableEntries[index + 1];
        }

        /// Returns the table index of a key. If the key is absent, returns `~index` of the
        /// empty slot where it belongs.
        ///
        /// Each slot's key is read only once, with acquire semantics. A second, plain read
        /// could see a newly inserted key without its value.
        private int indexOf(long packedKey) {
            var table = hashTableEntries;
            int indexMask = table.length - 1;
            int index = 2 * (int) (xorFoldHalves(packedKey) * 0x9E3779B97F4A7C15L >>> hashShift);
            long storedKey = (long) KEY_ARRAY_HANDLE.getAcquire(table, index);
            while (storedKey != EMPTY_KEY) {
                if (storedKey == packedKey) {
                    return index;
                }
                index = (index + 2) & indexMask;
                storedKey = (long) KEY_ARRAY_HANDLE.getAcquire(table, index);
            }
            return ~index;
        }

        /// Mixes the upper half of a key into the lower half. A key packs two ids that often
        /// increase together, and such keys would cluster under multiplicative hashing alone.
        private static long xorFoldHalves(long packedKey) {
            return packedKey ^ packedKey >>> Integer.SIZE;
        }

        private static long packKeys(int firstKey, int secondKey) {
            return ((long) firstKey << 32 | secondKey) + 1;
        }

        boolean hasRoomFor(int firstKey, int secondKey, int entryCount) {
            return firstKey < firstKeyLimit && secondKey < secondKeyLimit
                    || 4L * entryCount <= hashTableEntries.length;
        }

        void put(int firstKey, int secondKey, int value) {
            if (hashTableEntries.length == 0) {
                MATRIX_ARRAY_HANDLE.setRelease(
                        denseValueMatrix, firstKey << secondKeyBits | secondKey, value + 1);
                return;
            }
            long packedKey = packKeys(firstKey, secondKey);
            int index = ~indexOf(packedKey);
            hashTableEntries[index + 1] = value;
            KEY_ARRAY_HANDLE.setRelease(hashTableEntries, index, packedKey);
        }

        void forEach(Visitor visitor) {
            for (int i = 0; i < denseValueMatrix.length; i++) {
                if (denseValueMatrix[i] != 0) {
                    visitor.visit(
                            i >>> secondKeyBits, i & secondKeyLimit - 1, denseValueMatrix[i] - 1);
                }
            }
            for (int i = 0; i < hashTableEntries.length; i += 2) {
                if (hashTableEntries[i] != EMPTY_KEY) {
                    long packedKey = hashTableEntries[i] - 1;
                    visitor.visit(
                            (int) (packedKey >>> 32),
                            (int) packedKey,
                            (int) hashTableEntries[i + 1]);
                }
            }
        }
    }

    /// A callback that receives the two keys and the value of each map entry.
    @FunctionalInterface
    public interface Visitor {
        void visit(int firstKey, int secondKey, int value);
    }

    /// Visits every entry. The caller must hold the lock of the tables.
    public void forEach(Visitor visitor) {
        storage.forEach(visitor);
    }

    /// The value of a pair of ids that are not negative, or [#ABSENT].
    public int get(int firstKey, int secondKey) {
        return storage.get(firstKey, secondKey);
    }

    /// Adds a pair that is not present yet. The caller must hold the lock of the tables.
    public void put(int firstKey, int secondKey, int value) {
        size++;
        maxFirstKey = Math.max(maxFirstKey, firstKey);
        maxSecondKey = Math.max(maxSecondKey, secondKey);
        var currentStorage = storage;
        if (!currentStorage.hasRoomFor(firstKey, secondKey, size)) {
            currentStorage = newLargerStorage();
            storage.forEach(currentStorage::put);
            storage = currentStorage;
        }
        currentStorage.put(firstKey, secondKey, value);
    }

    private PairStorage newLargerStorage() {
        int firstKeyBits = bitsNeededFor(maxFirstKey);
        int secondKeyBits = bitsNeededFor(maxSecondKey);
        if (1L << firstKeyBits + secondKeyBits
                <= Math.max(ALWAYS_DENSE_MATRIX_SIZE, (long) MAX_MATRIX_SIZE_PER_ENTRY * size)) {
            return new PairStorage(firstKeyBits, secondKeyBits);
        }
        return new PairStorage(Math.max(16, 2 * Integer.highestOneBit(2 * size - 1)));
    }

    private static int bitsNeededFor(int maxId) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(maxId);
    }

    public int size() {
        return size;
    }
}
