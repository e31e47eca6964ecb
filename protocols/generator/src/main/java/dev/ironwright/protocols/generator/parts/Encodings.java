package dev.ironwright.protocols.generator.parts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.internal.ImmutableTypes;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Selects the binary encoding for a Java type.
final class Encodings {

    /// The types for which `ByteReader` and `ByteWriter` have methods.
    private static final Map<Class<?>, Encoding.Primitive> PRIMITIVE_ENCODINGS =
            Map.ofEntries(
                    Map.entry(boolean.class, new Encoding.Primitive("bool", 1)),
                    Map.entry(Boolean.class, new Encoding.Primitive("bool", 1)),
                    Map.entry(byte.class, new Encoding.Primitive("int8", 1)),
                    Map.entry(Byte.class, new Encoding.Primitive("int8", 1)),
                    Map.entry(short.class, new Encoding.Primitive("int16", 2)),
                    Map.entry(Short.class, new Encoding.Primitive("int16", 2)),
                    Map.entry(char.class, new Encoding.Primitive("char16", 2)),
                    Map.entry(Character.class, new Encoding.Primitive("char16", 2)),
                    Map.entry(int.class, new Encoding.Primitive("int32", 4)),
                    Map.entry(Integer.class, new Encoding.Primitive("int32", 4)),
                    Map.entry(long.class, new Encoding.Primitive("int64", 8)),
                    Map.entry(Long.class, new Encoding.Primitive("int64", 8)),
                    Map.entry(double.class, new Encoding.Primitive("float64", 8)),
                    Map.entry(Double.class, new Encoding.Primitive("float64", 8)),
                    Map.entry(String.class, new Encoding.Primitive("string", 4)),
                    Map.entry(HostId.class, new Encoding.Primitive("hostId", 8)));

    /// The maximum number of generic types in one type expression.
    private static final int MAX_GENERIC_TYPES = 32;

    /// The declared types, other than a [LibraryContainer], that the codec can construct.
    private static final Set<Class<?>> DECODABLE_CONTAINERS =
            Set.of(
                    Collection.class,
                    SequencedCollection.class,
                    List.class,
                    ImmutableList.class,
                    Set.class,
                    SortedSet.class,
                    NavigableSet.class,
                    TreeSet.class,
                    ImmutableSet.class,
                    ImmutableSortedSet.class,
                    Map.class,
                    SortedMap.class,
                    NavigableMap.class,
                    TreeMap.class,
                    ImmutableMap.class,
                    ImmutableSortedMap.class);

    private Encodings() {}

    /// Returns the encoding of a type.
    ///
    /// @param componentName the component that has the type, for error messages
    static Encoding encodingOf(TypeToken<?> type, String componentName) {
        var rawType = type.getRawType();
        var primitiveEncoding = PRIMITIVE_ENCODINGS.get(rawType);
        if (primitiveEncoding != null) {
            return primitiveEncoding;
        }
        if (rawType == Optional.class) {
            return new Encoding.OptionalValue(typeArgumentEncoding(type, 0, componentName));
        }
        var container = LibraryContainer.of(rawType);
        if (container.isPresent()) {
            return new Encoding.LibraryValue(
                    container.get(),
                    IntStream.range(0, rawType.getTypeParameters().length)
                            .mapToObj(i -> typeArgumentEncoding(type, i, componentName))
                            .toList());
        }
        if (ImmutableTypes.isContainer(rawType) && !DECODABLE_CONTAINERS.contains(rawType)) {
            throw new Ungeneratable(
                    "cannot serialize %s of type %s; declare it as a List, Set or Map"
                            .formatted(componentName, rawType.getSimpleName()));
        }
        if (Collection.class.isAssignableFrom(rawType)) {
            return new Encoding.CollectionValue(
                    rawType, typeArgumentEncoding(type, 0, componentName));
        }
        if (Map.class.isAssignableFrom(rawType)) {
            return new Encoding.MapValue(
                    rawType,
                    typeArgumentEncoding(type, 0, componentName),
                    typeArgumentEncoding(type, 1, componentName));
        }
        if (rawType.isEnum()) {
            return new Encoding.EnumValue(rawType);
        }
        if (rawType.isRecord() || rawType.isSealed()) {
            if (type.toString().chars().filter(it -> it == '<').count() > MAX_GENERIC_TYPES) {
                throw new Ungeneratable(
                        ("cannot serialize %s, because its type arguments grow without limit;"
                                        + " give a recursive type the same arguments at each level")
                                .formatted(componentName));
            }
            return new Encoding.ModelType(type);
        }
        if (isSelfSerializing(rawType)) {
            return new Encoding.SelfSerializing(rawType);
        }
        if (type.getType() instanceof TypeVariable<?>) {
            throw new Ungeneratable(
                    ("cannot serialize %s, because its type argument %s is unknown; use no raw"
                                    + " types or wildcards, and give each subtype of a generic"
                                    + " sealed type the same type parameters")
                            .formatted(componentName, type));
        }
        throw new Ungeneratable(
                "cannot serialize %s of type %s;".formatted(componentName, type)
                        + " use numbers, strings, enums, host IDs, records, sealed interfaces"
                        + " or collections of them");
    }

    /// Returns whether the type is an interface that serializes itself with `String save()`
    /// and `static restored(String)`.
    static boolean isSelfSerializing(Class<?> type) {
        return type.isInterface()
                && declaresMethod(type, false, "save", String.class)
                && declaresMethod(type, true, "restored", type, String.class);
    }

    private static boolean declaresMethod(
            Class<?> type,
            boolean isStatic,
            String methodName,
            Class<?> returnType,
            Class<?>... parameterTypes) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(methodName))
                .filter(method -> method.getReturnType() == returnType)
                .filter(method -> Modifier.isStatic(method.getModifiers()) == isStatic)
                .anyMatch(method -> Arrays.equals(method.getParameterTypes(), parameterTypes));
    }

    private static Encoding typeArgumentEncoding(
            TypeToken<?> type, int argumentIndex, String componentName) {
        return type.getType() instanceof ParameterizedType parameterizedType
                ? encodingOf(
                        resolveTypeArgument(
                                type, parameterizedType.getActualTypeArguments()[argumentIndex]),
                        componentName)
                : encodingOf(TypeToken.of(Object.class), componentName);
    }

    private static TypeToken<?> resolveTypeArgument(TypeToken<?> type, Type typeArgument) {
        return TypeToken.of(type.resolveType(typeArgument).getType());
    }
}
