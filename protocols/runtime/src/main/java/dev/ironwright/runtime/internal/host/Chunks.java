package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

/// Transfers large messages to and from one peer in acknowledged chunks, one message at a time.
///
/// After a timeout or a reconnection, the receiver's progress report lets the sender skip ahead.
final class Chunks {

    /// The number of chunks in flight. A message that fits into them is not split.
    private static final int WINDOW = 4;

    private final int size;

    private long sending;
    private int sent;
    private int acknowledged;

    private long receiving;
    private ByteArrayOutputStream received = new ByteArrayOutputStream();
    private boolean progressDue;

    /// @param capacity the bytes that may be queued for the peer
    Chunks(long capacity) {
        size = Math.clamp(capacity / 64, 64, 1 << 20);
    }

    boolean isLarge(byte[] message) {
        return message.length > WINDOW * size;
    }

    boolean canSend(long number, byte[] message) {
        return number != sending || (sent < message.length && sent - acknowledged < WINDOW * size);
    }

    byte[] next(ByteWriter frame, long number, byte[] message) {
        if (number != sending) {
            sending = number;
            sent = 0;
            acknowledged = 0;
        }
        int from = sent;
        sent = Math.min(message.length, from + size);
        return frame.putNumber(number)
                .putNumber(message.length)
                .putNumber(from)
                .putBytes(Arrays.copyOfRange(message, from, sent))
                .finish();
    }

    void rewind() {
        sending = 0;
    }

    void acknowledge(long number, int bytes) {
        if (number == sending) {
            acknowledged = Math.max(acknowledged, bytes);
            sent = Math.max(sent, bytes);
        }
    }

    /// Adds a chunk, and returns the message once it is complete.
    byte @Nullable [] receive(long number, ByteReader in) throws IOException {
        int length = in.readInt();
        int offset = in.readInt();
        var chunk = in.readBytes();
        if (length > Link.MAX_MESSAGE_BYTES || chunk.length > length - offset) {
            throw new IOException(
                    "the chunk at offset %d is invalid for a message of %d bytes"
                            .formatted(offset, length));
        }
        if (number != receiving) {
            discard();
            receiving = number;
        }
        if (offset == received.size()) {
            received.writeBytes(chunk);
        }
        if (received.size() < length) {
            progressDue = true;
            return null;
        }
        var message = received.toByteArray();
        discard();
        return message;
    }

    /// Discards a partly received message.
    void discard() {
        received = new ByteArrayOutputStream();
        progressDue = false;
    }

    boolean isProgressDue() {
        return progressDue;
    }

    byte[] progress(ByteWriter frame) {
        progressDue = false;
        return frame.putNumber(receiving).putNumber(received.size()).finish();
    }
}
