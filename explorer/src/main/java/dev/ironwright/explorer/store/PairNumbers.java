package dev.ironwright.explorer.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Interns pairs of ints as unique negative numbers, for the nodes of a [StateTree].
///
/// Thread-safe. Lookups take no lock, and insertions lock one stripe of the table.
final class PairNumbers {

    private static final int STRIPES = 1 << 6;
    private static final int INITIAL_CAPACITY = 1 << 6;
    private static final VarHandle KEYS = MethodHandles.arrayElementVarHandle(long[].class);

    private final AtomicInteger next;
    private final Stripe[] stripes =
            IntStream.range(0, STRIPES).mapToObj(_ -> new Stripe()).toArray(Stripe[]::new);

    /// @param next the number generator, which tables can share to keep their numbers disjoint
    PairNumbers(AtomicInteger next) {
        this.next = next;
    }

    /// An open-addressing hash table, stored as parallel arrays of pairs and their numbers.
    private static final class Slots {
        final long[] keys;
        final int[] numbers;

        Slots(int length) {
            keys = new long[length];
            numbers = new int[length];
        }

        /// The pair's number, or 0.
        int find(long key, long hash) {
            for (int index = homeSlot(hash); ; index = index + 1 == keys.length ? 0 : index + 1) {
                long storedKey = (long) KEYS.getAcquire(keys, index);
                if (storedKey == key) {
                    return numbers[index];
                }
                if (storedKey == 0) {
                    return 0;
                }
            }
        }

        private int homeSlot(long hash) {
            return (int) ((hash & 0xFFFFFFFFL) * keys.length >>> Integer.SIZE);
        }

        void put(long key, long hash, int number) {
            int index = homeSlot(hash);
            while (keys[index] != 0) {
                index = index + 1 == keys.length ? 0 : index + 1;
            }
            numbers[index] = number;
            KEYS.setRelease(keys, index, key);
        }
    }

    private final class Stripe {
        private volatile Slots slots = new Slots(INITIAL_CAPACITY);
        private int size;

        int number(long key, long hash) {
            int existingNumber = slots.find(key, hash);
            return existingNumber != 0 ? existingNumber : add(key, hash);
        }

        private synchronized int add(long key, long hash) {
            int existingNumber = slots.find(key, hash);
            if (existingNumber != 0) {
                return existingNumber;
            }
            if (size == slots.keys.length / 4 * 3) {
                grow();
            }
            int number = next.getAndDecrement();
            if (number >= 0) {
                throw new OutOfMemoryError("the exact state store has run out of 32-bit node ids");
            }
            slots.put(key, hash, number);
            size++;
            return number;
        }

        private void grow() {
            var oldSlots = slots;
            var grownSlots =
                    new Slots(
                            oldSlots.keys.length
                                    + Math.max(INITIAL_CAPACITY, oldSlots.keys.length / 2));
            for (int index = 0; index < oldSlots.keys.length; index++) {
                if (oldSlots.keys[index] != 0) {
                    grownSlots.put(
                            oldSlots.keys[index],
                            mix(oldSlots.keys[index]),
                            oldSlots.numbers[index]);
                }
            }
            slots = grownSlots;
        }

        long bytes() {
            return (long) slots.keys.length * (Long.BYTES + Integer.BYTES);
        }
    }

    /// Returns the number of a pair. `second` must not be 0.
    int number(int first, int second) {
        long key = (long) first << Integer.SIZE | second & 0xFFFFFFFFL;
        long hash = mix(key);
        return stripes[(int) (hash >>> Long.SIZE - 6)].number(key, hash);
    }

    /// A bijective 64-bit mixing function.
    static long mix(long key) {
        long hash = (key ^ key >>> 32) * 0x9E3779B97F4A7C15L;
        hash = (hash ^ hash >>> 29) * 0xBF58476D1CE4E5B9L;
        return hash ^ hash >>> 32;
    }

    /// The memory that they take, in bytes.
    long bytes() {
        return Stream.of(stripes).mapToLong(Stripe::bytes).sum();
    }
}
