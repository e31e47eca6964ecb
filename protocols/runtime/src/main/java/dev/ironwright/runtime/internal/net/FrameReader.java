package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// Splits a TCP stream into frames, each prefixed with a four-byte length and a four-byte
/// client number. The buffer grows as data arrives, so a false length cannot exhaust memory.
final class FrameReader {

    /// The bytes before those of a frame.
    static final int HEAD = 8;

    private static final int FIRST_PIECE = 1 << 16;

    private int limit;
    private long head;
    private int headBytes;
    private byte @Nullable [] body;
    private int read;

    /// @param limit the most bytes of a frame
    FrameReader(int limit) {
        this.limit = limit;
    }

    void limit(int bytes) {
        limit = bytes;
    }

    /// The next frame, or null when it is not whole yet; then everything was read.
    ///
    /// @throws RefusedException when the frame would be too long
    byte @Nullable [] next(ByteBuf in) throws RefusedException {
        if (!readHead(in)) {
            return null;
        }
        int length = length();
        if (body == null) {
            if (length < 0 || length > limit) {
                throw new RefusedException(
                        CloseReason.BAD_FRAME,
                        "a frame of %s bytes exceeds the limit of %d"
                                .formatted(Integer.toUnsignedString(length), limit));
            }
            read = 0;
            body = new byte[Math.min(length, Math.max(in.readableBytes(), FIRST_PIECE))];
        }
        int now = Math.min(length - read, in.readableBytes());
        if (body.length < read + now) {
            body =
                    Arrays.copyOf(
                            body, (int) Math.min(length, Math.max(2L * body.length, read + now)));
        }
        in.readBytes(body, read, now);
        read += now;
        if (read < length) {
            return null;
        }
        var whole = body;
        body = null;
        headBytes = 0;
        return whole;
    }

    private boolean readHead(ByteBuf in) {
        if (headBytes == 0 && in.readableBytes() >= HEAD) {
            head = in.readLong();
            headBytes = HEAD;
        }
        while (headBytes < HEAD && in.isReadable()) {
            head = head << Byte.SIZE | in.readByte() & 0xff;
            headBytes++;
        }
        return headBytes == HEAD;
    }

    private int length() {
        return (int) (head >>> Integer.SIZE);
    }

    /// The number of the client that the last frame was from or for.
    int client() {
        return (int) head;
    }
}
