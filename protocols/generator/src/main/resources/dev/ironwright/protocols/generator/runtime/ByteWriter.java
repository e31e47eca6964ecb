import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Encodes values in the big-endian binary format that [ByteReader] decodes.
public final class ByteWriter {

    private byte[] bytes = new byte[128];
    private int size;

    /// Encodes one value, such as a collection element.
    @FunctionalInterface
    public interface Element<T> {
        void write(ByteWriter to, T value);
    }

    /// Returns a copy of the bytes written so far.
    public byte[] bytes() {
        return Arrays.copyOf(bytes, size);
    }

    /// Reserves `count` bytes and returns their offset.
    private int room(int count) {
        int at = size;
        size = Math.addExact(size, count);
        if (size > bytes.length) {
            int doubled = (int) Math.min(2L * bytes.length, Integer.MAX_VALUE - 8);
            bytes = Arrays.copyOf(bytes, Math.max(size, doubled));
        }
        return at;
    }

    /// Writes the tag that identifies a subtype of a sealed type.
    public void tag(int tag) {
        int8((byte) tag);
    }

    /// Marks a record that has an added component, with a number that is not a valid count.
    public boolean extended(boolean extended) {
        if (extended) {
            int32(Integer.MIN_VALUE);
        }
        return extended;
    }

    public void bool(boolean value) {
        int8((byte) (value ? 1 : 0));
    }

    public void int8(byte value) {
        int at = room(1);
        bytes[at] = value;
    }

    public void int16(short value) {
        int at = room(2);
        bytes[at] = (byte) (value >> 8);
        bytes[at + 1] = (byte) value;
    }

    public void char16(char value) {
        int16((short) value);
    }

    public void int32(int value) {
        int at = room(4);
        bytes[at] = (byte) (value >> 24);
        bytes[at + 1] = (byte) (value >> 16);
        bytes[at + 2] = (byte) (value >> 8);
        bytes[at + 3] = (byte) value;
    }

    public void int64(long value) {
        int32((int) (value >> 32));
        int32((int) value);
    }

    public void float64(double value) {
        int64(Double.doubleToRawLongBits(value));
    }

    public void string(String value) {
        var utf8 = ByteStrings.encode(value);
        int32(utf8.length);
        raw(utf8);
    }

    private void raw(byte[] value) {
        int at = room(value.length);
        System.arraycopy(value, 0, bytes, at, value.length);
    }

    public void constant(Enum<?> value) {
        int16((short) value.ordinal());
    }

    public void hostId(HostId value) {
        string(value.role());
        int32(value.index());
    }

    public <T> void optional(Optional<T> value, Element<? super T> element) {
        bool(value.isPresent());
        value.ifPresent(present -> element.write(this, present));
    }

    public <T> void list(Collection<T> values, Element<? super T> element) {
        int32(values.size());
        values.forEach(value -> element.write(this, value));
    }

    /// In the order of the elements' bytes, so that a set has one encoding. A set with an
    /// order of its own keeps it, and is marked by the complement of its size.
    public <T> void set(Collection<T> values, Element<? super T> element) {
        if (keepsOrder(values)) {
            int32(~values.size());
            values.forEach(value -> element.write(this, value));
            return;
        }
        int32(values.size());
        StableSet.unordered(values).stream()
                .map(value -> encoded(value, element))
                .sorted(Arrays::compareUnsigned)
                .forEach(this::raw);
    }

    /// In the order of the keys' bytes, with the same exception as for sets.
    public <K, V> void map(Map<K, V> values, Element<? super K> key, Element<? super V> element) {
        if (keepsOrder(values.keySet())) {
            int32(~values.size());
            values.forEach((k, v) -> {
                key.write(this, k);
                element.write(this, v);
            });
            return;
        }
        var sorted = new TreeMap<byte[], V>(Arrays::compareUnsigned);
        StableMap.unordered(values).forEach((k, v) -> sorted.put(encoded(k, key), v));
        int32(values.size());
        sorted.forEach((k, v) -> {
            raw(k);
            element.write(this, v);
        });
    }

    private static boolean keepsOrder(Collection<?> values) {
        return values.size() > 1 && ValueOrder.hasOwnOrder(values) && !ValueOrder.isSorted(values);
    }

    private static <T> byte[] encoded(T value, Element<? super T> element) {
        var to = new ByteWriter();
        element.write(to, value);
        return to.bytes();
    }
}
