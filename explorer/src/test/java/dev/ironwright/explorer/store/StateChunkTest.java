package dev.ironwright.explorer.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;

class StateChunkTest {

    private static int[] state(long fingerprint) {
        var random = new SplittableRandom(Seeds.of(fingerprint));
        return new int[] {random.nextInt(1 << 20), 0, random.nextInt(1 << 30), random.nextInt(8)};
    }

    @Test
    void fullChunkReturnsEveryStateAndFingerprint() {
        var chunk = new StateChunk(3, new PackedLayout(new int[] {20, 0, 30, 3}, 10));
        for (int i = 0; i < StateChunk.MAX_STATES; i++) {
            assertEquals(i, chunk.size());
            assertTrue(chunk.tryAddState(7L * i, i, state(7L * i), 4));
        }
        assertFalse(chunk.tryAddState(1, 0, state(1), 4));
        assertEquals(StateChunk.MAX_STATES, chunk.size());
        var found = new int[4];
        for (int i = 0; i < StateChunk.MAX_STATES; i++) {
            assertEquals(7L * i, chunk.fingerprint(i));
            assertEquals(i, chunk.sleepSetOf(i));
            chunk.unpackState(i, found, 4);
            assertArrayEquals(state(7L * i), found);
            assertEquals(3L * StateChunk.MAX_STATES + i, chunk.stateNumberOf(i));
        }
    }

    @Test
    void addingStateTooWideForBitLayoutLeavesChunkUnchanged() {
        var chunk = new StateChunk(0, new PackedLayout(new int[] {2, 2}, 4));
        assertTrue(chunk.tryAddState(1, 0, new int[] {3, 3}, 2));
        assertFalse(chunk.tryAddState(2, 0, new int[] {4, 0}, 2));
        assertTrue(chunk.tryAddState(3, 9, new int[] {1, 2}, 2));
        assertEquals(2, chunk.size());
        var found = new int[2];
        chunk.unpackState(1, found, 2);
        assertArrayEquals(new int[] {1, 2}, found);
        assertEquals(3, chunk.fingerprint(1));
        assertEquals(9, chunk.sleepSetOf(1));
    }
}
