package dev.ironwright.explorer.search;

import dev.ironwright.explorer.checkpoint.Manifest.Level;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.Predecessor;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;

/// The unexpanded states of one breadth-first level: a range of chunks in the state log, which
/// workers take one at a time.
public final class Frontier {

    private final ChunkLog log;
    private final int start;
    private final AtomicInteger next;
    private final int end;

    /// Creates a frontier of the chunks from `start`, inclusive, to `end`, exclusive.
    public Frontier(ChunkLog log, int start, int end) {
        this(log, new Level(start, start, end));
    }

    public Frontier(ChunkLog log, Level level) {
        this.log = log;
        start = level.start();
        end = level.end();
        next = new AtomicInteger(level.next());
    }

    /// Returns the next chunk, or null if none is left. Each chunk is returned once.
    public @Nullable Chunk take() {
        while (!exhausted()) {
            int number = next.getAndIncrement();
            var chunk = number < end ? log.take(number) : null;
            if (chunk != null) {
                return chunk;
            }
        }
        return null;
    }

    /// Returns true if every chunk has been taken.
    public boolean exhausted() {
        return next.get() >= end;
    }

    /// Returns the number of chunks left.
    public int chunks() {
        return Math.max(0, end - next.get());
    }

    /// Returns true if some chunk has been taken.
    public boolean hasStarted() {
        return next.get() > start;
    }

    /// Returns the position for a checkpoint. The workers must be paused.
    public Level level() {
        return new Level(start, Math.min(end, next.get()), end);
    }

    /// Returns the frontier of the next level.
    public Frontier nextLevel() {
        return new Frontier(log, end, log.chunks());
    }

    /// Appends one worker's new states to the state log, as chunks of the next level.
    public static final class Writer implements StateSink {

        private final ChunkLog log;
        private final int capacity;
        private Chunk chunk;

        public Writer(ChunkLog log, PackedLayout layout) {
            this(log, layout, Chunk.CAPACITY);
        }

        /// @param capacity the maximum number of states in a chunk
        public Writer(ChunkLog log, PackedLayout layout, int capacity) {
            this.log = log;
            this.capacity = capacity;
            chunk = log.begin(layout);
        }

        @Override
        public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
            if (chunk.size() == capacity || !chunk.add(fingerprint, sleepSet, state, slotsInUse)) {
                log.seal(chunk);
                chunk = log.begin(chunk.layout().widenedFor(state, slotsInUse, sleepSet));
                if (!chunk.add(fingerprint, sleepSet, state, slotsInUse)) {
                    throw new IllegalStateException(
                            "a state does not fit the bit layout that was widened for it");
                }
            }
            return chunk.numberOf(chunk.size() - 1);
        }

        @Override
        public void reachedFrom(long from, int ordinal) {
            chunk.reached(Predecessor.of(from, ordinal));
        }

        /// See [ChunkLog#recycle].
        void recycle(Chunk expandedChunk) {
            log.recycle(expandedChunk);
        }

        /// See [Chunk#attach(int[], Object[])].
        void attach(int[] slots, Object[] values) {
            chunk.attach(slots, values);
        }

        /// Marks the most recently added state as the initial state with the given index.
        public void initial(int ordinal) {
            chunk.reached(Predecessor.initial(ordinal));
        }

        public PackedLayout close() {
            log.seal(chunk);
            return chunk.layout();
        }
    }
}
