package dev.ironwright.runtime.internal.schema;

import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Rewrites the bytes of one generated codec for another, matching members by name. It needs the
/// classes of neither. Not thread-safe.
public final class Converter {

    /// A host's random seed and retransmission time precede its components.
    private static final int STATE_HEADER_BYTES = 2 * Long.BYTES;

    /// Precedes a record whose `@Added` map is present.
    private static final int ADDED_MARK = Integer.MIN_VALUE;

    private static final byte[] EMPTY_MAP = new byte[Integer.BYTES];

    /// Converts one value.
    private interface Rule {
        void apply(ByteBuffer in, ByteWriter out);

        default byte[] toBytes(ByteBuffer in) {
            var out = new ByteWriter(16);
            apply(in, out);
            return out.finish();
        }
    }

    private final Schema from;
    private final Schema to;
    private final Map<String, Rule> rulesByType = new HashMap<>();

    public Converter(Schema from, Schema to) {
        assert new SchemaChanges(from, to).rejected().isEmpty();
        this.from = from;
        this.to = to;
    }

    /// Converts a message.
    ///
    /// @throws IOException if the bytes do not match the old schema
    public byte[] message(byte[] message) throws IOException {
        return convert(rule(Schema.MESSAGES), message);
    }

    /// Converts a host's state.
    ///
    /// @param initialState the new code's initial state, for new components without a default
    /// @throws IOException if the bytes do not match the old schema
    public byte[] state(String role, byte[] state, byte[] initialState) throws IOException {
        var key = Schema.STATE + role;
        var initial = ByteBuffer.wrap(initialState).position(STATE_HEADER_BYTES);
        var copier = new Converter(to, to);
        var initialValues = new HashMap<String, byte[]>();
        for (var field : to.fields(key)) {
            var value = copier.rule(field.type()).toBytes(initial);
            if (field.defaultText().isEmpty()) {
                initialValues.put(field.name(), value);
            }
        }
        return convert(
                sequence(List.of(copy(STATE_HEADER_BYTES), new Components(key, initialValues))),
                state);
    }

    private static byte[] convert(Rule rule, byte[] bytes) throws IOException {
        var in = ByteBuffer.wrap(bytes);
        try {
            var converted = rule.toBytes(in);
            Objects.checkIndex(in.remaining(), 1);
            return converted;
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IOException(
                    "the stored data does not match the types with which it is read. Start the"
                            + " server with the model that wrote it.",
                    e);
        }
    }

    private Rule rule(String type) {
        var rule = rulesByType.get(type);
        if (rule == null) {
            // A recursive type refers to its own rule before that is complete.
            rulesByType.put(type, (in, out) -> rule(type).apply(in, out));
            rule =
                    from.keyOf(type)
                            .map(this::declared)
                            .orElseGet(() -> builtIn(BuiltInType.parse(type)));
            rulesByType.put(type, rule);
        }
        return rule;
    }

    private Rule declared(String key) {
        if (key.startsWith(Schema.RECORD)) {
            // Outside a sealed type, a record without components takes one byte.
            int oldPadding = from.members(key).isEmpty() ? 1 : 0;
            var newPadding = new byte[to.members(key).isEmpty() ? 1 : 0];
            var components = new Components(key, Map.of());
            return (in, out) -> {
                var _ = take(in, oldPadding);
                components.apply(in, out.putRaw(newPadding));
            };
        }
        var newTags = from.members(key).stream().mapToInt(to.members(key)::indexOf).toArray();
        if (key.startsWith(Schema.ENUM)) {
            return (in, out) -> {
                int ordinal = newTags[in.getShort()];
                out.put(ordinal >> Byte.SIZE).put(ordinal);
            };
        }
        var cases =
                from.members(key).stream()
                        .map(it ->
                                from.has(Schema.RECORD + it)
                                        ? new Components(Schema.RECORD + it, Map.of())
                                        : rule(it))
                        .toList();
        return (in, out) -> {
            int tag = Byte.toUnsignedInt(in.get());
            cases.get(tag).apply(in, out.put(newTags[tag]));
        };
    }

