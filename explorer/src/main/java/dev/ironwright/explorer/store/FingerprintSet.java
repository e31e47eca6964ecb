package dev.ironwright.explorer.store;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.util.Locale;
import java.util.OptionalLong;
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
    static final int SEGMENT_COUNT = 1 << SEGMENT_BITS;
    private static final long INITIAL_SLOTS_PER_SEGMENT = 1 << 9;

    /// The slot count at which a segment switches to huge pages: when it fills half of one. The
    /// set is then far larger than the TLB covers with small pages.
    private static final long HUGE_PAGE_SLOTS =
            ReservedMemory.HUGE_PAGE_BYTES / 2 / JAVA_LONG.byteSize();

    /// Segments up to this size (1 GiB in total) are tuned for speed, larger ones for memory.
    private static final long SMALL_SEGMENT_SLOTS = 1 << 21;

    /// Segments below this size (64 MiB in total) stay sparse and double, so that insertions shift
    /// and resizes move fewer entries.
    private static final long TINY_SEGMENT_SLOTS = 1 << 16;

    /// The maximum number of overflow slots at the end of a segment.
    private static final long MAX_OVERFLOW_SLOTS = 1 << 9;

    /// The Fibonacci hashing multiplier: the odd number nearest to 2^64 divided by the golden
    /// ratio.
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /// `HASH_MULTIPLIER * SPREAD_INVERSE` is 1.
    static final long HASH_MULTIPLIER_INVERSE = 0xF1DE83E19937733DL;

    private static final long EMPTY_SLOT = 0;
    private static final VarHandle LONG_ACCESS_HANDLE = JAVA_LONG.varHandle();

    /// The reserved address space, enough for 3 * 10^10 fingerprints.
    private static final long MAX_RESERVED_BYTES = 1L << 38;

    /// Spans all addresses, which avoids bounds and lifetime checks on the hot path.
    @SuppressWarnings("restricted") // only reserved addresses are accessed
    private static final MemorySegment ADDRESS_SPACE =
            MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    /// The interval between lock attempts while a segment is resized.
    private static final long LOCK_RETRY_NANOS = 20_000;

    /// Padding in words, to prevent false sharing.
    private static final int FALSE_SHARING_PADDING = 16;

    /// Partly used huge pages waste up to 128 MiB, which is too much below this memory limit.
    private static final long MIN_LIMIT_FOR_HUGE_PAGES = 1L << 30;

    /// Segments are also tuned for memory once the set takes a third of the memory limit, not
    /// counting this allowance for the JVM and a small heap.
    private static final long BASE_PROCESS_BYTES = 224L << 20;

    private final long smallSegmentSlots;
    private final boolean allowsHugePages;
    private final ReservedMemory reservation;
    private final long baseAddress;
    private final long segmentStrideBytes;
    private final AtomicLongArray slotCountBySegment = new AtomicLongArray(SEGMENT_COUNT);
    private final AtomicLongArray entryCountBySegment =
            new AtomicLongArray(SEGMENT_COUNT * FALSE_SHARING_PADDING);
    private final AtomicIntegerArray segmentSpinLocks =
            new AtomicIntegerArray(SEGMENT_COUNT * 2 * FALSE_SHARING_PADDING);

    /// Tracks fingerprint 0 separately, because 0 marks an empty slot.
    private final AtomicBoolean containsZero = new AtomicBoolean();

    /// Creates a set limited only by available memory.
    public FingerprintSet() {
        this(OptionalLong.empty());
    }

    /// Creates a set that grows in small steps as it approaches the memory limit of the process.
    public FingerprintSet(OptionalLong memoryLimitBytes) {
        this(
                VirtualMemory.ofThisSystem(),
                MAX_RESERVED_BYTES,
                memoryLimitBytes.orElse(Long.MAX_VALUE));
    }

    FingerprintSet(VirtualMemory system, long maxBytes, long memoryLimitBytes) {
        allowsHugePages = memoryLimitBytes >= MIN_LIMIT_FOR_HUGE_PAGES;
        reservation = new ReservedMemory(system, maxBytes);
        segmentStrideBytes = segmentStrideBytes(reservation.byteCount());
        long sparseSlots = (memoryLimitBytes - BASE_PROCESS_BYTES) / 3 / SEGMENT_COUNT / Long.BYTES;
        // A segment that cannot grow is filled densely, whatever the memory limit.
        long maxSparseSlots = Math.min(SMALL_SEGMENT_SLOTS, maxSlotCount(segmentStrideBytes) - 1);
        smallSegmentSlots = Math.clamp(sparseSlots, INITIAL_SLOTS_PER_SEGMENT, maxSparseSlots);
        baseAddress = reservation.address();
        try {
            for (int segmentIndex = 0; segmentIndex < SEGMENT_COUNT; segmentIndex++) {
                commitSlots(segmentIndex, INITIAL_SLOTS_PER_SEGMENT);
                slotCountBySegment.set(segmentIndex, INITIAL_SLOTS_PER_SEGMENT);
            }
        } catch (OutOfMemoryError e) {
            reservation.close();
            throw e;
        }
    }

    private void commitSlots(int segmentIndex, long slotCount) {
        reservation.commit(
                segmentIndex * segmentStrideBytes, (lastSlot(slotCount) + 1) * Long.BYTES);
    }

    private static long segmentStrideBytes(long reservedBytes) {
        long pagesPerSegment = reservedBytes / SEGMENT_COUNT / ReservedMemory.HUGE_PAGE_BYTES;
        // Use an odd page count, because power-of-two strides cause TLB conflicts.
        return (pagesPerSegment - 1 | 1) * ReservedMemory.HUGE_PAGE_BYTES;
    }

    private static long maxSlotCount(long strideBytes) {
        return strideBytes / Long.BYTES - MAX_OVERFLOW_SLOTS;
    }

    /// Returns the most fingerprints that a set can hold, with any amount of memory.
    public static long capacity() {
        return capacity(MAX_RESERVED_BYTES);
    }

    static long capacity(long reservedBytes) {
        return SEGMENT_COUNT * maxDenseEntries(maxSlotCount(segmentStrideBytes(reservedBytes)));
    }

    /// Returns whether a size is within 1% of the [#capacity]. A set is full slightly below its
    /// capacity, because one segment fills first.
    public static boolean isAtCapacity(long size) {
        long capacity = capacity();
        return Math.abs(capacity - size) <= capacity / 100;
    }

    /// Links the native functions that a set needs, which is slow the first time. Calling this
    /// is optional, and lets a thread do so while it would otherwise wait.
    public static void linkNativeFunctions() {
        var _ = VirtualMemory.ofThisSystem();
    }

    /// Adds a fingerprint. If it is new, exactly one of the threads that add it gets true.
    ///
    /// @throws OutOfMemoryError if the segment cannot grow; the fingerprint is then not added
    @Override
    public boolean add(long fingerprint) {
        if (fingerprint == EMPTY_SLOT) {
            return !containsZero.getAndSet(true);
        }
        long mixedFingerprint = fingerprint * HASH_MULTIPLIER;
        if (contains(mixedFingerprint)) {
            return false;
        }
        int segmentIndex = segmentOf(mixedFingerprint);
        lockSegment(segmentIndex);
        try {
            return insertEntry(segmentIndex, mixedFingerprint);
        } finally {
            unlockSegment(segmentIndex);
        }
    }

    /// Adds a batch. Prefetches all slots so that cache misses overlap, and locks each segment
    /// at most once.
    @Override
    public void addAll(FingerprintBatch batch) {
        prefetch(batch);
        batch.clearPendingInsertions();
        for (int i = batch.size() - 1; i >= 0; i--) {
            long mixedFingerprint = batch.fingerprint(i) * HASH_MULTIPLIER;
            if (mixedFingerprint == EMPTY_SLOT || !contains(mixedFingerprint)) {
                batch.addPendingInsertion(segmentOf(mixedFingerprint), i);
            }
        }
        for (int segmentIndex = 0; segmentIndex < SEGMENT_COUNT; segmentIndex++) {
            if (batch.firstPendingIndex(segmentIndex) >= 0) {
                insertPending(segmentIndex, batch);
            }
        }
    }

    private void prefetch(FingerprintBatch batch) {
        long prefetchedBits = 0;
        for (int i = 0; i < batch.size(); i++) {
            long mixedFingerprint = batch.fingerprint(i) * HASH_MULTIPLIER;
            int segmentIndex = segmentOf(mixedFingerprint);
            prefetchedBits ^=
                    readSlot(
                            segmentIndex,
                            homeSlot(mixedFingerprint, slotCountBySegment.getOpaque(segmentIndex)));
        }
        batch.consumePrefetch(prefetchedBits);
    }

    private void insertPending(int segmentIndex, FingerprintBatch batch) {
        lockSegment(segmentIndex);
        try {
            for (int i = batch.firstPendingIndex(segmentIndex);
                    i >= 0;
                    i = batch.nextPendingIndex(i)) {
                long mixedFingerprint = batch.fingerprint(i) * HASH_MULTIPLIER;
                if (mixedFingerprint == EMPTY_SLOT
                        ? !containsZero.getAndSet(true)
                        : insertEntry(segmentIndex, mixedFingerprint)) {
                    batch.markNew(i);
                }
            }
        } finally {
            unlockSegment(segmentIndex);
        }
    }

    private boolean contains(long mixedFingerprint) {
        int segmentIndex = segmentOf(mixedFingerprint);
        return findSlot(
                        segmentIndex,
                        mixedFingerprint,
                        homeSlot(mixedFingerprint, slotCountBySegment.getOpaque(segmentIndex)))
                >= 0;
    }

    private static int segmentOf(long mixedFingerprint) {
        return (int) (mixedFingerprint >>> Long.SIZE - SEGMENT_BITS);
    }

    /// Returns the slot at which probing for an entry starts, in a hash-table segment of
    /// `slotCount` slots.
    private static long homeSlot(long mixedFingerprint, long slotCount) {
        return Math.unsignedMultiplyHigh(mixedFingerprint << SEGMENT_BITS, slotCount);
    }

    private long readSlot(int segmentIndex, long slot) {
        return (long)
                LONG_ACCESS_HANDLE.getAcquire(
                        ADDRESS_SPACE,
                        baseAddress + segmentIndex * segmentStrideBytes + (slot << 3));
    }

    private void writeSlot(int segmentIndex, long slot, long mixedFingerprint) {
        LONG_ACCESS_HANDLE.setRelease(
                ADDRESS_SPACE,
                baseAddress + segmentIndex * segmentStrideBytes + (slot << 3),
                mixedFingerprint);
    }

    /// Returns the slot that holds an entry, or `~slot` of its insertion point if it is
    /// absent. The scan terminates because the last slot is always empty.
    private long findSlot(int segmentIndex, long mixedFingerprint, long startSlot) {
        long slot = startSlot;
        while (true) {
            long storedEntry = readSlot(segmentIndex, slot);
            if (storedEntry == mixedFingerprint) {
                return slot;
            }
            if (storedEntry == EMPTY_SLOT
                    || Long.compareUnsigned(storedEntry, mixedFingerprint) > 0) {
                return ~slot;
            }
            slot++;
        }
    }

    /// Inserts an entry, growing the segment if necessary. Returns false if it was already
    /// present. The caller must hold the segment's lock.
    private boolean insertEntry(int segmentIndex, long mixedFingerprint) {
        long slotCount = slotCountBySegment.get(segmentIndex);
        long slot =
                ~findSlot(segmentIndex, mixedFingerprint, homeSlot(mixedFingerprint, slotCount));
        if (slot < 0) {
            return false;
        }
        long entryCount = entryCountBySegment.getPlain(segmentIndex * FALSE_SHARING_PADDING);
        if (entryCount >= maxEntries(slotCount)
                || !tryShiftEntriesForward(segmentIndex, slot, slotCount)) {
            growSegment(segmentIndex, slotCount);
            return insertEntry(segmentIndex, mixedFingerprint);
        }
        writeSlot(segmentIndex, slot, mixedFingerprint);
        entryCountBySegment.setOpaque(segmentIndex * FALSE_SHARING_PADDING, entryCount + 1);
        return true;
    }

    /// Shifts entries forward to free a slot. Returns false if the segment has no room.
    private boolean tryShiftEntriesForward(int segmentIndex, long slot, long slotCount) {
        long emptySlot = slot;
        while (readSlot(segmentIndex, emptySlot) != EMPTY_SLOT) {
            emptySlot++;
        }
        if (emptySlot >= lastSlot(slotCount)) {
            return false;
        }
        for (long targetSlot = emptySlot; targetSlot > slot; targetSlot--) {
            writeSlot(segmentIndex, targetSlot, readSlot(segmentIndex, targetSlot - 1));
        }
        return true;
    }

    /// Acquires a segment's spin lock, which is held only for nanoseconds except during a
    /// resize.
    private void lockSegment(int segmentIndex) {
        int spinCount = 0;
        while (!segmentSpinLocks.weakCompareAndSetAcquire(
                segmentIndex * 2 * FALSE_SHARING_PADDING, 0, 1)) {
            if (++spinCount < 1000) {
                Thread.onSpinWait();
            } else {
                LockSupport.parkNanos(LOCK_RETRY_NANOS);
            }
        }
    }

    private void unlockSegment(int segmentIndex) {
        segmentSpinLocks.setRelease(segmentIndex * 2 * FALSE_SHARING_PADDING, 0);
    }

    private long maxEntries(long slotCount) {
        if (slotCount > smallSegmentSlots) {
            return maxDenseEntries(slotCount);
        }
        return slotCount <= TINY_SEGMENT_SLOTS ? slotCount / 8 * 5 : slotCount / 5 * 4;
    }

    private static long maxDenseEntries(long slotCount) {
        return slotCount / 25 * 23;
    }

    private long slotsToAdd(long slotCount) {
        if (slotCount >= smallSegmentSlots) {
            return slotCount / 16;
        }
        return slotCount <= TINY_SEGMENT_SLOTS ? slotCount : slotCount / 2;
    }

    /// Returns the index of a segment's last slot. A segment has `slotCount` slots that entries
    /// hash to, followed by a few overflow slots.
    private static long lastSlot(long slotCount) {
        return slotCount + Math.min(MAX_OVERFLOW_SLOTS, slotCount / 8) - 1;
    }

    /// Resizes a segment, and publishes the new size after all entries have moved.
    private void growSegment(int segmentIndex, long slotCount) {
        long maxSlotCount = maxSlotCount(segmentStrideBytes);
        long newSlotCount = slotCount;
        do {
            if (newSlotCount == maxSlotCount) {
                throw new OutOfMemoryError(
                        String.format(
                                Locale.ROOT,
                                "the visited set is full at %,d states (%,d bytes)",
                                size(),
                                SEGMENT_COUNT * segmentStrideBytes));
            }
            newSlotCount = Math.min(maxSlotCount, newSlotCount + slotsToAdd(newSlotCount));
        } while (!entriesFitAfterResize(segmentIndex, slotCount, newSlotCount));
        commitSlots(segmentIndex, newSlotCount);
        if (allowsHugePages && slotCount < HUGE_PAGE_SLOTS && newSlotCount >= HUGE_PAGE_SLOTS) {
            useHugePages(segmentIndex, slotCount);
        }
        rehash(segmentIndex, slotCount, newSlotCount);
        slotCountBySegment.set(segmentIndex, newSlotCount);
    }

    /// Returns true if all entries of a segment would fit after resizing it to `newSlotCount`
    /// slots.
    private boolean entriesFitAfterResize(int segmentIndex, long slotCount, long newSlotCount) {
        long nextFreeSlot = 0;
        for (long slot = 0; slot < lastSlot(slotCount); slot++) {
            long mixedFingerprint = readSlot(segmentIndex, slot);
            if (mixedFingerprint != EMPTY_SLOT) {
                nextFreeSlot = Math.max(nextFreeSlot, homeSlot(mixedFingerprint, newSlotCount)) + 1;
            }
        }
        return nextFreeSlot <= lastSlot(newSlotCount);
    }

    /// Switches a segment of the hash table to huge memory pages. The segment must be empty
    /// during the switch, so its entries are copied out and then written back.
    private void useHugePages(int segmentIndex, long slotCount) {
        var savedEntries = new long[(int) lastSlot(slotCount)];
        for (int slot = 0; slot < savedEntries.length; slot++) {
            savedEntries[slot] = readSlot(segmentIndex, slot);
            writeSlot(segmentIndex, slot, EMPTY_SLOT);
        }
        reservation.useHugePages(segmentIndex * segmentStrideBytes, segmentStrideBytes);
        for (int slot = 0; slot < savedEntries.length; slot++) {
            writeSlot(segmentIndex, slot, savedEntries[slot]);
        }
    }

    /// Rehashes a segment in place. First packs all entries at the end of the segment, and
    /// then moves each back to its new slot, in ascending order. In that second pass entries
    /// only move towards the start, so none is overwritten.
    private void rehash(int segmentIndex, long slotCount, long newSlotCount) {
        long endSlot = lastSlot(newSlotCount);
        long firstPackedSlot = endSlot;
        for (long slot = lastSlot(slotCount) - 1; slot >= 0; slot--) {
            long mixedFingerprint = readSlot(segmentIndex, slot);
            if (mixedFingerprint != EMPTY_SLOT) {
                writeSlot(segmentIndex, slot, EMPTY_SLOT);
                writeSlot(segmentIndex, --firstPackedSlot, mixedFingerprint);
            }
        }
        long nextFreeSlot = 0;
        for (long slot = firstPackedSlot; slot < endSlot; slot++) {
            long mixedFingerprint = readSlot(segmentIndex, slot);
            writeSlot(segmentIndex, slot, EMPTY_SLOT);
            nextFreeSlot = Math.max(nextFreeSlot, homeSlot(mixedFingerprint, newSlotCount));
            writeSlot(segmentIndex, nextFreeSlot++, mixedFingerprint);
        }
    }

    /// The number of fingerprints.
    public long size() {
        return IntStream.range(0, SEGMENT_COUNT)
                        .mapToLong(i -> entryCountBySegment.getOpaque(i * FALSE_SHARING_PADDING))
                        .sum()
                + (containsZero.get() ? 1 : 0);
    }

    /// The memory that it takes, in bytes.
    public long memoryBytes() {
        return IntStream.range(0, SEGMENT_COUNT)
                        .mapToLong(i -> lastSlot(slotCountBySegment.get(i)) + 1)
                        .sum()
                << 3;
    }

    /// Visits every fingerprint in unspecified order. Must not run concurrently with
    /// insertions.
    public void forEach(LongConsumer action) {
        if (containsZero.get()) {
            action.accept(EMPTY_SLOT);
        }
        for (int segmentIndex = 0; segmentIndex < SEGMENT_COUNT; segmentIndex++) {
            for (long slot = 0; slot < lastSlot(slotCountBySegment.get(segmentIndex)); slot++) {
                long mixedFingerprint = readSlot(segmentIndex, slot);
                if (mixedFingerprint != EMPTY_SLOT) {
                    action.accept(mixedFingerprint * HASH_MULTIPLIER_INVERSE);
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
