import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads what [ByteWriter] has written, and nothing else.
///
/// Trusts no length: a count is refused before anything is allocated for it when the bytes that are
/// left could not hold so many values. What is nested too deep is refused as well.
public final class ByteReader {

    /// No message is longer than this, so that a frame of the transport has room for it.
    public static final int MAX_BYTES = (1 << 28) - (1 << 10);

    private static final int MAX_DEPTH = 100;

    /// The runtime reads snapshots on a stack that is large enough for this depth.
    private static final int MAX_STATE_DEPTH = 200_000;

    /// Shorter lists are read as fast as they are compared; longer messages are not kept for long.
    private static final int LEAST_REPEATED = 32;

    private static final int MOST_REPEATED = 1 << 16;

    /// The list that was read last. Any thread may see any of them, each of which is true.
    private static Known known = new Known(List.of(), element -> element, new byte[0], 0, 0);

    /// The role that was read last. Ids that share one string are faster to compare.
    private static KnownRole lastRole = new KnownRole("", new byte[Integer.BYTES]);

    private final ByteBuffer bytes;
    private int depth;
    private boolean mayEndEarly;
    private int maxDepth = MAX_DEPTH;

    /// Reads a message.
    public ByteReader(byte[] bytes) throws MalformedMessageException {
        this(ByteBuffer.wrap(bytes));
        if (bytes.length > MAX_BYTES) {
            throw new MalformedMessageException(
                    "a message is too long: bytes=%d max=%d".formatted(bytes.length, MAX_BYTES));
        }
    }

