package dev.ironwright.explorer.store;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/// The visited set: a concurrent, off-heap hash set of 64-bit state fingerprints. States with
/// equal fingerprints count as one; see [dev.ironwright.explorer.Census#collisionProbability].
///
/// The set uses open addressing in segments selected by the high bits of the hash. Address
/// space is reserved up front, so each segment grows in place without blocking the others.
/// Entries are kept sorted (Amble and Knuth, *Ordered hash tables*, 1974), which makes misses
/// as fast as hits and permits a load factor of 92%.
///
/// Lookups take no lock. An insertion shifts entries forward, writing each new slot before
/// overwriting the old one, so a forward scan can miss an entry only during a resize. Every
/// miss is rechecked under the segment's lock before inserting. The `open-addressing` sample
/// models this algorithm.
public final class FingerprintSet implements VisitedSet {

    private static final int SEGMENT_BITS = 6;
    static final int SEGMENTS = 1 << SEGMENT_BITS;
    private static final long INITIAL_SLOTS = 1 << 9;

    /// The slot count at which a segment switches to huge pages.
    private static final long HUGE_PAGE_SLOTS = ReservedMemory.HUGE_PAGE / JAVA_LONG.byteSize();

    /// Segments up to this size (1 GiB in total) are tuned for speed, larger ones for memory.
    private static final long SMALL_SEGMENT_SLOTS = 1 << 21;

    /// Segments below this size (64 MiB in total) stay sparse and double, so that insertions shift
    /// and resizes move fewer entries.
    private static final long TINY_SEGMENT_SLOTS = 1 << 16;

    /// The maximum number of overflow slots at the end of a segment.
    private static final long MAX_OVERFLOW = 1 << 9;

    /// The Fibonacci hashing multiplier: the odd number nearest to 2^64 divided by the golden
    /// ratio.
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /// `HASH_MULTIPLIER * SPREAD_INVERSE` is 1.
    private static final long HASH_MULTIPLIER_INVERSE = 0xF1DE83E19937733DL;

    private static final long EMPTY = 0;
    private static final VarHandle WORDS = JAVA_LONG.varHandle();

    /// The reserved address space, enough for 3 * 10^10 fingerprints.
    private static final long MAX_BYTES = 1L << 38;

    /// Spans all addresses, which avoids bounds and lifetime checks on the hot path.
    @SuppressWarnings("restricted") // only reserved addresses are accessed
    private static final MemorySegment ADDRESS_SPACE =
            MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    /// The interval between lock attempts while a segment is resized.
    private static final long PARKED_NANOS = 20_000;

    /// Padding in words, to prevent false sharing.
    private static final int PADDING = 16;

    private final ReservedMemory reservation;
    private final long base;
    private final long stride;
    private final AtomicLongArray slots = new AtomicLongArray(SEGMENTS);
    private final AtomicLongArray sizes = new AtomicLongArray(SEGMENTS * PADDING);
    private final AtomicIntegerArray locks = new AtomicIntegerArray(SEGMENTS * 2 * PADDING);

    /// Tracks fingerprint 0 separately, because 0 marks an empty slot.
    private final AtomicBoolean containsZero = new AtomicBoolean();

    /// Creates a set limited only by available memory.
    public FingerprintSet() {
        this(MAX_BYTES);
    }

    /// @param bytes the maximum size
    FingerprintSet(long bytes) {
        reservation = new ReservedMemory(bytes);
        long pages = reservation.memory().byteSize() / SEGMENTS / ReservedMemory.HUGE_PAGE;
        // Use an odd page count, because power-of-two strides cause TLB conflicts.
        stride = (pages - 1 | 1) * ReservedMemory.HUGE_PAGE;
        base = reservation.memory().address();
        for (int segment = 0; segment < SEGMENTS; segment++) {
            slots.set(segment, INITIAL_SLOTS);
        }
    }

    /// Adds a fingerprint. If it is new, exactly one of the threads that add it gets true.
    ///
    /// @throws OutOfMemoryError if the segment cannot grow; the fingerprint is then not added
    @Override
    public boolean add(long fingerprint) {
        if (fingerprint == EMPTY) {
            return !containsZero.getAndSet(true);
        }
        long entry = fingerprint * HASH_MULTIPLIER;
        if (contains(entry)) {
            return false;
        }
        int segment = segmentOf(entry);
        lock(segment);
        try {
            return put(segment, entry);
        } finally {
            unlock(segment);
        }
    }

