package dev.ironwright.invariants.reading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Converts model values into instances of the instrumented classes of a [InstrumentingLoader]. Every
/// model record becomes a new object; values that contain none can be shared.
@SuppressWarnings({"ReferenceEquality", "EnumOrdinal"})
final class ValueCopier {

    private final InstrumentingLoader modelLoader;
    private final Map<Class<?>, Shape> shapes = new HashMap<>();

    /// The components of a record class and the constructor of its instrumented copy.
    private record Shape(List<RecordComponent> components, Constructor<?> constructor) {}

    ValueCopier(InstrumentingLoader modelLoader) {
        this.modelLoader = modelLoader;
    }

    /// @throws UnreadableException if the value has an unsupported type
    Object copy(Object value) {
        return switch (value) {
            case Record it -> copyRecord(it);
            case Enum<?> it -> copyEnumConstant(it);
            case Optional<?> it -> it.map(this::copy);
            case SortedMap<?, ?> it -> copySorted(it);
            case Map<?, ?> it -> map(it);
            case SortedSet<?> it -> copySorted(it);
            case Collection<?> it -> copyCollection(it);
            default -> requireImmutable(value);
        };
    }

    private static Object requireImmutable(Object value) {
        if (value instanceof String
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value.getClass().getName().startsWith("java.time.")) {
            return value;
        }
        throw new UnreadableException(
                "read tracking does not support values of " + value.getClass());
    }

    private Object copyRecord(Record value) {
        var type = value.getClass();
        boolean isModelClass = modelLoader.copies(type);
        var shape = shapes.computeIfAbsent(type, this::shapeOf);
        var components = new Object[shape.components.size()];
        boolean canReuseOriginal = !isModelClass;
        for (int i = 0; i < components.length; i++) {
            var component = Records.get(shape.components.get(i), value);
            components[i] = copy(component);
            canReuseOriginal &= components[i] == component;
        }
        return canReuseOriginal ? value : construct(shape, components);
    }

    /// Constructs the copy of a record from copied components. Throws if the constructor does
    /// not store its arguments as given, because field reads on the copy could then not be
    /// traced back to the original fields.
    private Object construct(Shape shape, Object[] components) {
        var copy = Records.construct(shape.constructor, components);
        var declaredComponents = Records.components(copy.getClass());
        for (int i = 0; i < components.length; i++) {
            var storedValue = Records.get(declaredComponents.get(i), copy);
            if (storedValue != components[i]
                    && (storedValue instanceof Record || !components[i].equals(storedValue))) {
                throw new UnreadableException(
                        "the constructor changes a component: " + declaredComponents.get(i));
            }
        }
        return copy;
    }

    private @Nullable Object copyOrNull(@Nullable Object value) {
        return value == null ? null : copy(value);
    }

    private Shape shapeOf(Class<?> type) {
        var copyClass = modelLoader.copies(type) ? modelLoader.copyOf(type) : type;
        return new Shape(Records.components(type), Records.constructor(copyClass));
    }

    private Object copyEnumConstant(Enum<?> value) {
        var type = value.getDeclaringClass();
        return modelLoader.copies(type)
                ? modelLoader.copyOf(type).getEnumConstants()[value.ordinal()]
                : value;
    }

    /// Copies a collection, preserving its iteration order although the copied elements may
    /// hash differently.
    private Object copyCollection(Collection<?> values) {
        var copies = new ArrayList<@Nullable Object>(values.size());
        boolean canReuseOriginal = true;
        for (var value : values) {
            var copy = copyOrNull(value);
            canReuseOriginal &= copy == value;
            copies.add(copy);
        }
        if (canReuseOriginal) {
            return values;
        }
        return switch (values) {
            case ImmutableList<?> _ -> ImmutableList.copyOf(copies);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(copies);
            case List<?> _ -> Collections.unmodifiableList(copies);
            case Set<?> _ -> Collections.unmodifiableSet(new LinkedHashSet<>(copies));
            default ->
                    throw new UnreadableException(
                            "read tracking does not support the collection " + values.getClass());
        };
    }

    private Object map(Map<?, ?> values) {
        var copies = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        if (copyEntries(values, copies)) {
            return values;
        }
        return values instanceof ImmutableMap<?, ?>
                ? ImmutableMap.copyOf(copies)
                : Collections.unmodifiableMap(copies);
    }

    /// Puts a copy of each map entry into `into`. Returns true if copying left all keys and
    /// values identical, so that the original map can be reused.
    private boolean copyEntries(Map<?, ?> values, Map<@Nullable Object, @Nullable Object> into) {
        boolean canReuseOriginal = true;
        for (var entry : values.entrySet()) {
            var key = copyOrNull(entry.getKey());
            var value = copyOrNull(entry.getValue());
            canReuseOriginal &= key == entry.getKey() && value == entry.getValue();
            into.put(key, value);
        }
        return canReuseOriginal;
    }

    private Object copySorted(SortedMap<?, ?> values) {
        var copies = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        if (copyEntries(values, copies)) {
            return values;
        }
        var order = naturalOrder(values.comparator());
        if (values instanceof ImmutableSortedMap<?, ?>) {
            return ImmutableSortedMap.copyOf(copies, order);
        }
        var sorted = new TreeMap<@Nullable Object, @Nullable Object>(order);
        sorted.putAll(copies);
        return Collections.unmodifiableSortedMap(sorted);
    }

    private Object copySorted(SortedSet<?> values) {
        var copies = values.stream().<Object>map(this::copy).toList();
        var order = naturalOrder(values.comparator());
        if (values instanceof ImmutableSortedSet<?>) {
            return ImmutableSortedSet.copyOf(order, copies);
        }
        var sorted = new TreeSet<>(order);
        sorted.addAll(copies);
        return Collections.unmodifiableSortedSet(sorted);
    }

    /// Returns the comparator for a copied collection. Only natural order is supported,
    /// because a custom comparator expects the original classes.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private Comparator<@Nullable Object> naturalOrder(@Nullable Comparator<?> original) {
        var natural = (Comparator) Comparator.naturalOrder();
        if (original == null || Objects.equals(original, natural)) {
            return natural;
        }
        if (original.getClass().getName().startsWith("com.google.common.collect.NaturalOrdering")) {
            return (Comparator) original;
        }
        throw new UnreadableException(
                "read tracking does not support the comparator " + original.getClass());
    }
}
