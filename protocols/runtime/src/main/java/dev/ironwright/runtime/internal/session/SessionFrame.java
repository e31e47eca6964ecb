package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A frame between a client session and a server that the runtime interprets itself.
///
/// @param acknowledged the sender has received all messages up to this number
/// @param first the sender will not retransmit messages below this number
/// @param number the number of the message, in a [#DATA] frame
@SuppressWarnings("ArrayRecordComponent")
record SessionFrame(int kind, long acknowledged, long first, long number, byte[] message) {

    static final int DATA = 0;
    static final int ACK = 1;

    /// Requests an acknowledgement and all unacknowledged messages.
    static final int POLL = 2;

    /// No generated message starts with these bytes.
    private static final int MAGIC = 0xFFFF_FF53;

    /// Returns the frame, or null if the bytes are malformed.
    static @Nullable SessionFrame read(byte[] bytes) {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        try {
            return in.readFixedInt() == MAGIC
                    ? new SessionFrame(
                            in.read(),
                            in.readNumber(),
                            in.readNumber(),
                            in.readNumber(),
                            in.readBytes())
                    : null;
        } catch (IOException _) {
            return null;
        }
    }

    byte[] bytes() {
        return new ByteWriter(message.length + 40)
                .putInt(MAGIC)
                .put(kind)
                .putNumber(acknowledged)
                .putNumber(first)
                .putNumber(number)
                .putBytes(message)
                .finish();
    }
}
