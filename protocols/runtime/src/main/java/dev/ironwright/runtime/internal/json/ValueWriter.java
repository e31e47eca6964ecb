package dev.ironwright.runtime.internal.json;

import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;

import dev.ironwright.runtime.internal.machine.Fields;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.regex.Pattern;

/// Writes a value as JSON. Journals and snapshots depend on the exact text.
public final class ValueWriter {

    /// UTF-8 cannot encode these.
    private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

    private final JsonWriter out;

    private ValueWriter(JsonWriter out) {
        this.out = out;
    }

    public static String toJson(@Nullable Object value, Type type) {
        var text = new StringWriter();
        try {
            new ValueWriter(new JsonWriter(text)).write(value, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UNPAIRED_SURROGATE
                .matcher(text.toString())
                .replaceAll(it -> "\\\\u" + Integer.toHexString(it.group().charAt(0)));
    }

    private void write(@Nullable Object value, Type type) throws IOException {
        var raw = JsonTypes.rawClass(type);
        if (value == null) {
            out.nullValue();
        } else if (raw.isRecord()) {
            out.beginObject();
            for (var component : RecordType.of(raw).components()) {
                out.name(component.name());
                write(
                        Fields.read(component.field(), value),
                        JsonTypes.resolve(component.type(), type));
            }
            out.endObject();
        } else if (value instanceof Optional<?> it) {
            write(it.orElse(null), JsonTypes.argument(type, 0));
        } else if (value instanceof Collection<?> elements && type instanceof ParameterizedType) {
            out.beginArray();
            for (var element : inOrder(elements, type)) {
                write(element, JsonTypes.argument(type, 0));
            }
            out.endArray();
        } else if (value instanceof Map<?, ?> map && type instanceof ParameterizedType) {
            writeMap(map, type);
        } else if (raw.isInterface() && raw.isSealed()) {
            var subtype = value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass();
            out.beginObject().name(subtype.getSimpleName());
            write(value, subtype);
            out.endObject();
        } else {
            writeScalar(value);
        }
    }

    private void writeScalar(Object value) throws IOException {
        var _ =
                tokenOf(value) == JsonToken.STRING
                        ? out.value(textOf(value))
                        : out.jsonValue(textOf(value));
    }

    static JsonToken tokenOf(Object scalar) {
        return switch (scalar) {
            case Boolean _ -> JsonToken.BOOLEAN;
            case Byte _, Short _, Integer _, Long _ -> JsonToken.NUMBER;
            case Float _, Double _ when Double.isFinite(((Number) scalar).doubleValue()) ->
                    JsonToken.NUMBER;
            default -> JsonToken.STRING;
        };
    }

    static String textOf(Object scalar) {
        return switch (scalar) {
            case Enum<?> it -> it.name();
            case byte[] it -> Base64.getEncoder().encodeToString(it);
            default -> scalar.toString();
        };
    }

    /// Writes an object if the keys are strings, and an array of pairs otherwise.
    private void writeMap(Map<?, ?> map, Type type) throws IOException {
        var keys =
                inOrder(
                        map instanceof NavigableMap<?, ?> it ? it.navigableKeySet() : map.keySet(),
                        type);
        if (keys.stream().allMatch(String.class::isInstance)) {
            out.beginObject();
            for (var key : keys) {
                out.name((String) key);
                write(map.get(key), JsonTypes.argument(type, 1));
            }
            out.endObject();
            return;
        }
        out.beginArray();
        for (var key : keys) {
            out.beginArray();
            write(key, JsonTypes.argument(type, 0));
            write(map.get(key), JsonTypes.argument(type, 1));
            out.endArray();
        }
        out.endArray();
    }

    /// Sorts a value that is declared as `Set` or `Map`, whose order may depend on the process.
    private static Collection<?> inOrder(Collection<?> elements, Type container) {
        var comparator = elements instanceof SortedSet<?> it ? it.comparator() : null;
        if (comparator != null && !comparator.equals(JsonTypes.naturalOrder())) {
            throw new IllegalArgumentException(
                    "the comparator of a %s cannot be stored; sort it by the natural order of Comparable keys"
                            .formatted(container.getTypeName()));
        }
        var raw = JsonTypes.rawClass(container);
        if (raw != Set.class && raw != Map.class) {
            return elements;
        }
        var type = JsonTypes.argument(container, 0);
        Comparator<Object> byText = Comparator.comparing(it -> toJson(it, type));
        boolean isComparable = Comparable.class.isAssignableFrom(JsonTypes.rawClass(type));
        var byValue = Comparator.nullsFirst(JsonTypes.naturalOrder()).thenComparing(byText);
        return elements.stream().sorted(isComparable ? byValue : byText).toList();
    }
}
