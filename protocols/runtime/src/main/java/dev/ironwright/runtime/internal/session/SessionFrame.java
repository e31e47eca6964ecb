package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A frame between a client session and a server that the runtime interprets itself.
///
/// @param lastAckedSequence the sender has received all messages up to this number
/// @param oldestRetainedSequence the sender will not retransmit messages below this number
/// @param sequenceNumber the number of the message, in a [#DATA_FRAME] frame
@SuppressWarnings("ArrayRecordComponent")
record SessionFrame(
        int frameType,
        long lastAckedSequence,
        long oldestRetainedSequence,
        long sequenceNumber,
        byte[] message) {

    static final int DATA_FRAME = 0;
    static final int ACK_FRAME = 1;

    /// Requests an acknowledgement and all unacknowledged messages.
    static final int POLL_FRAME = 2;

    /// No generated message starts with these bytes.
    private static final int MAGIC = 0xFFFF_FF53;

    /// Returns the frame, or null if the bytes are malformed.
    static @Nullable SessionFrame read(byte[] bytes) {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        try {
            return in.readFixedInt() == MAGIC
                    ? new SessionFrame(
                            in.readUnsignedByte(),
                            in.readVarLong(),
                            in.readVarLong(),
                            in.readVarLong(),
                            in.readBytes())
                    : null;
        } catch (IOException _) {
            return null;
        }
    }

    byte[] encode() {
        return new ByteWriter(message.length + 40)
                .putInt(MAGIC)
                .put(frameType)
                .putVarLong(lastAckedSequence)
                .putVarLong(oldestRetainedSequence)
                .putVarLong(sequenceNumber)
                .putBytes(message)
                .finish();
    }
}
