package dev.ironwright.runtime.internal.json;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the JSON of a [ValueWriter]. It never drops data or invents a scalar, so that a changed
/// type cannot silently misread a stored state.
public final class ValueReader {

    /// Whether a deeper command overflows the stack could differ between replicas.
    private static final int MAX_COMMAND_DEPTH = 255;

    private static final Set<Class<?>> INTEGERS =
            Set.of(
                    byte.class,
                    Byte.class,
                    short.class,
                    Short.class,
                    int.class,
                    Integer.class,
                    long.class,
                    Long.class);

    private final JsonReader in;
    private final Mode mode;
    private final Containers containers;

    /// The origin of the text, which determines how strictly it is read.
    public enum Mode {
        /// A state or reply of this code.
        VALUE,
        /// It must not contain null: a collection and its restored copy may differ in whether they
        /// accept it.
        COMMAND,
        /// A part of a request that a person has typed. It may name a constant of a sealed
        /// interface without its enum, write an integer as `1e3`, and repeat an element of a set.
        REQUEST,
        /// A state of other code. Each scalar must be written as this code would write it.
        OTHER_TYPES,
        /// The same, but the writer's types are unknown, so null may be an empty `Optional`.
        UNKNOWN_TYPES;

        boolean isFromOtherCode() {
            return this == OTHER_TYPES || this == UNKNOWN_TYPES;
        }
    }

    private ValueReader(String json, Mode mode, Containers containers) {
        in = new JsonReader(new StringReader(json));
        boolean isFromClient = mode == Mode.COMMAND || mode == Mode.REQUEST;
        in.setNestingLimit(isFromClient ? MAX_COMMAND_DEPTH : Integer.MAX_VALUE);
        this.mode = mode;
        this.containers = containers;
    }

    /// Reads a whole text.
    ///
    /// @throws IllegalArgumentException if the text does not fit the type
    public static @Nullable Object fromJson(
            String json, Type type, Mode mode, Containers containers) {
        return new ValueReader(json, mode, containers).readAll(type);
    }

    private @Nullable Object readAll(Type type) {
        var name = JsonTypes.rawClass(type).getSimpleName();
        try {
            var value = read(type, name);
            expect(JsonToken.END_DOCUMENT, name);
            return value;
        } catch (IOException e) {
            // Replies contain this message, so it must not depend on the parser's version.
            throw new IllegalArgumentException(
                    "expected a %s as JSON, but the text is malformed or nested too deeply"
                            .formatted(name),
                    e);
        }
    }

    private @Nullable Object read(Type type, String place) throws IOException {
        var raw = JsonTypes.rawClass(type);
        if (in.peek() == JsonToken.NULL) {
            in.nextNull();
            if (raw != Optional.class && (raw.isPrimitive() || mode == Mode.COMMAND)) {
                throw new IllegalArgumentException(place + " is null; use an Optional instead");
            }
            if (raw != Optional.class && raw != Void.class && mode == Mode.UNKNOWN_TYPES) {
                throw new IllegalArgumentException(
                        place
                                + " is null, and the data does not say whether it was an Optional."
                                + " If it was not, first start the unchanged machine once with this"
                                + " library");
            }
            return raw == Optional.class ? Optional.empty() : null;
        }
        if (raw == Optional.class) {
            return Optional.ofNullable(read(JsonTypes.argument(type, 0), place));
        }
        if (raw.isRecord()) {
            return readRecord(type, place);
        }
        var newCollection = containers.collections().get(raw);
        if (newCollection != null) {
            var elements = readElements(JsonTypes.argument(type, 0), place);
            var collection = (Collection<?>) newCollection.apply(elements);
            requireDistinct(mode == Mode.REQUEST || collection.size() == elements.size(), place);
            return collection;
        }
        var newMap = containers.maps().get(raw);
        if (newMap != null) {
            var entries = readEntries(type, place);
            var map = (Map<?, ?>) newMap.apply(entries);
            requireDistinct(map.size() == entries.size(), place);
            return map;
        }
        return raw.isInterface() && raw.isSealed() ? readCase(raw, place) : readScalar(raw, place);
    }

    private Object readRecord(Type declared, String place) throws IOException {
        var raw = JsonTypes.rawClass(declared);
        var type = RecordType.of(raw);
        var values = new HashMap<String, @Nullable Object>();
        expect(JsonToken.BEGIN_OBJECT, place).beginObject();
        while (in.hasNext()) {
            var name = in.nextName();
            var component =
                    type.components().stream().filter(it -> it.name().equals(name)).findFirst();
            if (component.isPresent()) {
                requireDistinct(!values.containsKey(name), place);
                var componentType = JsonTypes.resolve(component.get().type(), declared);
                values.put(name, read(componentType, raw.getSimpleName() + "." + name));
            } else if (!mode.isFromOtherCode() || !skipEmptyValue()) {
                throw unknown(raw, "component", name);
            }
        }
        in.endObject();
        var arguments =
                type.components().stream()
                        .map(it ->
                                values.containsKey(it.name())
                                        ? values.get(it.name())
                                        : emptyValue(raw, it));
        return type.create(arguments.toArray());
    }

