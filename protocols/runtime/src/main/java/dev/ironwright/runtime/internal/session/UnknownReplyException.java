package dev.ironwright.runtime.internal.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/// A server's reply does not exist in the client's version of the model. Unlike a failed request,
/// the request may have taken effect.
final class UnknownReplyException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    /// No generated message starts with these bytes.
    private static final int MAGIC = 0xFFFF_FF55;

    private UnknownReplyException(String message) {
        super(message);
    }

    /// Returns the frame that a server sends instead of the reply.
    static byte[] encode(String reason) {
        var text = reason.getBytes(UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + text.length).putInt(MAGIC).put(text).array();
    }

    static void throwIfEncodedBy(byte[] frame) {
        if (frame.length >= Integer.BYTES && ByteBuffer.wrap(frame).getInt() == MAGIC) {
            var reason = new String(frame, Integer.BYTES, frame.length - Integer.BYTES, UTF_8);
            throw new UnknownReplyException(reason + ". The request may have taken effect.");
        }
    }
}
