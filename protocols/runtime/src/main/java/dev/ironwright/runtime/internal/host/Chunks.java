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

    private long outgoingNumber;
    private int sentBytes;
    private int acknowledgedBytes;

    private long incomingNumber;
    private ByteArrayOutputStream receivedBytes = new ByteArrayOutputStream();
    private boolean progressDue;

    /// @param capacity the bytes that may be queued for the peer
    Chunks(long capacity) {
        size = Math.clamp(capacity / 64, 64, 1 << 20);
    }

    boolean isLarge(byte[] message) {
        return message.length > WINDOW * size;
    }

    boolean canSend(long number, byte[] message) {
        return number != outgoingNumber
                || (sentBytes < message.length && sentBytes - acknowledgedBytes < WINDOW * size);
    }

    byte[] next(ByteWriter frame, long number, byte[] message) {
        if (number != outgoingNumber) {
            outgoingNumber = number;
            sentBytes = 0;
            acknowledgedBytes = 0;
        }
        int from = sentBytes;
        sentBytes = Math.min(message.length, from + size);
        return frame.putNumber(number)
                .putNumber(message.length)
                .putNumber(from)
                .putBytes(Arrays.copyOfRange(message, from, sentBytes))
                .finish();
    }

    void rewind() {
        outgoingNumber = 0;
    }

    void acknowledge(long number, int bytes) {
        if (number == outgoingNumber) {
            acknowledgedBytes = Math.max(acknowledgedBytes, bytes);
            sentBytes = Math.max(sentBytes, bytes);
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
        if (number != incomingNumber) {
            discard();
            incomingNumber = number;
        }
        if (offset == receivedBytes.size()) {
            receivedBytes.writeBytes(chunk);
        }
        if (receivedBytes.size() < length) {
            progressDue = true;
            return null;
        }
        var message = receivedBytes.toByteArray();
        discard();
        return message;
    }

    /// Discards a partly received message.
    void discard() {
        receivedBytes = new ByteArrayOutputStream();
        progressDue = false;
    }

    boolean isProgressDue() {
        return progressDue;
    }

    byte[] progress(ByteWriter frame) {
        progressDue = false;
        return frame.putNumber(incomingNumber).putNumber(receivedBytes.size()).finish();
    }
}
