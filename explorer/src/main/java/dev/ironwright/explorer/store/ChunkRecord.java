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
/// @param places the number of field widths in the layout; 0 if only links are stored
/// @param body the bytes after the header
record ChunkRecord(int number, int size, int places, ByteBuffer body) {

    /// The bytes before the body.
    static final int HEADER = 24;

    private static final int MAGIC = 0x31435749;
    private static final int CHECKED = 20;

    /// Encodes a complete chunk.
    static ByteBuffer of(Chunk chunk) {
        var layout = chunk.layout();
        int places = layout.slotCount() + 1;
        int words = chunk.size() * chunk.stride();
        var bytes = begin(chunk.number(), chunk.size(), places, widths(places) + 8 * words);
        for (int place = 0; place < places; place++) {
            bytes.put((byte) layout.width(place));
        }
        bytes.position(HEADER + widths(places));
        putAll(bytes, chunk.packed(), words);
        putAll(bytes, chunk.predecessors(), chunk.size());
        return sealed(bytes);
    }

    /// Encodes only the predecessor links of a chunk.
    static ByteBuffer ofPredecessors(int number, long[] predecessors) {
        var bytes = begin(number, predecessors.length, 0, 0);
        putAll(bytes, predecessors, predecessors.length);
        return sealed(bytes);
    }

    private static ByteBuffer begin(int number, int size, int places, int stateBytes) {
        int body = stateBytes + 8 * size;
        var bytes = ByteBuffer.allocate(HEADER + body).order(ByteOrder.LITTLE_ENDIAN);
        return bytes.putInt(MAGIC)
                .putInt(number)
                .putInt(size)
                .putInt(places)
                .putInt(body)
                .putInt(0);
    }

    /// Each field width takes one byte, and the total is padded to a multiple of 8.
    private static int widths(int places) {
        return places + 7 & ~7;
    }

    private static void putAll(ByteBuffer bytes, long[] words, int count) {
        bytes.asLongBuffer().put(words, 0, count);
        bytes.position(bytes.position() + 8 * count);
    }

    private static ByteBuffer sealed(ByteBuffer bytes) {
        bytes.flip();
        return bytes.putInt(CHECKED, checksum(bytes, bytes.slice(HEADER, bytes.limit() - HEADER)));
    }

    private static int checksum(ByteBuffer header, ByteBuffer body) {
        var crc = new CRC32C();
        crc.update(header.slice(0, CHECKED));
        crc.update(body.duplicate());
        return (int) crc.getValue();
    }

    /// Returns the body length, or -1 if the header is invalid.
    static int bodyBytes(ByteBuffer header) {
        int size = header.getInt(8);
        int body = header.getInt(16);
        boolean plausible = size > 0 && size <= Chunk.CAPACITY && body >= 8 * size;
        return header.getInt(0) == MAGIC && plausible ? body : -1;
    }

    /// Decodes a record and verifies its checksum.
    ///
    /// @param where the location for the error message
    static ChunkRecord checked(ByteBuffer header, ByteBuffer body, String where) {
        if (header.getInt(CHECKED) != checksum(header, body)) {
            throw new DamageException("checksum mismatch in " + where);
        }
        return new ChunkRecord(header.getInt(4), header.getInt(8), header.getInt(12), body);
    }

    /// True when the states themselves were written.
    boolean whole() {
        return places > 0;
    }

    long[] predecessors() {
        return words(body.capacity() - 8 * size, size);
    }

    /// Decodes the chunk. The record must contain the states.
    Chunk chunk() {
        var widths = new int[places - 1];
        Arrays.setAll(widths, body::get);
        var layout = new PackedLayout(widths, body.get(places - 1));
        int from = widths(places);
        return Chunk.of(
                number, layout, predecessors(), words(from, body.capacity() / 8 - from / 8 - size));
    }

    private long[] words(int from, int count) {
        var words = new long[count];
        body.slice(from, 8 * count).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(words);
        return words;
    }
}
