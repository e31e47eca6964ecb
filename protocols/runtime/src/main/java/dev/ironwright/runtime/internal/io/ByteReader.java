package dev.ironwright.runtime.internal.io;

import dev.ironwright.runtime.HostName;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Decodes the variable-length binary format of [ByteWriter], and rejects malformed input.
public final class ByteReader {

    private final ByteBuffer bytes;

    public ByteReader(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    public boolean hasMore() {
        return bytes.hasRemaining();
    }

    public int read() throws IOException {
        requireRemaining(1);
        return bytes.get() & 0xFF;
    }

    public long readNumber() throws IOException {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int nextByte = read();
            number |= (long) (nextByte & 0x7F) << shift;
            if (nextByte < 0x80) {
                return number;
            }
        }
        throw new IOException("a variable-length integer exceeds ten bytes");
    }

    public int readFixedInt() throws IOException {
        requireRemaining(4);
        return bytes.getInt();
    }

    public long readLong() throws IOException {
        requireRemaining(8);
        return bytes.getLong();
    }

    public int readInt() throws IOException {
        long number = readNumber();
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new IOException("expected a non-negative 32-bit integer, but found " + number);
        }
        return (int) number;
    }

    public byte[] readBytes() throws IOException {
        int length = readInt();
        requireRemaining(length);
        var result = new byte[length];
        bytes.get(result);
        return result;
    }

    public HostName readName() throws IOException {
        return new HostName(new String(readBytes(), StandardCharsets.UTF_8), readInt());
    }

    private void requireRemaining(int length) throws IOException {
        if (bytes.remaining() < length) {
            throw new IOException(
                    "the data is truncated: expected %d more bytes but found %d"
                            .formatted(length, bytes.remaining()));
        }
    }
}
