package dev.ironwright.runtime.internal.io;

import dev.ironwright.runtime.HostName;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A growable byte buffer that encodes numbers as varints, with seven bits per byte.
public final class ByteWriter {

    private byte[] bytes;
    private int size;

    public ByteWriter(int capacity) {
        bytes = new byte[capacity];
    }

    public static int varLongLength(long number) {
        return number == 0 ? 1 : (70 - Long.numberOfLeadingZeros(number)) / 7;
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    public ByteWriter put(int value) {
        ensureCapacity(1);
        bytes[size++] = (byte) value;
        return this;
    }

    public ByteWriter putVarLong(long number) {
        ensureCapacity(varLongLength(number));
        long remainingBits = number;
        while ((remainingBits & ~0x7FL) != 0) {
            bytes[size++] = (byte) (remainingBits | 0x80);
            remainingBits >>>= 7;
        }
        bytes[size++] = (byte) remainingBits;
        return this;
    }

    /// Writes a fixed four bytes.
    public ByteWriter putInt(int number) {
        ensureCapacity(4);
        ByteBuffer.wrap(bytes).putInt(size, number);
        size += 4;
        return this;
    }

    /// Writes a fixed eight bytes.
    public ByteWriter putLong(long number) {
        ensureCapacity(8);
        ByteBuffer.wrap(bytes).putLong(size, number);
        size += 8;
        return this;
    }

    /// Writes the length, then the bytes.
    public ByteWriter putBytes(byte[] payload) {
        return putVarLong(payload.length).putRaw(payload);
    }

    /// Writes the bytes without their length.
    public ByteWriter putRaw(byte[] payload) {
        ensureCapacity(payload.length);
        System.arraycopy(payload, 0, bytes, size, payload.length);
        size += payload.length;
        return this;
    }

    public ByteWriter putHostName(HostName name) {
        return putBytes(name.role().getBytes(StandardCharsets.UTF_8)).putVarLong(name.index());
    }

    private void ensureCapacity(int additionalBytes) {
        if (bytes.length - size < additionalBytes) {
            bytes =
                    Arrays.copyOf(
                            bytes,
                            Math.max(Math.addExact(size, additionalBytes), 2 * bytes.length));
        }
    }

    /// Returns the contents without copying. Later writes may modify them.
    public ByteBuffer asByteBuffer() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /// Returns the contents. The writer must not be used afterwards.
    public byte[] finish() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }
}
