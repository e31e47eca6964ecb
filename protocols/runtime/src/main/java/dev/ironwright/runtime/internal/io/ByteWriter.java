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

    public static int lengthOf(long number) {
        return number == 0 ? 1 : (70 - Long.numberOfLeadingZeros(number)) / 7;
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    public ByteWriter put(int one) {
        room(1);
        bytes[size++] = (byte) one;
        return this;
    }

    public ByteWriter putNumber(long number) {
        room(lengthOf(number));
        long rest = number;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /// Writes a fixed four bytes.
    public ByteWriter putInt(int number) {
        room(4);
        ByteBuffer.wrap(bytes).putInt(size, number);
        size += 4;
        return this;
    }

    /// Writes a fixed eight bytes.
    public ByteWriter putLong(long number) {
        room(8);
        ByteBuffer.wrap(bytes).putLong(size, number);
        size += 8;
        return this;
    }

    /// Writes the length, then the bytes.
    public ByteWriter putBytes(byte[] some) {
        putNumber(some.length);
        room(some.length);
        System.arraycopy(some, 0, bytes, size, some.length);
        size += some.length;
        return this;
    }

    public ByteWriter putName(HostName name) {
        return putBytes(name.role().getBytes(StandardCharsets.UTF_8)).putNumber(name.index());
    }

    private void room(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * bytes.length));
        }
    }

    /// Returns the contents without copying. Later writes may modify them.
    public ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /// Returns the contents. The writer must not be used afterwards.
    public byte[] finish() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }
}
