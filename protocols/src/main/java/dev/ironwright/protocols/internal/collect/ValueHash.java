package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Hash codes that are the same in every JVM and class loader.
///
/// An enum constant has the hash code of its name. Records and collections combine the hash codes
/// of their contents with the JDK's formulas.
public final class ValueHash {

    private static final String GUAVA = "com.google.common.";

    /// Guava's containers that are not collections, and the methods that return their contents.
    private static final Map<String, List<String>> GUAVA_ACCESSORS =
            Map.of(
                    "collect.Multimap", List.of("asMap"),
                    "collect.Table", List.of("cellSet"),
                    "collect.Table$Cell", List.of("getRowKey", "getColumnKey", "getValue"),
                    "collect.Multiset$Entry", List.of("getElement", "getCount"),
                    "collect.Range", List.of("toString"),
                    "collect.RangeSet", List.of("asRanges"),
                    "collect.RangeMap", List.of("asMapOfRanges"),
                    "base.Optional", List.of("asSet"),
                    "base.Equivalence$Wrapper", List.of());

    private static final ClassValue<ToIntFunction<Object>> FUNCTIONS =
            new ClassValue<>() {
                @Override
                protected ToIntFunction<Object> computeValue(Class<?> type) {
                    try {
                        return hashFunction(type);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("cannot hash instances of " + type, e);
                    }
                }
            };

    private ValueHash() {}

    /// Replaces `value.hashCode()`.
    ///
    /// @throws IllegalArgumentException if the hash code depends on an object's identity
    public static int of(Object value) {
        return value instanceof Integer || value instanceof String
                ? value.hashCode()
                : FUNCTIONS.get(value.getClass()).applyAsInt(value);
    }

    /// Replaces `Objects.hashCode`.
    public static int ofNullable(@Nullable Object value) {
        return value == null ? 0 : of(value);
    }

    /// Replaces `Objects.hash` and `Arrays.hashCode`.
    public static int ofAll(@Nullable Object @Nullable ... values) {
        return values == null ? 0 : ofSequence(1, Arrays.asList(values));
    }

    /// Replaces `Arrays.deepHashCode`.
    public static int ofNestedArrays(@Nullable Object @Nullable [] values) {
        if (values == null) {
            return 0;
        }
        var hashesAndArrays = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            hashesAndArrays[i] =
                    switch (values[i]) {
                        case null -> 0;
                        case Object[] nestedArray -> ofNestedArrays(nestedArray);
                        case Object value -> value.getClass().isArray() ? value : of(value);
                    };
        }
        return Arrays.deepHashCode(hashesAndArrays);
    }

    private static ToIntFunction<Object> hashFunction(Class<?> type)
            throws ReflectiveOperationException {
        var method = type.getMethod("hashCode");
        if (Enum.class.isAssignableFrom(type)) {
            return value -> ((Enum<?>) value).name().hashCode();
        }
        if (type == Class.class) {
            return value -> ((Class<?>) value).getSimpleName().hashCode();
        }
        if (method.getDeclaringClass() == Object.class) {
            return ValueHash::ofIdentity;
        }
        if (type.isRecord()) {
            // The compiler's method is final. A model's own method calls this class itself.
            return Modifier.isFinal(method.getModifiers()) && !hasOnlyPrimitivesAndStrings(type)
                    ? ValueHash::ofRecord
                    : Object::hashCode;
        }
        if (type.getName().startsWith(GUAVA)) {
            for (var accessors : GUAVA_ACCESSORS.entrySet()) {
                var container =
                        Class.forName(GUAVA + accessors.getKey(), false, type.getClassLoader());
                if (container.isAssignableFrom(type)) {
                    return hashFunction(container, accessors.getValue());
                }
            }
        }
        return ValueHash::ofContents;
    }

    private static ToIntFunction<Object> hashFunction(
            Class<?> container, List<String> accessorNames) throws NoSuchMethodException {
        var accessors = new ArrayList<Method>();
        for (var name : accessorNames) {
            accessors.add(container.getMethod(name));
        }
        return value -> {
            int hash = accessors.size() == 1 ? 0 : 1;
            for (var accessor : accessors) {
                try {
                    hash = 31 * hash + ofNullable(accessor.invoke(value));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot call " + accessor, e);
                }
            }
            return hash;
        };
    }

    private static boolean hasOnlyPrimitivesAndStrings(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .allMatch(it -> it.getType().isPrimitive() || it.getType() == String.class);
    }

    private static int ofContents(Object value) {
        return switch (value) {
            case List<?> list -> ofSequence(1, list);
            case Set<?> set -> set.stream().mapToInt(ValueHash::ofNullable).sum();
            case Map<?, ?> map -> map.entrySet().stream().mapToInt(ValueHash::ofEntry).sum();
            case Map.Entry<?, ?> entry -> ofEntry(entry);
            case Optional<?> optional -> ofNullable(optional.orElse(null));
            case Collection<?> multiset -> {
                var counts = new HashMap<@Nullable Object, Integer>();
                multiset.forEach(element -> counts.merge(element, 1, Integer::sum));
                yield ofContents(counts);
            }
            default -> value.hashCode();
        };
    }

    private static int ofEntry(Map.Entry<?, ?> entry) {
        return ofNullable(entry.getKey()) ^ ofNullable(entry.getValue());
    }

    private static int ofSequence(int initialHash, List<?> values) {
        int hash = initialHash;
        for (var value : values) {
            hash = 31 * hash + ofNullable(value);
        }
        return hash;
    }

    /// Handles an object that has only an identity hash code by throwing an
    /// `IllegalArgumentException`. If a `hashCode` method is on the call stack, returns 0
    /// instead, so that hash tables keep working.
    private static int ofIdentity(Object value) {
        if (StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getMethodName().equals("hashCode")))) {
            return 0;
        }
        throw new IllegalArgumentException(
                "the hash code of %s depends on the object's identity; hash records, enums or collections instead"
                        .formatted(
                                value.getClass().isHidden()
                                        ? "a lambda"
                                        : value.getClass().getTypeName()));
    }

    /// Returns a hash computed from the record's components. If the record's `hashCode`
    /// returns something other than the compiler-generated method would, returns that value
    /// instead.
    private static int ofRecord(Object record) {
        var components = new ArrayList<@Nullable Object>();
        int defaultHash = 0;
        for (var field : ValueOrder.fields(record.getClass())) {
            var component = ValueOrder.read(field, record);
            components.add(component);
            defaultHash = 31 * defaultHash + Objects.hashCode(component);
        }
        int declaredHash = record.hashCode();
        return declaredHash == defaultHash ? ofSequence(0, components) : declaredHash;
    }
}
