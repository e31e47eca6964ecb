package dev.ironwright.explorer.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

class ChunkLogTest {

    private static final int CHUNKS = 40;

    private static StateChunk fill(ChunkLog log) {
        var chunk = log.allocateChunk(new PackedLayout(new int[] {20, 7}, 3));
        int size = chunk.chunkNumber() % 3 == 0 ? StateChunk.MAX_STATES : 1 + chunk.chunkNumber();
        for (int i = 0; i < size; i++) {
            long number = chunk.stateNumberOf(i);
            assertTrue(chunk.tryAddState(~number, i & 7, new int[] {(int) number, i & 127}, 2));
            chunk.setLastPredecessor(PredecessorLink.encode(3 * number, i));
        }
        return chunk;
    }

    private static void assertStatesIntact(StateChunk chunk) {
        var state = new int[3];
        for (int i = 0; i < chunk.size(); i++) {
            chunk.unpackState(i, state, 3);
            long number = chunk.stateNumberOf(i);
            assertArrayEquals(new int[] {(int) number, i & 127, 0}, state);
            assertEquals(~number, chunk.fingerprint(i));
            assertEquals(i & 7, chunk.sleepSetOf(i));
        }
    }

    private static void assertPredecessors(ChunkLog log, int number, int size) {
        for (int i = 0; i < size; i++) {
            long state = (long) number * StateChunk.MAX_STATES + i;
            assertEquals(PredecessorLink.encode(3 * state, i), log.encodedPredecessorOf(state));
        }
    }

    /// The budgets hold no chunk, a few chunks, or all of them.
    @ParameterizedTest
    @ValueSource(longs = {0, 10_000, 200_000, 1 << 30})
    void storedStatesAndPredecessorsAreReadBackIntactUnderAnyMemoryBudget(long memoryBudget) {
        try (var log = ChunkLog.createTemporary(memoryBudget)) {
            var sizes = new int[CHUNKS];
            for (int i = 0; i < CHUNKS; i++) {
                var chunk = fill(log);
                sizes[chunk.chunkNumber()] = chunk.size();
                log.storeCompletedChunk(chunk);
                assertPredecessors(log, i, 1);
                assertTrue(log.memoryBytes() <= memoryBudget + 20 * 64, "the room is kept to");
            }
            for (int i = 0; i < CHUNKS; i++) {
                var taken = Objects.requireNonNull(log.takeForExpansion(i));
                assertEquals(sizes[i], taken.size());
                assertStatesIntact(taken);
                assertPredecessors(log, i, sizes[i]);
            }
            assertEquals(memoryBudget >= 1 << 30, log.diskBytes() == 0);
        }
    }

    @Test
    void takeReturnsNullForEmptyChunk() {
        try (var log = ChunkLog.createTemporary(1 << 20)) {
            log.storeCompletedChunk(log.allocateChunk(new PackedLayout(new int[0])));
            assertNull(log.takeForExpansion(0));
            assertEquals(1, log.chunkCount());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1 << 20})
    void concurrentWritersReadBackTheirOwnChunks(long memoryBudget) throws Exception {
        try (var log = ChunkLog.createTemporary(memoryBudget);
                var threads = Executors.newFixedThreadPool(4)) {
            var writers = new ArrayList<Future<Integer>>();
            for (int i = 0; i < 4 * 20; i++) {
                writers.add(
                        threads.submit(() -> {
                            var chunk = fill(log);
                            log.storeCompletedChunk(chunk);
                            assertStatesIntact(
                                    Objects.requireNonNull(
                                            log.takeForExpansion(chunk.chunkNumber())));
                            return chunk.size();
                        }));
            }
            int states = 0;
            for (var each : writers) {
                states += each.get();
            }
            int found = 0;
            for (int i = 0; i < log.chunkCount(); i++) {
                int size = i % 3 == 0 ? StateChunk.MAX_STATES : 1 + i;
                assertPredecessors(log, i, size);
                found += size;
            }
            assertEquals(states, found);
        }
    }

    @Test
    void reopenedLogIsTruncatedToSavedLengthAndReadBack(@TempDir Path folder) throws IOException {
        var file = folder.resolve("states");
        long end;
        try (var log = ChunkLog.openPersistent(file, 0, 0, 0)) {
            for (int i = 0; i < 5; i++) {
                log.storeCompletedChunk(fill(log));
            }
            end = log.diskBytes();
            log.storeCompletedChunk(fill(log));
            log.syncToDisk();
        }
        try (var log = ChunkLog.openPersistent(file, end, 5, 0)) {
            assertEquals(end, Files.size(file));
            var read = new ArrayList<Integer>();
            log.readAllChunks(
                    chunk -> {
                        assertStatesIntact(chunk);
                        read.add(chunk.chunkNumber());
                    },
                    _ -> {});
            assertEquals(5, read.size());
            assertPredecessors(log, 3, StateChunk.MAX_STATES);
            assertStatesIntact(Objects.requireNonNull(log.takeForExpansion(4)));
            assertEquals(5, log.allocateChunk(new PackedLayout(new int[0])).chunkNumber());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4, 9, 17, 21, 30, 1000, 8000})
    void corruptedByteCausesDamageException(int offset, @TempDir Path folder) throws IOException {
        var file = folder.resolve("states");
        try (var log = ChunkLog.openPersistent(file, 0, 0, 0)) {
            log.storeCompletedChunk(fill(log));
            var bytes = Files.readAllBytes(file);
            bytes[offset] ^= 4;
            Files.write(file, bytes);
            assertThrows(CorruptStateDataException.class, () -> log.encodedPredecessorOf(0));
            assertThrows(CorruptStateDataException.class, () -> log.takeForExpansion(0));
        }
    }

    @Test
    void truncatedFileIsRejectedOnOpen(@TempDir Path folder) throws IOException {
        var file = folder.resolve("states");
        Files.write(file, new byte[7]);
        var thrown =
                assertThrows(
                        CorruptStateDataException.class,
                        () -> ChunkLog.openPersistent(file, 8, 1, 0).close());
        assertTrue(thrown.getMessage().contains("7 of 8 bytes"), thrown.getMessage());
    }

    @Test
    void predecessorEncodingDistinguishesInitialFromNonInitialStates() {
        assertTrue(PredecessorLink.isInitial(PredecessorLink.forInitialState(5)));
        assertEquals(5, PredecessorLink.transitionIndex(PredecessorLink.forInitialState(5)));
        long far = PredecessorLink.encode((1L << 39) + 3, (1 << 24) - 1);
        assertFalse(PredecessorLink.isInitial(far));
        assertEquals((1L << 39) + 3, PredecessorLink.predecessorId(far));
        assertEquals((1 << 24) - 1, PredecessorLink.transitionIndex(far));
    }
}