    /// Adds a batch. Prefetches all slots so that cache misses overlap, and locks each segment
    /// at most once.
    @Override
    public void addAll(FingerprintBatch batch) {
        prefetch(batch);
        batch.clearPending();
        for (int i = batch.size() - 1; i >= 0; i--) {
            long entry = batch.fingerprint(i) * HASH_MULTIPLIER;
            if (entry == EMPTY || !contains(entry)) {
                batch.prepend(segmentOf(entry), i);
            }
        }
        for (int segment = 0; segment < SEGMENTS; segment++) {
            if (batch.first(segment) >= 0) {
                putAll(segment, batch);
            }
        }
    }

    private void prefetch(FingerprintBatch batch) {
        long prefetched = 0;
        for (int i = 0; i < batch.size(); i++) {
            long entry = batch.fingerprint(i) * HASH_MULTIPLIER;
            int segment = segmentOf(entry);
            prefetched ^= get(segment, homeSlot(entry, slots.getOpaque(segment)));
        }
        batch.consumePrefetch(prefetched);
    }

    private void putAll(int segment, FingerprintBatch batch) {
        lock(segment);
        try {
            for (int i = batch.first(segment); i >= 0; i = batch.nextInList(i)) {
                long entry = batch.fingerprint(i) * HASH_MULTIPLIER;
                if (entry == EMPTY ? !containsZero.getAndSet(true) : put(segment, entry)) {
                    batch.markFresh(i);
                }
            }
        } finally {
            unlock(segment);
        }
    }

    private boolean contains(long entry) {
        int segment = segmentOf(entry);
        return find(segment, entry, homeSlot(entry, slots.getOpaque(segment))) >= 0;
    }

    private static int segmentOf(long entry) {
        return (int) (entry >>> Long.SIZE - SEGMENT_BITS);
    }

    /// Returns the slot at which probing for an entry starts, in a hash-table segment of
    /// `count` slots.
    private static long homeSlot(long entry, long count) {
        return Math.unsignedMultiplyHigh(entry << SEGMENT_BITS, count);
    }

    private long get(int segment, long slot) {
        return (long) WORDS.getAcquire(ADDRESS_SPACE, base + segment * stride + (slot << 3));
    }

    private void set(int segment, long slot, long entry) {
        WORDS.setRelease(ADDRESS_SPACE, base + segment * stride + (slot << 3), entry);
    }

    /// Returns the slot that holds an entry, or `~slot` of its insertion point if it is
    /// absent. The scan terminates because the last slot is always empty.
    private long find(int segment, long entry, long from) {
        long slot = from;
        while (true) {
            long storedEntry = get(segment, slot);
            if (storedEntry == entry) {
                return slot;
            }
            if (storedEntry == EMPTY || Long.compareUnsigned(storedEntry, entry) > 0) {
                return ~slot;
            }
            slot++;
        }
    }

    /// Inserts an entry, growing the segment if necessary. Returns false if it was already
    /// present. The caller must hold the segment's lock.
    private boolean put(int segment, long entry) {
        long count = slots.get(segment);
        long slot = ~find(segment, entry, homeSlot(entry, count));
        if (slot < 0) {
            return false;
        }
        long size = sizes.getPlain(segment * PADDING);
        if (size >= maxEntries(count) || !shiftForward(segment, slot, count)) {
            grow(segment, count);
            return put(segment, entry);
        }
        set(segment, slot, entry);
        sizes.setOpaque(segment * PADDING, size + 1);
        return true;
    }

    /// Shifts entries forward to free a slot. Returns false if the segment has no room.
    private boolean shiftForward(int segment, long slot, long count) {
        long emptySlot = slot;
        while (get(segment, emptySlot) != EMPTY) {
            emptySlot++;
        }
        if (emptySlot >= lastSlot(count)) {
            return false;
        }
        for (long to = emptySlot; to > slot; to--) {
            set(segment, to, get(segment, to - 1));
        }
        return true;
    }

    /// Acquires a segment's spin lock, which is held only for nanoseconds except during a
    /// resize.
    private void lock(int segment) {
        int spins = 0;
        while (!locks.weakCompareAndSetAcquire(segment * 2 * PADDING, 0, 1)) {
            if (++spins < 1000) {
                Thread.onSpinWait();
            } else {
                LockSupport.parkNanos(PARKED_NANOS);
            }
        }
    }

    private void unlock(int segment) {
        locks.setRelease(segment * 2 * PADDING, 0);
    }

