package dev.ironwright.explorer.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// The on-disk form of a [Chunk] of states: a header with a checksum, the bit layout, the
/// states and their predecessor links. A record may also contain only the links.
///
/// @param number the chunk's index in the state log
/// @param size the number of states
/// @param fieldCount the number of field widths in the layout; 0 if only links are stored
/// @param body the bytes after the header
record ChunkRecord(int number, int size, int fieldCount, ByteBuffer body) {

    /// The bytes before the body.
    static final int HEADER_BYTES = 24;

    private static final int MAGIC = 0x31435749;
    private static final int CHECKSUM_OFFSET = 20;

    /// Encodes a complete chunk.
    static ByteBuffer of(Chunk chunk) {
        var layout = chunk.layout();
        int fieldCount = layout.slotCount() + 1;
        int wordCount = chunk.size() * chunk.stride();
        var bytes =
                allocateWithHeader(
                        chunk.number(),
                        chunk.size(),
                        fieldCount,
                        widthTableBytes(fieldCount) + 8 * wordCount);
        for (int field = 0; field < fieldCount; field++) {
            bytes.put((byte) layout.width(field));
        }
        bytes.position(HEADER_BYTES + widthTableBytes(fieldCount));
        putAll(bytes, chunk.packed(), wordCount);
        putAll(bytes, chunk.predecessors(), chunk.size());
        return withChecksum(bytes);
    }

    /// Encodes only the predecessor links of a chunk.
    static ByteBuffer ofPredecessors(int number, long[] predecessors) {
        var bytes = allocateWithHeader(number, predecessors.length, 0, 0);
        putAll(bytes, predecessors, predecessors.length);
        return withChecksum(bytes);
    }

    private static ByteBuffer allocateWithHeader(
            int number, int size, int fieldCount, int stateBytes) {
        int body = stateBytes + 8 * size;
        var bytes = ByteBuffer.allocate(HEADER_BYTES + body).order(ByteOrder.LITTLE_ENDIAN);
        return bytes.putInt(MAGIC)
                .putInt(number)
                .putInt(size)
                .putInt(fieldCount)
                .putInt(body)
                .putInt(0);
    }

    /// Returns the size of the table of field widths: one byte per field, padded to a multiple
    /// of 8.
    private static int widthTableBytes(int fieldCount) {
        return fieldCount + 7 & ~7;
    }

    private static void putAll(ByteBuffer bytes, long[] words, int count) {
        bytes.asLongBuffer().put(words, 0, count);
        bytes.position(bytes.position() + 8 * count);
    }

    private static ByteBuffer withChecksum(ByteBuffer bytes) {
        bytes.flip();
        return bytes.putInt(
                CHECKSUM_OFFSET,
                checksum(bytes, bytes.slice(HEADER_BYTES, bytes.limit() - HEADER_BYTES)));
    }

    private static int checksum(ByteBuffer header, ByteBuffer body) {
        var crc = new CRC32C();
        crc.update(header.slice(0, CHECKSUM_OFFSET));
        crc.update(body.duplicate());
        return (int) crc.getValue();
    }

    /// Returns the body length, or -1 if the header is invalid.
    static int bodyBytes(ByteBuffer header) {
        int size = header.getInt(8);
        int body = header.getInt(16);
        boolean sizeIsPlausible = size > 0 && size <= Chunk.CAPACITY && body >= 8 * size;
        return header.getInt(0) == MAGIC && sizeIsPlausible ? body : -1;
    }

    /// Decodes a record and verifies its checksum.
    ///
    /// @param location the location for the error message
    static ChunkRecord verified(ByteBuffer header, ByteBuffer body, String location) {
        if (header.getInt(CHECKSUM_OFFSET) != checksum(header, body)) {
            throw new DamageException("checksum mismatch in " + location);
        }
        return new ChunkRecord(header.getInt(4), header.getInt(8), header.getInt(12), body);
    }

    /// Returns true if the record contains the states, and not only their predecessor links.
    boolean hasStates() {
        return fieldCount > 0;
    }

    long[] predecessors() {
        return readWords(body.capacity() - 8 * size, size);
    }

    /// Decodes the chunk. The record must contain the states.
    Chunk chunk() {
        var widths = new int[fieldCount - 1];
        Arrays.setAll(widths, body::get);
        var layout = new PackedLayout(widths, body.get(fieldCount - 1));
        int from = widthTableBytes(fieldCount);
        return Chunk.of(
                number,
                layout,
                predecessors(),
                readWords(from, body.capacity() / 8 - from / 8 - size));
    }

    private long[] readWords(int from, int count) {
        var words = new long[count];
        body.slice(from, 8 * count).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(words);
        return words;
    }
}
