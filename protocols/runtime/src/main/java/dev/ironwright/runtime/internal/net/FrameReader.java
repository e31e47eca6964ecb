package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// Splits a TCP stream into frames, each prefixed with a four-byte length and a four-byte
/// client number. The buffer grows as data arrives, so a false length cannot exhaust memory.
final class FrameReader {

    /// The size of a frame's header.
    static final int HEADER_BYTES = 8;

    private static final int INITIAL_BUFFER_BYTES = 1 << 16;

    private int limit;
    private long header;
    private int headerBytesRead;
    private byte @Nullable [] body;
    private int bodyBytesRead;

    /// @param limit the maximum frame size in bytes
    FrameReader(int limit) {
        this.limit = limit;
    }

    void limit(int bytes) {
        limit = bytes;
    }

    /// Returns the next frame, or null if it is incomplete and all input has been consumed.
    ///
    /// @throws RefusedException when the frame would be too long
    byte @Nullable [] next(ByteBuf in) throws RefusedException {
        if (!readHeader(in)) {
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
            bodyBytesRead = 0;
            body = new byte[Math.min(length, Math.max(in.readableBytes(), INITIAL_BUFFER_BYTES))];
        }
        int count = Math.min(length - bodyBytesRead, in.readableBytes());
        if (body.length < bodyBytesRead + count) {
            body =
                    Arrays.copyOf(
                            body,
                            (int)
                                    Math.min(
                                            length,
                                            Math.max(2L * body.length, bodyBytesRead + count)));
        }
        in.readBytes(body, bodyBytesRead, count);
        bodyBytesRead += count;
        if (bodyBytesRead < length) {
            return null;
        }
        var frame = body;
        body = null;
        headerBytesRead = 0;
        return frame;
    }

    private boolean readHeader(ByteBuf in) {
        if (headerBytesRead == 0 && in.readableBytes() >= HEADER_BYTES) {
            header = in.readLong();
            headerBytesRead = HEADER_BYTES;
        }
        while (headerBytesRead < HEADER_BYTES && in.isReadable()) {
            header = header << Byte.SIZE | in.readByte() & 0xff;
            headerBytesRead++;
        }
        return headerBytesRead == HEADER_BYTES;
    }

    private int length() {
        return (int) (header >>> Integer.SIZE);
    }

    /// Returns the client number in the last frame's header.
    int client() {
        return (int) header;
    }
}
