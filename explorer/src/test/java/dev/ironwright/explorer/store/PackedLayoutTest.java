package dev.ironwright.explorer.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.SplittableRandom;

class PackedLayoutTest {

    private static final int WIDTH = 40;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void randomStatesSurvivePackAndUnpack(long seed) {
        var random = new SplittableRandom(Seeds.of(seed));
        for (int round = 0; round < 300; round++) {
            var bits = new int[random.nextInt(1, WIDTH)];
            Arrays.setAll(bits, _ -> random.nextInt(4) == 0 ? 0 : random.nextInt(32));
            int hosts = random.nextInt(65);
            long sleepSet = hosts == 0 ? 0 : random.nextLong() >>> 64 - hosts;
            var layout = new PackedLayout(bits, hosts);
            var packed = new long[layout.wordCount() + 2];
            Arrays.fill(packed, -1);
            var state = new int[WIDTH];
            Arrays.setAll(state, slot -> slot < bits.length ? randomBits(random, bits[slot]) : 0);
            assertTrue(layout.pack(state, bits.length, sleepSet, packed, 1));
            assertEquals(-1, packed[0]);
            assertEquals(-1, packed[layout.wordCount() + 1]);
            var unpacked = new int[WIDTH];
            Arrays.fill(unpacked, 77);
            layout.unpack(packed, 1, unpacked, WIDTH);
            assertArrayEquals(state, unpacked);
            assertEquals(sleepSet, layout.unpackSleepSet(packed, 1));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void oversizedStateFitsAfterLayoutIsWidened(long seed) {
        var random = new SplittableRandom(Seeds.of(seed));
        var layout = new PackedLayout(new int[0]);
        int slotsInUse = 1;
        for (int round = 0; round < 300; round++) {
            slotsInUse = Math.min(WIDTH, slotsInUse + random.nextInt(2));
            var state = new int[WIDTH];
            for (int slot = 0; slot < slotsInUse; slot++) {
                state[slot] = randomBits(random, random.nextInt(1 + Math.min(31, round / 8)));
            }
            if (!fits(layout, state, slotsInUse)) {
                layout = layout.widenedFor(state, slotsInUse, 0);
            }
            assertTrue(fits(layout, state, slotsInUse));
            assertArrayEquals(state, roundTrip(layout, state, slotsInUse));
        }
    }

    private static boolean fits(PackedLayout layout, int[] state, int slotsInUse) {
        return layout.pack(state, slotsInUse, 0, new long[layout.wordCount()], 0);
    }

    private static int[] roundTrip(PackedLayout layout, int[] state, int slotsInUse) {
        var packed = new long[layout.wordCount()];
        assertTrue(layout.pack(state, slotsInUse, 0, packed, 0));
        var unpacked = new int[state.length];
        layout.unpack(packed, 0, unpacked, state.length);
        return unpacked;
    }

    /// Returns a random number that fits in `bits` bits. One in three is the largest such
    /// number.
    private static int randomBits(SplittableRandom random, int bits) {
        int largest = (int) ((1L << bits) - 1);
        return random.nextInt(3) == 0 ? largest : random.nextInt() & largest;
    }

    @Test
    void valueOneBitWiderThanItsBitFieldDoesNotFit() {
        for (int bits = 0; bits < 31; bits++) {
            var layout = new PackedLayout(new int[] {3, bits, 31});
            assertTrue(fits(layout, new int[] {7, (1 << bits) - 1, 1}, 3));
            assertFalse(fits(layout, new int[] {7, 1 << bits, 1}, 3));
        }
    }

    @Test
    void stateVectorLongerThanLayoutFitsOnlyIfItsExtraElementsAreZero() {
        var layout = new PackedLayout(new int[] {4});
        assertTrue(fits(layout, new int[] {15, 0, 0}, 3));
        assertFalse(fits(layout, new int[] {15, 0, 1}, 3));
        assertTrue(fits(layout, new int[] {15, 0, 9}, 2));
    }

    @Test
    void unionOfLayoutsUsesLargerWidthForEachField() {
        var both =
                new PackedLayout(new int[] {5, 0, 2})
                        .mergedWith(new PackedLayout(new int[] {1, 9}));
        assertTrue(fits(both, new int[] {31, 511, 3}, 3));
        assertFalse(fits(both, new int[] {32, 511, 3}, 3));
        assertFalse(fits(both, new int[] {31, 512, 3}, 3));
        assertFalse(fits(both, new int[] {31, 511, 4}, 3));
    }

    @Test
    void sleepSetFieldWidensToRequiredBits() {
        var none = new PackedLayout(new int[] {31, 31});
        assertFalse(none.pack(new int[2], 2, 4, new long[2], 0));
        var three = none.widenedFor(new int[2], 2, 4);
        assertEquals(2, three.wordCount());
        assertTrue(three.pack(new int[2], 2, 7, new long[2], 0));
        assertFalse(three.pack(new int[2], 2, 8, new long[2], 0));
        assertTrue(none.mergedWith(three).pack(new int[2], 2, 7, new long[2], 0));
        assertEquals(1, new PackedLayout(new int[] {31}, 33).wordCount());
    }

    @Test
    void noFieldCrossesWordBoundary() {
        assertEquals(1, new PackedLayout(new int[0]).wordCount());
        assertEquals(1, new PackedLayout(new int[] {31, 31, 2}).wordCount());
        assertEquals(2, new PackedLayout(new int[] {31, 31, 3}).wordCount());
        assertEquals(3, new PackedLayout(new int[] {31, 31, 3, 31, 31}).wordCount());
    }
}
