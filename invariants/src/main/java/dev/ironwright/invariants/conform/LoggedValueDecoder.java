package dev.ironwright.invariants.conform;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;

import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Decodes model values from the JSON that the runtime's `StepLogJson` writes to step logs.
final class LoggedValueDecoder {

    /// The JSON key that holds the name of a record's type.
    private static final String TYPE_KEY = "#";

    private final Map<Class<?>, RecordShape> shapesByRecordClass = new HashMap<>();

    /// The cached constructor and components of a record type.
    private record RecordShape(Constructor<?> constructor, List<ComponentInfo> components) {}

    private record ComponentInfo(String name, TypeToken<?> type, boolean hasAddedAnnotation) {}

    /// Decodes the value of a record component.
    Object decode(JsonElement json, RecordComponent component) {
        return decode(json, TypeToken.of(component.getGenericType()));
    }

    /// Decodes a value of the given type.
    ///
    /// @throws IllegalArgumentException if the JSON is not a value of that type
    Object decode(JsonElement json, TypeToken<?> type) {
        var rawType = type.wrap().getRawType();
        if (rawType == HostId.class) {
            return parseHostId(json.getAsString());
        }
        if (rawType.isEnum()) {
            return decodeEnumConstant(json.getAsString(), rawType);
        }
        if (rawType == Optional.class) {
            return decodeElements(json, type, Optional.class).findFirst();
        }
        if (Map.class.isAssignableFrom(rawType)) {
            return decodeMap(json.getAsJsonArray(), type);
        }
        if (Collection.class.isAssignableFrom(rawType)) {
            return toCollection(decodeElements(json, type, Iterable.class).toList(), rawType);
        }
        return json.isJsonObject() ? decodeRecord(json, type) : decodeScalar(json, rawType);
    }

    private static Object decodeScalar(JsonElement json, Class<?> type) {
        if (type == Integer.class) {
            return json.getAsInt();
        }
        if (type == Long.class) {
            return json.getAsLong();
        }
        if (type == Boolean.class) {
            return json.getAsBoolean();
        }
        if (type == String.class) {
            return json.getAsString();
        }
        return Stream.of(type)
                .filter(Class::isSealed)
                .flatMap(subtype -> Arrays.stream(subtype.getPermittedSubclasses()))
                .filter(Class::isEnum)
                .map(subtype -> decodeEnumConstant(json.getAsString(), subtype))
                .findFirst()
                .orElseThrow(() -> typeMismatchError(json, type));
    }

    private static IllegalArgumentException typeMismatchError(JsonElement json, Class<?> type) {
        return new IllegalArgumentException(
                "expected a value of type %s in the log, but found %s"
                        .formatted(type.getSimpleName(), json));
    }

    static HostId parseHostId(String name) {
        int roleNameEnd = name.length();
        while (roleNameEnd > 0 && Character.isDigit(name.charAt(roleNameEnd - 1))) {
            roleNameEnd--;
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

    private Stream<Object> decodeElements(
            JsonElement json, TypeToken<?> type, Class<?> containerType) {
        var elementType = type.resolveType(containerType.getTypeParameters()[0]);
        return StreamSupport.stream(json.getAsJsonArray().spliterator(), false)
                .map(elementJson -> decode(elementJson, elementType));
    }

    private static Object toCollection(List<Object> elements, Class<?> type) {
        if (type == ImmutableList.class) {
            return ImmutableList.copyOf(elements);
        }
        if (type == ImmutableSortedSet.class) {
            return ImmutableSortedSet.copyOfSorted(new TreeSet<>(elements));
        }
        if (SortedSet.class.isAssignableFrom(type)) {
            return new TreeSet<>(elements);
        }
        if (type == ImmutableSet.class) {
            return ImmutableSet.copyOf(elements);
        }
        return Set.class.isAssignableFrom(type) ? new LinkedHashSet<>(elements) : elements;
    }

    private Object decodeMap(JsonArray keyValuePairs, TypeToken<?> type) {
        var keyType = type.resolveType(Map.class.getTypeParameters()[0]);
        var valueType = type.resolveType(Map.class.getTypeParameters()[1]);
        var map = new LinkedHashMap<Object, Object>();
        for (var pairJson : keyValuePairs) {
            var keyValuePair = pairJson.getAsJsonArray();
            map.put(decode(keyValuePair.get(0), keyType), decode(keyValuePair.get(1), valueType));
        }
        var rawType = type.getRawType();
        if (rawType == ImmutableSortedMap.class) {
            return ImmutableSortedMap.copyOfSorted(new TreeMap<>(map));
        }
        if (SortedMap.class.isAssignableFrom(rawType)) {
            return new TreeMap<>(map);
        }
        return rawType == ImmutableMap.class ? ImmutableMap.copyOf(map) : map;
    }

    private Object decodeRecord(JsonElement json, TypeToken<?> declaredType) {
        var recordJson = json.getAsJsonObject();
        var name = recordJson.get(TYPE_KEY).getAsString();
        var recordClass =
                recordNamed(declaredType.getRawType(), name)
                        .orElseThrow(
                                () -> unknownRecordError(json, declaredType.getRawType(), name));
        var shape =
                shapesByRecordClass.computeIfAbsent(
                        recordClass, _ -> shapeOf(recordClass, declaredType));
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