    /// Skips an empty collection or `Optional`, and returns false if the next value is another one.
    private boolean skipEmptyValue() throws IOException {
        switch (in.peek()) {
            case NULL -> in.nextNull();
            case BEGIN_ARRAY -> {
                in.beginArray();
                if (in.hasNext()) {
                    return false;
                }
                in.endArray();
            }
            case BEGIN_OBJECT -> {
                in.beginObject();
                if (in.hasNext()) {
                    return false;
                }
                in.endObject();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private @Nullable Object emptyValue(Class<?> owner, RecordType.Component component) {
        var raw = component.field().getType();
        if (mode == Mode.REQUEST && !raw.isPrimitive() && raw != Optional.class) {
            return null; // The message's codec rejects this unless the component is nullable.
        }
        if (!(component.type() instanceof ParameterizedType type)) {
            throw new IllegalArgumentException(
                    "%s.%s has no value; only an Optional or a collection may lack one"
                            .formatted(owner.getSimpleName(), component.name()));
        }
        return type.getRawType() == Optional.class
                ? Optional.empty()
                : fromJson("[]", type, Mode.VALUE, containers);
    }

    private @Nullable Object readCase(Class<?> raw, String place) throws IOException {
        if (mode == Mode.REQUEST && in.peek() == JsonToken.STRING) {
            var constants =
                    SealedType.of(raw).cases().values().stream()
                            .filter(Class::isEnum)
                            .flatMap(it -> Stream.<Object>of(it.getEnumConstants()));
            return constantAmong(constants, in.nextString(), raw);
        }
        expect(JsonToken.BEGIN_OBJECT, place).beginObject();
        var name = expect(JsonToken.NAME, place).nextName();
        var subtype = SealedType.of(raw).cases().get(name);
        if (subtype == null) {
            throw unknown(raw, "case", name);
        }
        var value = read(subtype, name);
        expect(JsonToken.END_OBJECT, place).endObject();
        return value;
    }

    private List<Object> readElements(Type type, String place) throws IOException {
        var elements = new ArrayList<Object>();
        expect(JsonToken.BEGIN_ARRAY, place).beginArray();
        while (in.hasNext()) {
            elements.add(read(type, place));
        }
        in.endArray();
        return elements;
    }

    private Map<Object, Object> readEntries(Type type, String place) throws IOException {
        var entries = new LinkedHashMap<Object, Object>();
        var keyType = JsonTypes.argument(type, 0);
        var valueType = JsonTypes.argument(type, 1);
        int count = 0;
        if (in.peek() == JsonToken.BEGIN_OBJECT) {
            for (in.beginObject(); in.hasNext(); count++) {
                entries.put(
                        parse(in.nextName(), JsonToken.STRING, JsonTypes.rawClass(keyType), place),
                        read(valueType, place));
            }
            in.endObject();
        } else {
            for (expect(JsonToken.BEGIN_ARRAY, place).beginArray(); in.hasNext(); count++) {
                expect(JsonToken.BEGIN_ARRAY, place).beginArray();
                entries.put(read(keyType, place), read(valueType, place));
                expect(JsonToken.END_ARRAY, place).endArray();
            }
            in.endArray();
        }
        requireDistinct(entries.size() == count, place);
        return entries;
    }

    private Object readScalar(Class<?> raw, String place) throws IOException {
        var token = in.peek();
        var text =
                switch (token) {
                    case BOOLEAN -> String.valueOf(in.nextBoolean());
                    case NUMBER, STRING -> in.nextString();
                    default -> throw mismatch(place);
                };
        return parse(text, token, raw, place);
    }

    private Object parse(String text, JsonToken token, Class<?> raw, String place) {
        boolean isTypedInteger = mode == Mode.REQUEST && INTEGERS.contains(raw);
        var value = parse(isTypedInteger ? plainInteger(text, place) : text, raw, place);
        if (mode.isFromOtherCode() && !isWrittenAs(value, token, text)) {
            throw new IllegalArgumentException(
                    "a stored value of %s is not written like the type %s, so it might change"
                            .formatted(place, raw.getSimpleName()));
        }
        return value;
    }

    private static String plainInteger(String text, String place) {
        try {
            return Long.toString(new BigDecimal(text).longValueExact());
        } catch (ArithmeticException | NumberFormatException _) {
            throw mismatch(place);
        }
    }

    private static Object constantAmong(Stream<?> constants, String name, Class<?> owner) {
        return constants
                .filter(it -> ((Enum<?>) it).name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(owner, "constant", name));
    }

    private static boolean isWrittenAs(Object value, JsonToken token, String text) {
        var expected = ValueWriter.textOf(value);
        if (token != ValueWriter.tokenOf(value)) {
            return false;
        }
        // A migration may write 5 for 5.0.
        return token == JsonToken.NUMBER
                ? new BigDecimal(text).compareTo(new BigDecimal(expected)) == 0
                : text.equals(expected);
    }

    private static Object parse(String text, Class<?> raw, String place) {
        if (raw.isEnum()) {
            return constantAmong(Stream.of(raw.getEnumConstants()), text, raw);
        }
        try {
            return Optional.ofNullable(JsonTypes.SCALARS.get(raw))
                    .map(parser -> parser.apply(text))
                    .orElseThrow();
        } catch (RuntimeException _) {
            throw mismatch(place);
        }
    }

    private JsonReader expect(JsonToken token, String place) throws IOException {
        if (in.peek() != token) {
            throw mismatch(place);
        }
        return in;
    }

    private static void requireDistinct(boolean isDistinct, String place) {
        if (!isDistinct) {
            throw new IllegalArgumentException(place + " has a duplicate key or element");
        }
    }

    private static IllegalArgumentException mismatch(String place) {
        return new IllegalArgumentException(
                "the value of %s does not fit its type".formatted(place));
    }

    private static IllegalArgumentException unknown(Class<?> owner, String kind, String name) {
        return new IllegalArgumentException(
                "%s has no %s %s".formatted(owner.getSimpleName(), kind, name));
    }
}
