package dev.ironwright.explorer.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Tests the set on systems with limited address space, and with the commits of Windows.
class FingerprintSetCapacityTest {

    private static final long NO_LIMIT = Long.MAX_VALUE;
    private static final long SMALL_ADDRESS_SPACE = 300L << 20;

    /// Records the commits, and fills all other memory with a pattern. A set that reads it sees
    /// false entries, and one that writes it fails when the memory is committed or released.
    private static final class ChargedMemory implements VirtualMemory {

        private static final byte UNCOMMITTED = 0x5A;

        private final VirtualMemory system = VirtualMemory.ofThisSystem();
        private final RangeSet<Long> committed = TreeRangeSet.create();
        private long commitLimit = NO_LIMIT;
        private boolean isReleased;

        @Override
        public long reserve(long byteCount) {
            if (byteCount > SMALL_ADDRESS_SPACE) {
                return 0;
            }
            long address = system.reserve(byteCount);
            assertTrue(system.commit(address, byteCount));
            memory(Range.closedOpen(address, address + byteCount)).fill(UNCOMMITTED);
            return address;
        }

        @Override
        public boolean commit(long address, long byteCount) {
            if (committedBytes() >= commitLimit) {
                return false;
            }
            for (var range : untouchedParts(address, byteCount).asRanges()) {
                memory(range).fill((byte) 0);
            }
            committed.add(Range.closedOpen(address, address + byteCount));
            return true;
        }

        @Override
        public void release(long address, long byteCount) {
            var _ = untouchedParts(address, byteCount);
            system.release(address, byteCount);
            isReleased = true;
        }

        /// Returns the uncommitted parts of a range, and asserts that they are unchanged.
        private RangeSet<Long> untouchedParts(long address, long byteCount) {
            var parts =
                    committed
                            .complement()
                            .subRangeSet(Range.closedOpen(address, address + byteCount));
            for (var range : parts.asRanges()) {
                var bytes = memory(range).toArray(ValueLayout.JAVA_BYTE);
                var expected = new byte[bytes.length];
                Arrays.fill(expected, UNCOMMITTED);
                assertEquals(
                        -1, Arrays.mismatch(expected, bytes), "an uncommitted byte was written");
            }
            return parts;
        }

        long committedBytes() {
            return committed.asRanges().stream()
                    .mapToLong(it -> it.upperEndpoint() - it.lowerEndpoint())
                    .sum();
        }

        @SuppressWarnings("restricted")
        private static MemorySegment memory(Range<Long> range) {
            return MemorySegment.ofAddress(range.lowerEndpoint())
                    .reinterpret(range.upperEndpoint() - range.lowerEndpoint());
        }
    }

    private final ChargedMemory memory = new ChargedMemory();
    private final SplittableRandom random = new SplittableRandom(Seeds.of(1));

    @ParameterizedTest
    @ValueSource(longs = {2L << 30, NO_LIMIT})
    void segmentHoldsItsShareOfTheCapacityUnderAnyMemoryLimit(long memoryLimit) {
        long reservedBytes = 1L << 30;
        var fingerprintsOfOneSegment =
                random.longs(2_000_000, 1, Long.MAX_VALUE / FingerprintSet.SEGMENT_COUNT * 2)
                        .map(mixedBits -> mixedBits * FingerprintSet.HASH_MULTIPLIER_INVERSE);
        try (var set =
                new FingerprintSet(VirtualMemory.ofThisSystem(), reservedBytes, memoryLimit)) {
            assertThrows(OutOfMemoryError.class, () -> fingerprintsOfOneSegment.forEach(set::add));
            assertEquals(
                    FingerprintSet.capacity(reservedBytes),
                    set.size() * FingerprintSet.SEGMENT_COUNT);
        }
        assertEquals(31, FingerprintSet.capacity() / 1_000_000_000, "the documented limit");
    }

    @Tag("extended")
    @Test
    void setCommitsExactlyTheMemoryThatItUses() {
        var fingerprints = random.longs(1_000_000).toArray();
        try (var set = new FingerprintSet(memory, 1L << 38, NO_LIMIT)) {
            assertTrue(memory.committedBytes() < 1 << 20);
            assertTrue(Arrays.stream(fingerprints).allMatch(set::add));
            assertTrue(Arrays.stream(fingerprints).noneMatch(set::add));
            assertEquals(set.memoryBytes(), memory.committedBytes());
        }
        assertTrue(memory.isReleased);
    }

    @Tag("extended")
    @Test
    void failedCommitLosesNoFingerprint() {
        var fingerprints = random.longs(200_000).toArray();
        memory.commitLimit = 1 << 20;
        try (var set = new FingerprintSet(memory, 1L << 38, NO_LIMIT)) {
            assertThrows(
                    OutOfMemoryError.class, () -> Arrays.stream(fingerprints).forEach(set::add));
            long storedCount = set.size();
            memory.commitLimit = NO_LIMIT;
            for (int i = 0; i < fingerprints.length; i++) {
                assertEquals(i >= storedCount, set.add(fingerprints[i]));
            }
        }
    }

    @Tag("extended")
    @Test
    void setThatCannotCommitItsFirstSlotsReleasesItsAddresses() {
        memory.commitLimit = 1;
        assertFalse(memory.isReleased);
        assertThrows(OutOfMemoryError.class, () -> new FingerprintSet(memory, 1L << 38, NO_LIMIT));
        assertTrue(memory.isReleased);
    }
}