    private Rule builtIn(BuiltInType type) {
        if (type.isScalar()) {
            return scalar(type.name());
        }
        var parts = type.arguments().stream().map(this::rule).toList();
        var entry = sequence(parts);
        return (in, out) -> {
            int size = type.isOptional() ? Objects.checkIndex(in.get(), 2) : in.getInt();
            var _ = type.isOptional() ? out.put(size) : out.putInt(size);
            if (type.isSorted() && size > 1) {
                // No key is a prefix of another, so whole entries sort like their keys.
                Stream.generate(() -> entry.toBytes(in))
                        .limit(size)
                        .sorted(Arrays::compareUnsigned)
                        .forEach(out::putRaw);
            } else {
                // The complement of the size marks a set or map with an order of its own.
                for (int i = size < 0 ? ~size : size; i > 0; i--) {
                    entry.apply(in, out);
                }
            }
        };
    }

    private static Rule scalar(String name) {
        return switch (name) {
            case "bool", "int8" -> copy(1);
            case "int16", "char16" -> copy(Short.BYTES);
            case "int32" -> copy(Integer.BYTES);
            case "int64", "float64" -> copy(Long.BYTES);
            case "hostId" -> sequence(List.of(Converter::copyString, copy(Integer.BYTES)));
            default -> Converter::copyString; // Also a value that saves itself as text.
        };
    }

    private static Rule sequence(List<Rule> rules) {
        return rules.size() == 1
                ? rules.getFirst()
                : (in, out) -> rules.forEach(rule -> rule.apply(in, out));
    }

    private static Rule copy(int length) {
        return (in, out) -> out.putRaw(take(in, length));
    }

    private static void copyString(ByteBuffer in, ByteWriter out) {
        int length = in.getInt();
        out.putInt(length).putRaw(take(in, length));
    }

    private static byte[] take(ByteBuffer in, int length) {
        var bytes = new byte[Objects.checkIndex(length, in.remaining() + 1)];
        in.get(bytes);
        return bytes;
    }

    /// Converts the components of a record or state.
    private final class Components implements Rule {

        private final List<Rule> rules;
        private final int[] newIndexes;
        private final boolean hadAddedMap;
        private final boolean hasAddedMap;

        /// The value of each new component, and null for the others.
        private final byte[][] newValues;

        Components(String key, Map<String, byte[]> initialValues) {
            var oldNames = from.memberNames(key);
            rules = from.fields(key).stream().map(field -> rule(field.type())).toList();
            newIndexes = oldNames.stream().mapToInt(to.memberNames(key)::indexOf).toArray();
            var fields = to.fields(key);
            hadAddedMap = from.fields(key).stream().anyMatch(Schema.Field::isAdded);
            hasAddedMap = fields.stream().anyMatch(Schema.Field::isAdded);
            newValues = new byte[fields.size()][];
            for (int i = 0; i < newValues.length; i++) {
                var field = fields.get(i);
                if (!oldNames.contains(field.name())) {
                    var initial = initialValues.get(field.name());
                    newValues[i] = initial == null ? DefaultValues.of(to, field) : initial;
                }
            }
        }

        /// Buffers only the components that cannot be written yet, because a state may be large.
        @Override
        public void apply(ByteBuffer in, ByteWriter out) {
            var buffered = newValues.clone();
            int storedCount = rules.size();
            if (hadAddedMap && in.mark().getInt() != ADDED_MARK) {
                in.reset();
                buffered[newIndexes[--storedCount]] = EMPTY_MAP;
            }
            int next = 0;
            for (int i = 0; i < storedCount; i++) {
                while (!hasAddedMap && buffered[next] != null) {
                    out.putRaw(buffered[next++]);
                }
                if (!hasAddedMap && newIndexes[i] == next) {
                    rules.get(i).apply(in, out);
                    next++;
                } else {
                    buffered[newIndexes[i]] = rules.get(i).toBytes(in);
                }
            }
            int end = buffered.length;
            if (hasAddedMap && Arrays.equals(buffered[end - 1], EMPTY_MAP)) {
                end--;
            } else if (hasAddedMap) {
                out.putInt(ADDED_MARK);
            }
            while (next < end) {
                out.putRaw(buffered[next++]);
            }
        }
    }
}
