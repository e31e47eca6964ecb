package dev.ironwright.runtime.internal.session;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// The header of a frame that belongs to a registered session.
public enum SessionEnvelope {
    /// Registers a session with a server. A client never sends it after [#OPENED].
    OPEN,
    /// The registration is on disk.
    OPENED,
    /// Carries a client's message. Without one, it checks that the session still exists.
    MESSAGE,
    /// The last frame of a session.
    END,
    /// The server does not know the session, and has ignored a message.
    EXPIRED;

    /// No generated message starts with these bytes. The ordinal follows; journals store it.
    private static final int MAGIC = 0xFFFF_FF45;

    private static final int HEADER_BYTES = Integer.BYTES + 1;
    private static final SessionEnvelope[] ALL_ENVELOPES = values();

    /// Returns the header of a frame, or null if it has none.
    public static @Nullable SessionEnvelope parseHeader(byte[] frame) {
        if (frame.length < HEADER_BYTES || ByteBuffer.wrap(frame).getInt() != MAGIC) {
            return null;
        }
        int envelopeOrdinal = frame[Integer.BYTES] & 0xFF;
        return envelopeOrdinal < ALL_ENVELOPES.length ? ALL_ENVELOPES[envelopeOrdinal] : null;
    }

    static byte[] payloadOf(byte[] frame) {
        return Arrays.copyOfRange(frame, HEADER_BYTES, frame.length);
    }

    public byte[] emptyFrame() {
        return wrap(new byte[0]);
    }

    @SuppressWarnings("EnumOrdinal")
    byte[] wrap(byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .putInt(MAGIC)
                .put((byte) ordinal())
                .put(payload)
                .array();
    }
}
