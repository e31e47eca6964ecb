package dev.ironwright.explorer.store;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A block of up to [#CAPACITY] bit-packed, consecutively numbered states from one search
/// level. Each state is stored with its fingerprint, sleep set and predecessor link.
public final class Chunk {

    /// The maximum number of states in a chunk.
    public static final int CAPACITY = 1 << 10;

    private static final int STATE_OFFSET = 1;

    private final int number;
    private final PackedLayout layout;
    private final int stride;
    private final long[] predecessors;
    private long[] packedStates;
    private int size;
    private @Nullable ChunkValues values;

    /// @param number the chunk's index in the state log
    public Chunk(int number, PackedLayout layout) {
        this(number, layout, new long[0]);
    }

    /// @param buffer an array that the chunk may overwrite
    Chunk(int number, PackedLayout layout, long[] buffer) {
        this(number, layout, new long[CAPACITY], buffer, 0);
    }

    private Chunk(
            int number, PackedLayout layout, long[] predecessors, long[] packedStates, int size) {
        this.number = number;
        this.layout = layout;
        this.predecessors = predecessors;
        this.packedStates = packedStates;
        this.size = size;
        stride = STATE_OFFSET + layout.words();
    }

    /// Creates a chunk from states that are already packed.
    static Chunk of(int number, PackedLayout layout, long[] predecessors, long[] packedStates) {
        return new Chunk(number, layout, predecessors, packedStates, predecessors.length);
    }

    /// Deserializes a chunk.
    ///
    /// @throws DamageException if the bytes are not a valid result of [#toBytes]
    public static Chunk of(byte[] bytes) {
        var byteBuffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.length < ChunkRecord.HEADER_BYTES
                || ChunkRecord.bodyBytes(byteBuffer) != bytes.length - ChunkRecord.HEADER_BYTES) {
            throw new DamageException("a block of states has an invalid header or length");
        }
        var header = byteBuffer.slice(0, ChunkRecord.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        var body =
                byteBuffer.slice(ChunkRecord.HEADER_BYTES, bytes.length - ChunkRecord.HEADER_BYTES);
        return ChunkRecord.verified(header, body, "a block of states").chunk();
    }

    /// The chunk as bytes, with a checksum.
    public byte[] toBytes() {
        return ChunkRecord.of(this).array();
    }

    /// Adds a state; false when the chunk is full or the state does not fit its layout.
    public boolean add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        if (size == CAPACITY) {
            return false;
        }
        int offset = size * stride;
        if (offset + stride > packedStates.length) {
            packedStates =
                    Arrays.copyOf(packedStates, Math.clamp(8L * size, 16, CAPACITY) * stride);
        }
        if (!layout.pack(state, slotsInUse, sleepSet, packedStates, offset + STATE_OFFSET)) {
            return false;
        }
        packedStates[offset] = fingerprint;
        size++;
        return true;
    }

    /// Sets the [Predecessor] link of the most recently added state.
    public void reached(long link) {
        predecessors[size - 1] = link;
    }

    /// Stores values that are not interned with the most recently added state. Either all states
    /// of a chunk have values for the same slots, or none has any.
    public void attach(int[] slots, Object[] stateValues) {
        if (values == null) {
            values = new ChunkValues(slots);
        }
        values.set(size - 1, stateValues);
    }

    /// Restores the values of a chunk that was read from disk.
    void attach(@Nullable ChunkValues chunkValues) {
        values = chunkValues;
    }

    /// Returns the values that are not interned, or null if the packed states are complete.
    public @Nullable ChunkValues values() {
        return values;
    }

    /// Reads a state into a vector that holds 0 beyond the slots in use.
    public void get(int index, int[] state, int slotsInUse) {
        layout.unpack(packedStates, index * stride + STATE_OFFSET, state, slotsInUse);
    }

    /// A word of a packed state, see [PackedLayout#word].
    public long word(int index, int wordIndex) {
        return packedStates[index * stride + STATE_OFFSET + wordIndex];
    }

    public long fingerprint(int index) {
        return packedStates[index * stride];
    }

    /// Returns a state's sleep set, as a bit set of hosts.
    public long asleep(int index) {
        return layout.asleep(packedStates, index * stride + STATE_OFFSET);
    }

    /// Returns a state's [Predecessor] link.
    public long predecessor(int index) {
        return predecessors[index];
    }

    /// The number of a state of this chunk among all states of a search.
    public long numberOf(int index) {
        return (long) number * CAPACITY + index;
    }

    public int number() {
        return number;
    }

    public PackedLayout layout() {
        return layout;
    }

    public int size() {
        return size;
    }

    /// Returns the approximate heap size in bytes.
    long bytes() {
        return 64 + Long.BYTES * ((long) predecessors.length + packedStates.length);
    }

    /// The words of the states in use; the array may be longer.
    long[] packed() {
        return packedStates;
    }

    /// Returns the predecessor links. The array may have unused elements.
    long[] predecessors() {
        return predecessors;
    }

    /// Returns the number of words per state, including its fingerprint.
    int stride() {
        return stride;
    }
}
