package dev.ironwright.explorer.search;

import dev.ironwright.explorer.checkpoint.Manifest.LevelChunkRange;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.PredecessorLink;
import dev.ironwright.explorer.store.StateChunk;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/// The unexpanded states of one breadth-first level: a range of chunks in the state log, which
/// workers take one at a time.
public final class Frontier {

    private final ChunkLog stateLog;
    private final int startChunk;
    private final AtomicInteger nextChunk;
    private final int endChunk;

    /// Creates a frontier of the chunks from `startChunk`, inclusive, to `endChunk`, exclusive.
    public Frontier(ChunkLog stateLog, int startChunk, int endChunk) {
        this(stateLog, new LevelChunkRange(startChunk, startChunk, endChunk));
    }

    public Frontier(ChunkLog stateLog, LevelChunkRange chunkRange) {
        this.stateLog = stateLog;
        startChunk = chunkRange.startChunk();
        endChunk = chunkRange.endChunk();
        nextChunk = new AtomicInteger(chunkRange.nextChunk());
    }

    /// Returns the next chunk, or null if none is left. Each chunk is returned once.
    public @Nullable StateChunk takeNextChunk() {
        while (!isExhausted()) {
            int chunkNumber = nextChunk.getAndIncrement();
            var chunk = chunkNumber < endChunk ? stateLog.takeForExpansion(chunkNumber) : null;
            if (chunk != null) {
                return chunk;
            }
        }
        return null;
    }

    /// Returns true if every chunk has been taken.
    public boolean isExhausted() {
        return nextChunk.get() >= endChunk;
    }

    /// Returns the number of chunks left.
    public int remainingChunkCount() {
        return Math.max(0, endChunk - nextChunk.get());
    }

    /// Returns true if some chunk has been taken.
    public boolean hasStarted() {
        return nextChunk.get() > startChunk;
    }

    /// Returns the position for a checkpoint. The workers must be paused.
    public LevelChunkRange chunkRange() {
        return new LevelChunkRange(startChunk, Math.min(endChunk, nextChunk.get()), endChunk);
    }

    /// Returns the frontier of the next level.
    public Frontier nextLevel() {
        return new Frontier(stateLog, endChunk, stateLog.chunkCount());
    }

    /// Appends one worker's new states to the state log, as chunks of the next level.
    public static final class Writer implements StateSink {

        private final ChunkLog stateLog;
        private final int maxStatesPerChunk;
        private StateChunk currentChunk;

        public Writer(ChunkLog stateLog, PackedLayout layout) {
            this(stateLog, layout, StateChunk.MAX_STATES);
        }

        /// @param maxStatesPerChunk the maximum number of states in a chunk
        public Writer(ChunkLog stateLog, PackedLayout layout, int maxStatesPerChunk) {
            this.stateLog = stateLog;
            this.maxStatesPerChunk = maxStatesPerChunk;
            currentChunk = stateLog.allocateChunk(layout);
        }

        @Override
        public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
            if (currentChunk.size() == maxStatesPerChunk
                    || !currentChunk.tryAddState(fingerprint, sleepSet, state, slotsInUse)) {
                stateLog.storeCompletedChunk(currentChunk);
                currentChunk =
                        stateLog.allocateChunk(
                                currentChunk.layout().widenedFor(state, slotsInUse, sleepSet));
                if (!currentChunk.tryAddState(fingerprint, sleepSet, state, slotsInUse)) {
                    throw new IllegalStateException(
                            "a state does not fit the bit layout that was widened for it");
                }
            }
            return currentChunk.stateNumberOf(currentChunk.size() - 1);
        }

        @Override
        public void recordPredecessor(long predecessorNumber, int transitionIndex) {
            currentChunk.setLastPredecessor(
                    PredecessorLink.encode(predecessorNumber, transitionIndex));
        }

        /// See [ChunkLog#recycle].
        void recycle(StateChunk expandedChunk) {
            stateLog.recycle(expandedChunk);
        }

        /// See [StateChunk#attachToLastState].
        void attachSlotValues(int[] uninternedSlots, Object[] slotValues, long[] words) {
            currentChunk.attachToLastState(uninternedSlots, slotValues);
            Objects.requireNonNull(currentChunk.uninternedValues())
                    .setStateWords(currentChunk.size() - 1, words);
        }

        /// Marks the most recently added state as the initial state with the given index.
        public void markAsInitialState(int initialStateIndex) {
            currentChunk.setLastPredecessor(PredecessorLink.forInitialState(initialStateIndex));
        }

        public PackedLayout finishAndGetLayout() {
            stateLog.storeCompletedChunk(currentChunk);
            return currentChunk.layout();
        }
    }
}
