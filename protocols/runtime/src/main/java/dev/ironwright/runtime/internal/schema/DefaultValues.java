package dev.ironwright.runtime.internal.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.ByteWriter;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Encodes the value that a new component has in data that was stored without it.
final class DefaultValues {

    private static final Pattern HOST = Pattern.compile("(.*\\D)(\\d+)");

    private final Schema schema;
    private final Set<String> enclosingRecords = new HashSet<>();

    private DefaultValues(Schema schema) {
        this.schema = schema;
    }

    /// Returns the declared default, or else an empty container.
    ///
    /// @throws IllegalArgumentException if there is neither; the message completes a sentence
    ///     about the component
    static byte[] of(Schema schema, Schema.Field field) {
        return new DefaultValues(schema).encode(field);
    }

    private byte[] encode(Schema.Field field) {
        if (field.defaultText().isEmpty()) {
            var type = BuiltInType.parse(field.type());
            if (type.isScalar() || schema.keyOf(field.type()).isPresent()) {
                throw new IllegalArgumentException(
                        "needs a value for stored data: add @Default, or make it an Optional");
            }
            return new byte[type.isOptional() ? 1 : Integer.BYTES];
        }
        var text = field.defaultText().get();
        try {
            return encode(field.type(), text);
        } catch (IllegalArgumentException e) {
            var reason =
                    e instanceof NumberFormatException
                            ? "expected a number in the range of its type"
                            : e.getMessage();
            throw new IllegalArgumentException(
                    "has the invalid @Default(\"%s\"): %s".formatted(text, reason), e);
        }
    }

    private byte[] encode(String type, String text) {
        if (schema.has(Schema.ENUM + type)) {
            return number(indexOf(text, schema.members(Schema.ENUM + type)), Short.BYTES);
        }
        if (schema.has(Schema.SEALED + type)) {
            var cases = schema.members(Schema.SEALED + type);
            var records = cases.stream().filter(it -> schema.has(Schema.RECORD + it)).toList();
            var chosen = records.get(indexOf(text, records));
            return new ByteWriter(16)
                    .put(cases.indexOf(chosen))
                    .putRaw(components(chosen))
                    .finish();
        }
        if (schema.has(Schema.RECORD + type)) {
            var _ = indexOf(text, List.of(type));
            return schema.members(Schema.RECORD + type).isEmpty() ? new byte[1] : components(type);
        }
        var builtIn = BuiltInType.parse(type);
        return builtIn.isScalar() ? scalar(type, text) : container(builtIn, text);
    }

    private byte[] components(String record) {
        require(enclosingRecords.add(record), "a value that does not contain itself");
        var fields = schema.fields(Schema.RECORD + record);
        var values = new ArrayList<byte[]>();
        for (var field : fields) {
            try {
                values.add(encode(field));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "%s.%s %s".formatted(record, field.name(), e.getMessage()), e);
            }
        }
        enclosingRecords.remove(record);
        if (!fields.isEmpty() && fields.getLast().isAdded()) {
            values.removeLast(); // The default of a map is empty.
        }
        var out = new ByteWriter(16);
        values.forEach(out::putRaw);
        return out.finish();
    }

    private byte[] container(BuiltInType type, String text) {
        if (text.isEmpty()) {
            return new byte[type.isOptional() ? 1 : Integer.BYTES];
        }
        require(type.arguments().size() == 1, "no default, because a new map is empty");
        var elementType = type.arguments().getFirst();
        var out = new ByteWriter(16);
        if (type.isOptional()) {
            return out.put(1).putRaw(encode(elementType, text)).finish();
        }
        Collection<byte[]> elements =
                type.isSorted() ? new TreeSet<byte[]>(Arrays::compareUnsigned) : new ArrayList<>();
        for (var element : text.split(",", -1)) {
            elements.add(encode(elementType, element.strip()));
        }
        out.putInt(elements.size());
        elements.forEach(out::putRaw);
        return out.finish();
    }

    private static byte[] scalar(String type, String text) {
        return switch (type) {
            case "bool" -> number(indexOf(text, List.of("false", "true")), 1);
            case "int8" -> number(Byte.parseByte(text.strip()), 1);
            case "int16" -> number(Short.parseShort(text.strip()), Short.BYTES);
            case "int32" -> number(Integer.parseInt(text.strip()), Integer.BYTES);
            case "int64" -> number(Long.parseLong(text.strip()), Long.BYTES);
            case "float64" -> number(Double.doubleToLongBits(Double.parseDouble(text)), Long.BYTES);
            case "char16" -> {
                require(text.length() == 1, "one character");
                yield number(text.charAt(0), Character.BYTES);
            }
            case "hostId" -> {
                var host = HOST.matcher(text.strip());
                require(host.matches(), "a host such as node0");
                yield string(host.group(1)).putInt(Integer.parseInt(host.group(2))).finish();
            }
            default -> string(text).finish(); // Also a value that saves itself as text.
        };
    }

    private static ByteWriter string(String text) {
        var bytes = text.getBytes(UTF_8);
        return new ByteWriter(16).putInt(bytes.length).putRaw(bytes);
    }

    private static byte[] number(long value, int size) {
        var bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        return Arrays.copyOfRange(bytes, Long.BYTES - size, Long.BYTES);
    }

    /// Finds a name. Its case and its enclosing types may be ignored if that is unambiguous.
    private static int indexOf(String text, List<String> names) {
        if (names.contains(text)) {
            return names.indexOf(text);
        }
        var similar =
                names.stream()
                        .filter(it -> Schema.simpleName(it).equalsIgnoreCase(text.strip()))
                        .toList();
        require(similar.size() == 1, String.join(" or ", names));
        return names.indexOf(similar.getFirst());
    }

    private static void require(boolean condition, String expected) {
        if (!condition) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }
}
