package dev.ironwright.invariants.scenario;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Converts the declared types of a model's fields to [AnswerType]s.
final class AnswerTypes {
    private static final Set<Class<?>> INTEGER_CLASSES =
            Set.of(
                    int.class,
                    long.class,
                    short.class,
                    byte.class,
                    Integer.class,
                    Long.class,
                    Short.class,
                    Byte.class);

    private final List<String> hostNames;

    /// The records that enclose the type being converted, to detect recursive types.
    private final Set<Class<?>> enclosingRecords = new HashSet<>();

    AnswerTypes(List<String> hostNames) {
        this.hostNames = hostNames;
    }

    AnswerType convert(Type type) {
        var rawClass = rawClassOf(type);
        if (type instanceof SetType(var elementType)) {
            return new AnswerType.Elements(convert(elementType), true);
        } else if (INTEGER_CLASSES.contains(rawClass)) {
            return new AnswerType.WholeNumber();
        } else if (rawClass == boolean.class || rawClass == Boolean.class) {
            return new AnswerType.NamedValues(
                    List.of("true", "false"), Map.of("yes", "true", "no", "false"));
        } else if (rawClass.isEnum() && rawClass.getEnumConstants().length > 0) {
            return new AnswerType.NamedValues(
                    Arrays.stream(rawClass.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .toList(),
                    Map.of());
        } else if (rawClass == HostId.class && !hostNames.isEmpty()) {
            return new AnswerType.NamedValues(hostNames, Map.of());
        } else if (rawClass == Optional.class) {
            return new AnswerType.OptionalValue(convert(typeArgument(type, 0)));
        } else if (Set.class.isAssignableFrom(rawClass) || List.class.isAssignableFrom(rawClass)) {
            return new AnswerType.Elements(
                    convert(typeArgument(type, 0)), Set.class.isAssignableFrom(rawClass));
        } else if (Map.class.isAssignableFrom(rawClass)) {
            return new AnswerType.Entries(
                    convert(typeArgument(type, 0)), convert(typeArgument(type, 1)));
        } else if (isPrintedAsFields(rawClass) && enclosingRecords.add(rawClass)) {
            var typesByName = new LinkedHashMap<String, AnswerType>();
            Records.components(rawClass)
                    .forEach(it -> typesByName.put(it.getName(), convert(it.getGenericType())));
            enclosingRecords.remove(rawClass);
            return new AnswerType.Fields(typesByName);
        }
        return new AnswerType.PrintedValue(
                rawClass == Object.class ? "value" : rawClass.getSimpleName());
    }

    private static boolean isPrintedAsFields(Class<?> type) {
        return type.isRecord() && !Records.components(type).isEmpty() && hasGeneratedToString(type);
    }

    /// Returns true if a record uses the compiler-generated `toString`, which is recognized by its
    /// `final` modifier.
    static boolean hasGeneratedToString(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(it -> it.getName().equals("toString"))
                .map(Method::getModifiers)
                .allMatch(Modifier::isFinal);
    }

    private static Class<?> rawClassOf(Type type) {
        return switch (type) {
            case Class<?> rawClass -> rawClass;
            case ParameterizedType genericType -> rawClassOf(genericType.getRawType());
            default -> Object.class;
        };
    }

    /// The type of a set that no field declares, such as the keys of a map.
    private record SetType(Type elementType) implements Type {}

    static Type setOf(Type elementType) {
        return new SetType(elementType);
    }

    /// Returns a type argument, or `Object` if it is unknown.
    static Type typeArgument(Type type, int index) {
        return type instanceof ParameterizedType genericType
                        && index < genericType.getActualTypeArguments().length
                ? genericType.getActualTypeArguments()[index]
                : Object.class;
    }
}
