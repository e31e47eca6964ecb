package dev.ironwright.explorer.store;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A block of up to [#MAX_STATES] bit-packed, consecutively numbered states from one search
/// level. Each state is stored with its fingerprint, sleep set and predecessor link.
public final class StateChunk {

    /// The maximum number of states in a chunk.
    public static final int MAX_STATES = 1 << 10;

    private static final int PACKED_STATE_OFFSET = 1;

    private final int chunkNumber;
    private final PackedLayout packedLayout;
    private final int wordsPerState;
    private final long[] encodedPredecessors;
    private long[] packedStates;
    private int stateCount;
    private @Nullable UninternedChunkValues uninternedValues;

    /// @param chunkNumber the chunk's index in the state log
    public StateChunk(int chunkNumber, PackedLayout packedLayout) {
        this(chunkNumber, packedLayout, new long[0]);
    }

    /// @param reusableBuffer an array that the chunk may overwrite
    StateChunk(int chunkNumber, PackedLayout packedLayout, long[] reusableBuffer) {
        this(chunkNumber, packedLayout, new long[MAX_STATES], reusableBuffer, 0);
    }

    private StateChunk(
            int chunkNumber,
            PackedLayout packedLayout,
            long[] encodedPredecessors,
            long[] packedStates,
            int stateCount) {
        this.chunkNumber = chunkNumber;
        this.packedLayout = packedLayout;
        this.encodedPredecessors = encodedPredecessors;
        this.packedStates = packedStates;
        this.stateCount = stateCount;
        wordsPerState = PACKED_STATE_OFFSET + packedLayout.wordCount();
    }

    /// Creates a chunk from states that are already packed.
    static StateChunk ofPackedStates(
            int chunkNumber,
            PackedLayout packedLayout,
            long[] encodedPredecessors,
            long[] packedStates) {
        return new StateChunk(
                chunkNumber,
                packedLayout,
                encodedPredecessors,
                packedStates,
                encodedPredecessors.length);
    }

    /// Deserializes a chunk.
    ///
    /// @throws CorruptStateDataException if the bytes are not a valid result of [#toBytes]
    public static StateChunk fromBytes(byte[] bytes) {
        var byteBuffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.length < ChunkRecord.HEADER_BYTES
                || ChunkRecord.bodyBytes(byteBuffer) != bytes.length - ChunkRecord.HEADER_BYTES) {
            throw new CorruptStateDataException(
                    "a block of states has an invalid header or length");
        }
        var header = byteBuffer.slice(0, ChunkRecord.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        var body =
                byteBuffer.slice(ChunkRecord.HEADER_BYTES, bytes.length - ChunkRecord.HEADER_BYTES);
        return ChunkRecord.decodeAndVerify(header, body, "a block of states").decodeChunk();
    }

    /// The chunk as bytes, with a checksum.
    public byte[] toBytes() {
        return ChunkRecord.encode(this).array();
    }

    /// Adds a state; false when the chunk is full or the state does not fit its layout.
    public boolean tryAddState(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        if (stateCount == MAX_STATES) {
            return false;
        }
        int wordOffset = stateCount * wordsPerState;
        if (wordOffset + wordsPerState > packedStates.length) {
            packedStates =
                    Arrays.copyOf(
                            packedStates,
                            Math.clamp(8L * stateCount, 16, MAX_STATES) * wordsPerState);
        }
        if (!packedLayout.pack(
                state, slotsInUse, sleepSet, packedStates, wordOffset + PACKED_STATE_OFFSET)) {
            return false;
        }
        packedStates[wordOffset] = fingerprint;
        stateCount++;
        return true;
    }

    /// Sets the [PredecessorLink] link of the most recently added state.
    public void setLastPredecessor(long encodedPredecessor) {
        encodedPredecessors[stateCount - 1] = encodedPredecessor;
    }

    /// Stores values that are not interned with the most recently added state. Either all states
    /// of a chunk have values for the same slots, or none has any.
    public void attachToLastState(int[] uninternedSlots, Object[] stateValues) {
        if (uninternedValues == null) {
            uninternedValues = new UninternedChunkValues(uninternedSlots);
        }
        uninternedValues.setStateValues(stateCount - 1, stateValues);
    }

    /// Restores the values of a chunk that was read from disk.
    void restoreValues(@Nullable UninternedChunkValues chunkValues) {
        uninternedValues = chunkValues;
    }

    /// Returns the values that are not interned, or null if the packed states are complete.
    public @Nullable UninternedChunkValues uninternedValues() {
        return uninternedValues;
    }

    /// Reads a state into a vector that holds 0 beyond the slots in use.
    public void unpackState(int stateIndex, int[] state, int slotsInUse) {
        packedLayout.unpack(
                packedStates, stateIndex * wordsPerState + PACKED_STATE_OFFSET, state, slotsInUse);
    }

    /// A word of a packed state, see [PackedLayout#wordIndexOf].
    public long packedWord(int stateIndex, int wordIndex) {
        return packedStates[stateIndex * wordsPerState + PACKED_STATE_OFFSET + wordIndex];
    }

    public long fingerprint(int stateIndex) {
        return packedStates[stateIndex * wordsPerState];
    }

    /// Returns a state's sleep set, as a bit set of hosts.
    public long sleepSetOf(int stateIndex) {
        return packedLayout.unpackSleepSet(
                packedStates, stateIndex * wordsPerState + PACKED_STATE_OFFSET);
    }

    /// Returns a state's [PredecessorLink] link.
    public long encodedPredecessorOf(int stateIndex) {
        return encodedPredecessors[stateIndex];
    }

    /// The number of a state of this chunk among all states of a search.
    public long stateNumberOf(int stateIndex) {
        return (long) chunkNumber * MAX_STATES + stateIndex;
    }

    public int chunkNumber() {
        return chunkNumber;
    }

    public PackedLayout layout() {
        return packedLayout;
    }

    public int size() {
        return stateCount;
    }

    /// Returns the approximate heap size in bytes.
    long heapBytes() {
        return 64 + Long.BYTES * ((long) encodedPredecessors.length + packedStates.length);
    }

    /// The words of the states in use; the array may be longer.
    long[] packedStates() {
        return packedStates;
    }

    /// Returns the predecessor links. The array may have unused elements.
    long[] encodedPredecessors() {
        return encodedPredecessors;
    }

    /// Returns the number of words per state, including its fingerprint.
    int wordsPerState() {
        return wordsPerState;
    }
}
