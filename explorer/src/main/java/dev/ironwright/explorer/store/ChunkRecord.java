package dev.ironwright.explorer.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// The on-disk form of a [StateChunk] of states: a header with a checksum, the bit layout, the
/// states and their predecessor links. A record may also contain only the links.
///
/// @param chunkNumber the chunk's index in the state log
/// @param stateCount the number of states
/// @param fieldCount the number of field widths in the layout; 0 if only links are stored
/// @param body the bytes after the header
record ChunkRecord(int chunkNumber, int stateCount, int fieldCount, ByteBuffer body) {

    /// The bytes before the body.
    static final int HEADER_BYTES = 24;

    private static final int MAGIC_NUMBER = 0x31435749;
    private static final int CHECKSUM_OFFSET = 20;

    /// Encodes a complete chunk.
    static ByteBuffer encode(StateChunk chunk) {
        var layout = chunk.layout();
        int fieldCount = layout.slotCount() + 1;
        int wordCount = chunk.size() * chunk.wordsPerState();
        var recordBuffer =
                allocateWithHeader(
                        chunk.chunkNumber(),
                        chunk.size(),
                        fieldCount,
                        widthTableBytes(fieldCount) + 8 * wordCount);
        for (int fieldIndex = 0; fieldIndex < fieldCount; fieldIndex++) {
            recordBuffer.put((byte) layout.fieldWidth(fieldIndex));
        }
        recordBuffer.position(HEADER_BYTES + widthTableBytes(fieldCount));
        putWords(recordBuffer, chunk.packedStates(), wordCount);
        putWords(recordBuffer, chunk.encodedPredecessors(), chunk.size());
        return withChecksum(recordBuffer);
    }

    /// Encodes only the predecessor links of a chunk.
    static ByteBuffer encodePredecessors(int chunkNumber, long[] encodedPredecessors) {
        var recordBuffer = allocateWithHeader(chunkNumber, encodedPredecessors.length, 0, 0);
        putWords(recordBuffer, encodedPredecessors, encodedPredecessors.length);
        return withChecksum(recordBuffer);
    }

    private static ByteBuffer allocateWithHeader(
            int chunkNumber, int stateCount, int fieldCount, int stateBytes) {
        int bodyLength = stateBytes + 8 * stateCount;
        var recordBuffer =
                ByteBuffer.allocate(HEADER_BYTES + bodyLength).order(ByteOrder.LITTLE_ENDIAN);
        return recordBuffer
                .putInt(MAGIC_NUMBER)
                .putInt(chunkNumber)
                .putInt(stateCount)
                .putInt(fieldCount)
                .putInt(bodyLength)
                .putInt(0);
    }

    /// Returns the size of the table of field widths: one byte per field, padded to a multiple
    /// of 8.
    private static int widthTableBytes(int fieldCount) {
        return fieldCount + 7 & ~7;
    }

    private static void putWords(ByteBuffer recordBuffer, long[] words, int wordCount) {
        recordBuffer.asLongBuffer().put(words, 0, wordCount);
        recordBuffer.position(recordBuffer.position() + 8 * wordCount);
    }

    private static ByteBuffer withChecksum(ByteBuffer recordBuffer) {
        recordBuffer.flip();
        return recordBuffer.putInt(
                CHECKSUM_OFFSET,
                checksum(
                        recordBuffer,
                        recordBuffer.slice(HEADER_BYTES, recordBuffer.limit() - HEADER_BYTES)));
    }

    private static int checksum(ByteBuffer header, ByteBuffer body) {
        var crc = new CRC32C();
        crc.update(header.slice(0, CHECKSUM_OFFSET));
        crc.update(body.duplicate());
        return (int) crc.getValue();
    }

    /// Returns the body length, or -1 if the header is invalid.
    static int bodyBytes(ByteBuffer header) {
        int stateCount = header.getInt(8);
        int bodyLength = header.getInt(16);
        boolean sizeIsPlausible =
                stateCount > 0
                        && stateCount <= StateChunk.MAX_STATES
                        && bodyLength >= 8 * stateCount;
        return header.getInt(0) == MAGIC_NUMBER && sizeIsPlausible ? bodyLength : -1;
    }

    /// Decodes a record and verifies its checksum.
    ///
    /// @param errorLocation the location for the error message
    static ChunkRecord decodeAndVerify(ByteBuffer header, ByteBuffer body, String errorLocation) {
        if (header.getInt(CHECKSUM_OFFSET) != checksum(header, body)) {
            throw new CorruptStateDataException("checksum mismatch in " + errorLocation);
        }
        return new ChunkRecord(header.getInt(4), header.getInt(8), header.getInt(12), body);
    }

    /// Returns true if the record contains the states, and not only their predecessor links.
    boolean hasStates() {
        return fieldCount > 0;
    }

    long[] decodePredecessors() {
        return readWords(body.capacity() - 8 * stateCount, stateCount);
    }

    /// Decodes the chunk. The record must contain the states.
    StateChunk decodeChunk() {
        var slotBitWidths = new int[fieldCount - 1];
        Arrays.setAll(slotBitWidths, body::get);
        var layout = new PackedLayout(slotBitWidths, body.get(fieldCount - 1));
        int byteOffset = widthTableBytes(fieldCount);
        return StateChunk.ofPackedStates(
                chunkNumber,
                layout,
                decodePredecessors(),
                readWords(byteOffset, body.capacity() / 8 - byteOffset / 8 - stateCount));
    }

    private long[] readWords(int byteOffset, int wordCount) {
        var words = new long[wordCount];
        body.slice(byteOffset, 8 * wordCount)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer()
                .get(words);
        return words;
    }
}
