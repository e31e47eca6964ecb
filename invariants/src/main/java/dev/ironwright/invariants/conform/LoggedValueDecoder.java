package dev.ironwright.invariants.conform;

import com.google.common.collect.Multimap;
import com.google.common.collect.Table;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Decodes model values from the JSON that the runtime's `StepLogJson` writes to step logs.
final class LoggedValueDecoder {

    /// The JSON key that holds the name of a record's type.
    private static final String TYPE_KEY = "#";

    private final Map<TypeToken<?>, RecordShape> shapesByType = new HashMap<>();

    /// The cached constructor and components of a record type.
    private record RecordShape(Constructor<?> constructor, List<ComponentInfo> components) {}

    private record ComponentInfo(String name, TypeToken<?> type, boolean hasAddedAnnotation) {}

    /// Decodes the value of a record component.
    Object decode(JsonElement json, RecordComponent component) {
        try {
            return decode(json, TypeToken.of(component.getGenericType()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(component.getName() + ": " + e.getMessage(), e);
        }
    }

    /// Decodes a value of the given type.
    ///
    /// @throws IllegalArgumentException if the JSON is not a value of that type
    Object decode(JsonElement json, TypeToken<?> type) {
        var rawType = type.wrap().getRawType();
        if (rawType == HostId.class) {
            return parseHostId(asText(json, "a host"));
        }
        if (rawType.isEnum()) {
            return decodeEnumConstant(asText(json, "an enum constant"), rawType);
        }
        if (rawType == Optional.class) {
            if (asArray(json, "an Optional").size() > 1) {
                throw shapeError(json, "an Optional", "at most one element");
            }
            return decodeElements(json, argument(type, Optional.class, 0)).findFirst();
        }
        if (Map.class.isAssignableFrom(rawType)) {
            var valueType = argument(type, Map.class, 1);
            return DeclaredContainers.map(
                    decodeMap(json, argument(type, Map.class, 0), it -> decode(it, valueType)),
                    rawType);
        }
        if (Multimap.class.isAssignableFrom(rawType)) {
            return DeclaredContainers.multimap(
                    decodeMap(
                            json,
                            argument(type, Multimap.class, 0),
                            it -> decodeElements(it, argument(type, Multimap.class, 1)).toList()),
                    rawType);
        }
        if (Table.class.isAssignableFrom(rawType)) {
            Function<JsonElement, Object> cell = it -> decode(it, argument(type, Table.class, 2));
            return DeclaredContainers.table(
                    decodeMap(
                            json,
                            argument(type, Table.class, 0),
                            row -> decodeMap(row, argument(type, Table.class, 1), cell)));
        }
        if (Collection.class.isAssignableFrom(rawType)) {
            return DeclaredContainers.collection(
                    decodeElements(json, argument(type, Iterable.class, 0)).toList(), rawType);
        }
        return json.isJsonObject() ? decodeRecord(json, type) : decodeScalar(json, rawType);
    }

    private static Object decodeScalar(JsonElement json, Class<?> type) {
        if (Number.class.isAssignableFrom(type)) {
            return decodeNumber(json, type);
        }
        if (type == Boolean.class
                && json instanceof JsonPrimitive value
                && Set.of("true", "false").contains(value.getAsString())) {
            return json.getAsBoolean();
        }
        if (type == String.class) {
            return asText(json, "the value");
        }
        if (type == Character.class && asText(json, "the value").length() == 1) {
            return json.getAsString().charAt(0);
        }
        if (type == Clock.class) {
            return new Clock((Integer) decodeNumber(json, Integer.class));
        }
        return Stream.of(type)
                .filter(Class::isSealed)
                .flatMap(subtype -> Arrays.stream(subtype.getPermittedSubclasses()))
                .filter(Class::isEnum)
                .<Object>flatMap(subtype -> Arrays.stream(subtype.getEnumConstants()))
                .filter(constant -> json.equals(new JsonPrimitive(((Enum<?>) constant).name())))
                .findFirst()
                .orElseThrow(() -> typeMismatchError(json, type));
    }

    private static Object decodeNumber(JsonElement json, Class<?> type) {
        var number = asNumber(json, "the value");
        try {
            return switch (type.getSimpleName()) {
                case "Byte" -> number.byteValueExact();
                case "Short" -> number.shortValueExact();
                case "Integer" -> number.intValueExact();
                case "Long" -> number.longValueExact();
                case "BigInteger" -> number.toBigIntegerExact();
                case "Float" -> number.floatValue();
                case "Double" -> number.doubleValue();
                default -> number;
            };
        } catch (ArithmeticException _) {
            throw typeMismatchError(json, type);
        }
    }

    /// Also accepts digits in a string, which is how many libraries write 64-bit integers.
    static BigDecimal asNumber(JsonElement json, String subject) {
        try {
            return json.getAsJsonPrimitive().getAsBigDecimal();
        } catch (NumberFormatException | IllegalStateException _) {
            throw shapeError(json, subject, "a number");
        }
    }

    static long asLong(JsonElement json, String subject) {
        return (Long) decodeNumber(new JsonPrimitive(asNumber(json, subject)), Long.class);
    }

    static String asText(@Nullable JsonElement json, String subject) {
        if (json instanceof JsonPrimitive primitive && primitive.isString()) {
            return primitive.getAsString();
        }
        throw shapeError(json, subject, "a string");
    }

    static JsonObject asObject(JsonElement json, String subject) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw shapeError(json, subject, "an object");
    }

    static JsonArray asArray(JsonElement json, String subject) {
        if (json instanceof JsonArray array) {
            return array;
        }
        throw shapeError(json, subject, "an array");
    }

    private static IllegalArgumentException shapeError(
            @Nullable JsonElement json, String subject, String expected) {
        return new IllegalArgumentException(
                "%s is %s; write %s"
                        .formatted(
                                subject,
                                json == null ? "missing" : InputText.excerpt(json),
                                expected));
    }

    static void requireKnownFields(Class<?> type, JsonObject json) {
        for (var key : json.keySet()) {
            if (!key.equals(TYPE_KEY)
                    && Records.components(type).stream()
                            .noneMatch(it -> it.getName().equals(key))) {
                throw unknownFieldError(type, key);
            }
        }
    }

    static IllegalArgumentException unknownFieldError(Class<?> type, String name) {
        return new IllegalArgumentException(
                "%s has no field named %s; use one of %s"
                        .formatted(
                                type.getSimpleName(),
                                InputText.excerpt(name),
                                Records.components(type).stream()
                                        .map(RecordComponent::getName)
                                        .toList()));
    }

    private static IllegalArgumentException typeMismatchError(JsonElement json, Class<?> type) {
        return new IllegalArgumentException(
                "expected a value of type %s in the log, but found %s"
                        .formatted(type.getSimpleName(), InputText.excerpt(json)));
    }

    static HostId parseHostId(String name) {
        int roleNameEnd = name.length();
        while (roleNameEnd > 0 && Character.isDigit(name.charAt(roleNameEnd - 1))) {
            roleNameEnd--;
        }
        if (roleNameEnd == name.length()) {
            throw shapeError(
                    new JsonPrimitive(name), "a host", "its role and index, such as server0");
        }
        return new HostId(
                name.substring(0, roleNameEnd), Integer.parseInt(name.substring(roleNameEnd)));
    }

    private static Object decodeEnumConstant(String name, Class<?> type) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> ((Enum<?>) constant).name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "enum %s has no constant named %s"
                                        .formatted(type.getSimpleName(), name)));
    }

    private static TypeToken<?> argument(TypeToken<?> type, Class<?> containerType, int index) {
        return type.resolveType(containerType.getTypeParameters()[index]);
    }

    private Stream<Object> decodeElements(JsonElement json, TypeToken<?> elementType) {
        return StreamSupport.stream(asArray(json, "a collection").spliterator(), false)
                .map(elementJson -> decode(elementJson, elementType));
    }

    private <V> Map<Object, V> decodeMap(
            JsonElement json, TypeToken<?> keyType, Function<JsonElement, V> valueDecoder) {
        var map = new LinkedHashMap<Object, V>();
        if (!json.isJsonArray()) {
            throw shapeError(json, "a map", "an array of [key, value] pairs");
        }
        for (var pairJson : json.getAsJsonArray()) {
            var pair = asArray(pairJson, "a map entry");
            if (pair.size() != 2) {
                throw shapeError(pair, "a map entry", "a [key, value] pair");
            }
            if (map.put(decode(pair.get(0), keyType), valueDecoder.apply(pair.get(1))) != null) {
                throw shapeError(
                        pair.get(0), "a repeated key", "one [key, value] pair for each key");
            }
        }
        return map;
    }

    private Object decodeRecord(JsonElement json, TypeToken<?> declaredType) {
        var recordJson = json.getAsJsonObject();
        var name =
                !recordJson.has(TYPE_KEY) && declaredType.getRawType().isRecord()
                        ? declaredType.getRawType().getSimpleName()
                        : asText(recordJson.get(TYPE_KEY), "the type name \"#\" of a record");
        var recordClass =
                recordNamed(declaredType.getRawType(), name)
                        .orElseThrow(
                                () -> unknownRecordError(json, declaredType.getRawType(), name));
        var shape =
                shapesByType.computeIfAbsent(
                        declaredType.getRawType() == recordClass
                                ? declaredType
                                : TypeToken.of(recordClass),
                        _ -> shapeOf(recordClass, declaredType));
        if (recordJson.size() != shape.components.size() + 1 || !recordJson.has(TYPE_KEY)) {
            requireKnownFields(recordClass, recordJson);
        }
        var componentValues =
                shape.components.stream()
                        .map(component ->
                                component.hasAddedAnnotation && !recordJson.has(component.name)
                                        ? Map.of()
                                        : decode(
                                                requireComponent(
                                                        recordJson.get(component.name),
                                                        component.name,
                                                        name),
                                                component.type))
                        .toArray();
        return Records.construct(shape.constructor, componentValues);
    }

    private static IllegalArgumentException unknownRecordError(
            JsonElement json, Class<?> type, String name) {
        return type.isInterface() && !type.isSealed()
                ? new IllegalArgumentException(
                        ("the hosts ran a %s that is not in the model; supply it with"
                                        + " conform --app %s.java")
                                .formatted(type.getSimpleName(), name))
                : typeMismatchError(json, type);
    }

    private static JsonElement requireComponent(
            JsonElement json, String componentName, String recordName) {
        if (json == null) {
            throw new IllegalArgumentException(
                    "the logged %s record lacks the component %s"
                            .formatted(recordName, componentName));
        }
        return json;
    }

    /// Returns the record class with the given simple name that is, or implements, the type.
    static Optional<Class<?>> recordNamed(Class<?> type, String name) {
        if (type.isRecord()) {
            return type.getSimpleName().equals(name) ? Optional.of(type) : Optional.empty();
        }
        var subtypes =
                type.isSealed()
                        ? Arrays.stream(type.getPermittedSubclasses())
                        : ServiceLoader.load(type, type.getClassLoader()).stream()
                                .map(ServiceLoader.Provider::type);
        return subtypes.flatMap(subtype -> recordNamed(subtype, name).stream()).findFirst();
    }

    private static RecordShape shapeOf(Class<?> type, TypeToken<?> declaredType) {
        var recordType = declaredType.getRawType() == type ? declaredType : TypeToken.of(type);
        var components =
                Records.components(type).stream()
                        .map(component ->
                                new ComponentInfo(
                                        component.getName(),
                                        recordType.resolveType(component.getGenericType()),
                                        component.isAnnotationPresent(Added.class)))
                        .toList();
        return new RecordShape(Records.constructor(type), components);
    }
}
