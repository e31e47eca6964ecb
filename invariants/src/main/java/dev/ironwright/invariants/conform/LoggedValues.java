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

/// Decodes model values from the JSON that the runtime's `StepValues` writes to step logs.
final class LoggedValues {

    /// The JSON key that holds the name of a record's type.
    private static final String TYPE_KEY = "#";

    private final Map<Class<?>, RecordShape> shapes = new HashMap<>();

    /// The cached constructor and components of a record type.
    private record RecordShape(Constructor<?> constructor, List<Part> parts) {}

    private record Part(String name, TypeToken<?> type, boolean added) {}

    /// Decodes the value of a record component.
    Object of(JsonElement json, RecordComponent component) {
        return of(json, TypeToken.of(component.getGenericType()));
    }

    /// Decodes a value of the given type.
    ///
    /// @throws IllegalArgumentException if the JSON is not a value of that type
    Object of(JsonElement json, TypeToken<?> type) {
        var rawType = type.wrap().getRawType();
        if (rawType == HostId.class) {
            return host(json.getAsString());
        }
        if (rawType.isEnum()) {
            return decodeEnumConstant(json.getAsString(), rawType);
        }
        if (rawType == Optional.class) {
            return decodeElements(json, type, Optional.class).findFirst();
        }
        if (Map.class.isAssignableFrom(rawType)) {
            return map(json.getAsJsonArray(), type);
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
                .flatMap(each -> Arrays.stream(each.getPermittedSubclasses()))
                .filter(Class::isEnum)
                .map(each -> decodeEnumConstant(json.getAsString(), each))
                .findFirst()
                .orElseThrow(() -> typeMismatch(json, type));
    }

    private static IllegalArgumentException typeMismatch(JsonElement json, Class<?> type) {
        return new IllegalArgumentException(
                "expected a value of type %s in the log, but found %s"
                        .formatted(type.getSimpleName(), json));
    }

    static HostId host(String name) {
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        return new HostId(name.substring(0, end), Integer.parseInt(name.substring(end)));
    }

    private static Object decodeEnumConstant(String name, Class<?> type) {
        return Arrays.stream(type.getEnumConstants())
                .filter(each -> ((Enum<?>) each).name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "enum %s has no constant named %s"
                                        .formatted(type.getSimpleName(), name)));
    }

    private Stream<Object> decodeElements(JsonElement json, TypeToken<?> type, Class<?> container) {
        var element = type.resolveType(container.getTypeParameters()[0]);
        return StreamSupport.stream(json.getAsJsonArray().spliterator(), false)
                .map(each -> of(each, element));
    }

    private static Object toCollection(List<Object> values, Class<?> type) {
        if (type == ImmutableList.class) {
            return ImmutableList.copyOf(values);
        }
        if (type == ImmutableSortedSet.class) {
            return ImmutableSortedSet.copyOfSorted(new TreeSet<>(values));
        }
        if (SortedSet.class.isAssignableFrom(type)) {
            return new TreeSet<>(values);
        }
        if (type == ImmutableSet.class) {
            return ImmutableSet.copyOf(values);
        }
        return Set.class.isAssignableFrom(type) ? new LinkedHashSet<>(values) : values;
    }

    private Object map(JsonArray pairs, TypeToken<?> type) {
        var key = type.resolveType(Map.class.getTypeParameters()[0]);
        var value = type.resolveType(Map.class.getTypeParameters()[1]);
        var map = new LinkedHashMap<Object, Object>();
        for (var each : pairs) {
            var pair = each.getAsJsonArray();
            map.put(of(pair.get(0), key), of(pair.get(1), value));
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
        var object = json.getAsJsonObject();
        var name = object.get(TYPE_KEY).getAsString();
        var type =
                recordNamed(declaredType.getRawType(), name)
                        .orElseThrow(() -> unknownRecord(json, declaredType.getRawType(), name));
        var shape = shapes.computeIfAbsent(type, _ -> shapeOf(type, declaredType));
        var components =
                shape.parts.stream()
                        .map(part ->
                                part.added && !object.has(part.name)
                                        ? Map.of()
                                        : of(
                                                requireComponent(
                                                        object.get(part.name), part.name, name),
                                                part.type))
                        .toArray();
        return Records.construct(shape.constructor, components);
    }

    private static IllegalArgumentException unknownRecord(
            JsonElement json, Class<?> type, String name) {
        return type.isInterface() && !type.isSealed()
                ? new IllegalArgumentException(
                        ("the hosts ran a %s that is not in the model; supply it with"
                                        + " conform --app %s.java")
                                .formatted(type.getSimpleName(), name))
                : typeMismatch(json, type);
    }

    private static JsonElement requireComponent(JsonElement json, String component, String type) {
        if (json == null) {
            throw new IllegalArgumentException(
                    "the logged %s record lacks the component %s".formatted(type, component));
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
        return subtypes.flatMap(each -> recordNamed(each, name).stream()).findFirst();
    }

    private static RecordShape shapeOf(Class<?> type, TypeToken<?> declaredType) {
        var token = declaredType.getRawType() == type ? declaredType : TypeToken.of(type);
        var parts =
                Records.components(type).stream()
                        .map(each ->
                                new Part(
                                        each.getName(),
                                        token.resolveType(each.getGenericType()),
                                        each.isAnnotationPresent(Added.class)))
                        .toList();
        return new RecordShape(Records.constructor(type), parts);
    }
}