    private static long maxEntries(long count) {
        return count <= TINY_SEGMENT_SLOTS
                ? count / 8 * 5
                : count <= SMALL_SEGMENT_SLOTS ? count / 5 * 4 : count / 25 * 23;
    }

    /// Returns the index of a segment's last slot. A segment has `count` slots that entries
    /// hash to, followed by a few overflow slots.
    private static long lastSlot(long count) {
        return count + Math.min(MAX_OVERFLOW, count / 8) - 1;
    }

    /// Resizes a segment, and publishes the new size after all entries have moved.
    private void grow(int segment, long count) {
        long maxCount = (stride >> 3) - MAX_OVERFLOW;
        long newCount = count;
        do {
            if (newCount == maxCount) {
                throw new OutOfMemoryError(
                        "the visited set is full at %,d states (%,d bytes)"
                                .formatted(size(), SEGMENTS * stride));
            }
            newCount =
                    Math.min(
                            maxCount,
                            newCount
                                    + (newCount <= TINY_SEGMENT_SLOTS
                                            ? newCount
                                            : newCount < SMALL_SEGMENT_SLOTS
                                                    ? newCount / 2
                                                    : newCount / 16));
        } while (!fits(segment, count, newCount));
        if (count < HUGE_PAGE_SLOTS && newCount >= HUGE_PAGE_SLOTS) {
            useHugePages(segment, count);
        }
        rehash(segment, count, newCount);
        slots.set(segment, newCount);
    }

    /// Returns true if all entries of a segment would fit after resizing it to `newCount`
    /// slots.
    private boolean fits(int segment, long count, long newCount) {
        long nextFree = 0;
        for (long slot = 0; slot < lastSlot(count); slot++) {
            long entry = get(segment, slot);
            if (entry != EMPTY) {
                nextFree = Math.max(nextFree, homeSlot(entry, newCount)) + 1;
            }
        }
        return nextFree <= lastSlot(newCount);
    }

    /// Moves a segment to huge memory pages. The switch requires an empty segment, so the
    /// entries are copied out and then written back.
    private void useHugePages(int segment, long count) {
        var savedEntries = new long[(int) lastSlot(count)];
        for (int slot = 0; slot < savedEntries.length; slot++) {
            savedEntries[slot] = get(segment, slot);
            set(segment, slot, EMPTY);
        }
        reservation.useHugePages(segment * stride, stride);
        for (int slot = 0; slot < savedEntries.length; slot++) {
            set(segment, slot, savedEntries[slot]);
        }
    }

    /// Rehashes a segment in place. First packs all entries at the end of the segment, and
    /// then moves each back to its new slot, in ascending order. In that second pass entries
    /// only move towards the start, so none is overwritten.
    private void rehash(int segment, long count, long newCount) {
        long end = lastSlot(newCount);
        long first = end;
        for (long slot = lastSlot(count) - 1; slot >= 0; slot--) {
            long entry = get(segment, slot);
            if (entry != EMPTY) {
                set(segment, slot, EMPTY);
                set(segment, --first, entry);
            }
        }
        long nextFree = 0;
        for (long slot = first; slot < end; slot++) {
            long entry = get(segment, slot);
            set(segment, slot, EMPTY);
            nextFree = Math.max(nextFree, homeSlot(entry, newCount));
            set(segment, nextFree++, entry);
        }
    }

    /// The number of fingerprints.
    public long size() {
        return IntStream.range(0, SEGMENTS).mapToLong(i -> sizes.getOpaque(i * PADDING)).sum()
                + (containsZero.get() ? 1 : 0);
    }

    /// The memory that it takes, in bytes.
    public long bytes() {
        return IntStream.range(0, SEGMENTS).mapToLong(i -> lastSlot(slots.get(i)) + 1).sum() << 3;
    }

    /// Visits every fingerprint in unspecified order. Must not run concurrently with
    /// insertions.
    public void forEach(LongConsumer action) {
        if (containsZero.get()) {
            action.accept(EMPTY);
        }
        for (int segment = 0; segment < SEGMENTS; segment++) {
            for (long slot = 0; slot < lastSlot(slots.get(segment)); slot++) {
                long entry = get(segment, slot);
                if (entry != EMPTY) {
                    action.accept(entry * HASH_MULTIPLIER_INVERSE);
                }
            }
        }
    }

    /// Releases the memory. The set must not be used afterwards.
    @Override
    public void close() {
        reservation.close();
    }
}