    private ByteReader(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    /// Reads what a host has written for itself, however long.
    public static ByteReader ofAny(byte[] bytes) {
        var reader = new ByteReader(ByteBuffer.wrap(bytes));
        reader.maxDepth = MAX_STATE_DEPTH;
        return reader;
    }

    /// Reads a state that may have been written before its last components were added.
    public static ByteReader ofSnapshot(byte[] bytes) {
        var reader = ofAny(bytes);
        reader.mayEndEarly = true;
        return reader;
    }

    /// Returns false where a snapshot ends before the components that were appended later.
    public boolean hasMore() {
        return !mayEndEarly || bytes.hasRemaining();
    }

    /// A list and its bytes. Hosts often tell each other the same again, as voters say what they
    /// vote for.
    private record Known(List<?> list, Element<?> element, byte[] bytes, int from, int to) {

        boolean follows(Element<?> wanted, ByteBuffer in) {
            int at = in.position();
            int length = to - from;
            return element == wanted
                    && length <= in.remaining()
                    && Arrays.equals(bytes, from, to, in.array(), at, at + length);
        }
    }

    private record KnownRole(String name, byte[] encoded) {}

    /// Reads one value.
    @FunctionalInterface
    public interface Element<T> {
        T read(ByteReader from) throws MalformedMessageException;
    }

    /// Refuses bytes behind the message.
    public void end() throws MalformedMessageException {
        if (bytes.hasRemaining()) {
            throw malformed("bytes behind the message: count=" + bytes.remaining());
        }
    }

    /// Which case of a union follows.
    public int tag() throws MalformedMessageException {
        return Byte.toUnsignedInt(int8());
    }

    public boolean bool() throws MalformedMessageException {
        int value = int8();
        if (value != 0 && value != 1) {
            throw malformed("neither true nor false: value=" + value);
        }
        return value == 1;
    }

    public byte int8() throws MalformedMessageException {
        need(1);
        return bytes.get();
    }

    public short int16() throws MalformedMessageException {
        need(2);
        return bytes.getShort();
    }

    public char char16() throws MalformedMessageException {
        return (char) int16();
    }

    public int int32() throws MalformedMessageException {
        need(4);
        return bytes.getInt();
    }

    public long int64() throws MalformedMessageException {
        need(8);
        return bytes.getLong();
    }

    public double float64() throws MalformedMessageException {
        return Double.longBitsToDouble(int64());
    }

    public String string() throws MalformedMessageException {
        int length = count(1);
        int at = bytes.position();
        bytes.position(at + length);
        return ByteStrings.decode(bytes.array(), at, at + length);
    }

    /// Consumes the mark of a record that has an added component, if it is there.
    public boolean extended() throws MalformedMessageException {
        if (int32() == Integer.MIN_VALUE) {
            return true;
        }
        bytes.position(bytes.position() - Integer.BYTES);
        return false;
    }

    /// Rejects an added component that the writer would have omitted.
    public <M extends Map<?, ?>> M nonEmpty(M added) throws MalformedMessageException {
        if (added.isEmpty()) {
            throw malformed("an added component is empty:");
        }
        return added;
    }

    public <E extends Enum<E>> E constant(Class<E> type) throws MalformedMessageException {
        int ordinal = int16();
        var constants = type.getEnumConstants();
        if (ordinal < 0 || ordinal >= constants.length) {
            throw malformed("no such %s: ordinal=%d".formatted(type.getSimpleName(), ordinal));
        }
        return constants[ordinal];
    }

    public HostId hostId() throws MalformedMessageException {
        var last = lastRole;
        int at = bytes.position();
        int end = at + Math.min(last.encoded.length, bytes.remaining());
        if (Arrays.equals(last.encoded, 0, last.encoded.length, bytes.array(), at, end)) {
            bytes.position(end);
        } else {
            var name = string().intern();
            last = new KnownRole(name, Arrays.copyOfRange(bytes.array(), at, bytes.position()));
            lastRole = last;
        }
        return new HostId(last.name, int32());
    }

    public <T> Optional<T> optional(Element<? extends T> element) throws MalformedMessageException {
        return bool() ? Optional.of(element.read(this)) : Optional.empty();
    }

    /// @param least the fewest bytes that one element takes
    public <T> List<T> list(int least, Element<? extends T> element)
            throws MalformedMessageException {
        int from = bytes.position();
        var last = known;
        if (depth == 0 && last.follows(element, bytes)) {
            bytes.position(from + last.to - last.from);
            @SuppressWarnings("unchecked") // The same element has read it.
            var same = (List<T>) last.list;
            return same;
        }
        int count = count(least);
        var values = new ArrayList<T>(count);
        for (int i = 0; i < count; i++) {
            values.add(element.read(this));
        }
        var list = List.copyOf(values);
        int to = bytes.position();
        if (depth == 0 && to - from >= LEAST_REPEATED && bytes.limit() <= MOST_REPEATED) {
            known = new Known(list, element, bytes.array(), from, to);
        }
        return list;
    }

    /// Elements in the order of their bytes, each once: a set has one encoding.
    public <T> Set<T> set(int least, Element<? extends T> element)
            throws MalformedMessageException {
        int size = int32();
        int count = checked(size < 0 ? ~size : size, least);
        var values = new LinkedHashSet<T>();
        var order = new Order(size >= 0);
        for (int i = 0; i < count; i++) {
            order.begin();
            values.add(element.read(this));
            order.end();
        }
        var set = Collections.unmodifiableSet(values);
        return keepsOrder(size, values) ? set : StableSet.ordered(set);
    }

    /// Entries in the order of their keys' bytes, each key once.
    public <K, V> Map<K, V> map(int least, Element<? extends K> key, Element<? extends V> element)
            throws MalformedMessageException {
        int size = int32();
        int count = checked(size < 0 ? ~size : size, least);
        var values = new LinkedHashMap<K, V>();
        var order = new Order(size >= 0);
        for (int i = 0; i < count; i++) {
            order.begin();
            K k = key.read(this);
            order.end();
            values.put(k, element.read(this));
        }
        var map = Collections.unmodifiableMap(values);
        return keepsOrder(size, values.keySet()) ? map : StableMap.ordered(map);
    }

    /// A complemented size marks a collection that was written in an order of its own.
    private boolean keepsOrder(int size, Set<?> keys) throws MalformedMessageException {
        if (size < 0 && (keys.size() != ~size || ValueOrder.isSorted(keys))) {
            throw malformed("an ordered collection has duplicates or is in the default order:");
        }
        return size < 0;
    }

    /// Sees to it that each of some values has greater bytes than the one before.
    private final class Order {
        private int from;
        private int to;
        private int next;
        private boolean first = true;
        private final boolean required;

        Order(boolean required) {
            this.required = required;
        }

        void begin() {
            next = bytes.position();
        }

        void end() throws MalformedMessageException {
            int now = bytes.position();
            var all = bytes.array();
            if (required && !first && Arrays.compareUnsigned(all, from, to, all, next, now) >= 0) {
                throw malformed("elements out of order, or one twice:");
            }
            first = false;
            from = next;
            to = now;
        }
    }

    /// Reads a value that may hold values of its own kind.
    public <T> T nested(Element<? extends T> element) throws MalformedMessageException {
        if (depth >= maxDepth) {
            throw malformed("values are nested too deep: max=" + maxDepth);
        }
        depth++;
        T value = element.read(this);
        depth--;
        return value;
    }

    /// What is wrong at the place that was read last.
    public MalformedMessageException malformed(String what) {
        return new MalformedMessageException(what + " at=" + bytes.position());
    }

    /// A number of elements that may well follow.
    private int count(int least) throws MalformedMessageException {
        return checked(int32(), least);
    }

    private int checked(int count, int least) throws MalformedMessageException {
        if (count < 0 || (long) count * least > bytes.remaining()) {
            throw malformed(
                    "a count that cannot be true: count=%d bytes left=%d"
                            .formatted(count, bytes.remaining()));
        }
        return count;
    }

    private void need(int count) throws MalformedMessageException {
        if (bytes.remaining() < count) {
            throw malformed(
                    "the message ends too soon: needed=%d left=%d"
                            .formatted(count, bytes.remaining()));
        }
    }
}
