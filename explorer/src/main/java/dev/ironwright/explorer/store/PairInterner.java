package dev.ironwright.explorer.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Interns pairs of ints as unique negative numbers, for the nodes of a [StateTree].
///
/// Thread-safe. Lookups take no lock, and insertions lock one stripe of the table.
final class PairInterner {

    private static final int STRIPE_COUNT = 1 << 6;
    private static final int INITIAL_CAPACITY = 1 << 6;
    private static final VarHandle KEY_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(long[].class);

    private final AtomicInteger nextId;
    private final Stripe[] stripes =
            IntStream.range(0, STRIPE_COUNT).mapToObj(_ -> new Stripe()).toArray(Stripe[]::new);

    /// @param nextId the number generator, which tables can share to keep their numbers disjoint
    PairInterner(AtomicInteger nextId) {
        this.nextId = nextId;
    }

    /// An open-addressing hash table, stored as parallel arrays of pairs and their numbers.
    private static final class PairTable {
        final long[] packedPairs;
        final int[] pairIds;

        PairTable(int capacity) {
            packedPairs = new long[capacity];
            pairIds = new int[capacity];
        }

        /// The pair's number, or 0.
        int findId(long packedPair, long hash) {
            for (int index = homeSlot(hash);
                    ;
                    index = index + 1 == packedPairs.length ? 0 : index + 1) {
                long storedPair = (long) KEY_ARRAY_HANDLE.getAcquire(packedPairs, index);
                if (storedPair == packedPair) {
                    return pairIds[index];
                }
                if (storedPair == 0) {
                    return 0;
                }
            }
        }

        private int homeSlot(long hash) {
            return (int) ((hash & 0xFFFFFFFFL) * packedPairs.length >>> Integer.SIZE);
        }

        void put(long packedPair, long hash, int pairId) {
            int index = homeSlot(hash);
            while (packedPairs[index] != 0) {
                index = index + 1 == packedPairs.length ? 0 : index + 1;
            }
            pairIds[index] = pairId;
            KEY_ARRAY_HANDLE.setRelease(packedPairs, index, packedPair);
        }
    }

    private final class Stripe {
        private volatile PairTable table = new PairTable(INITIAL_CAPACITY);
        private int size;

        int intern(long packedPair, long hash) {
            int existingId = table.findId(packedPair, hash);
            return existingId != 0 ? existingId : add(packedPair, hash);
        }

        private synchronized int add(long packedPair, long hash) {
            int existingId = table.findId(packedPair, hash);
            if (existingId != 0) {
                return existingId;
            }
            if (size == table.packedPairs.length / 4 * 3) {
                grow();
            }
            int pairId = nextId.getAndDecrement();
            if (pairId >= 0) {
                throw new OutOfMemoryError("the exact state store has run out of 32-bit node ids");
            }
            table.put(packedPair, hash, pairId);
            size++;
            return pairId;
        }

        private void grow() {
            var oldTable = table;
            var grownTable =
                    new PairTable(
                            oldTable.packedPairs.length
                                    + Math.max(INITIAL_CAPACITY, oldTable.packedPairs.length / 2));
            for (int index = 0; index < oldTable.packedPairs.length; index++) {
                if (oldTable.packedPairs[index] != 0) {
                    grownTable.put(
                            oldTable.packedPairs[index],
                            mixBits(oldTable.packedPairs[index]),
                            oldTable.pairIds[index]);
                }
            }
            table = grownTable;
        }

        long memoryBytes() {
            return (long) table.packedPairs.length * (Long.BYTES + Integer.BYTES);
        }
    }

    /// Returns the number of a pair. `right` must not be 0.
    int intern(int left, int right) {
        long packedPair = (long) left << Integer.SIZE | right & 0xFFFFFFFFL;
        long hash = mixBits(packedPair);
        return stripes[(int) (hash >>> Long.SIZE - 6)].intern(packedPair, hash);
    }

    /// A bijective 64-bit mixing function.
    static long mixBits(long packedPair) {
        long hash = (packedPair ^ packedPair >>> 32) * 0x9E3779B97F4A7C15L;
        hash = (hash ^ hash >>> 29) * 0xBF58476D1CE4E5B9L;
        return hash ^ hash >>> 32;
    }

    /// The memory that they take, in bytes.
    long memoryBytes() {
        return Stream.of(stripes).mapToLong(Stripe::memoryBytes).sum();
    }
}
