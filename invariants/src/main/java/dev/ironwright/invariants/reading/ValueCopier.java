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

/// Converts model values into instances of the instrumented classes of a [InstrumentingLoader].
/// Every model record becomes a new object; values that contain none can be shared.
@SuppressWarnings({"ReferenceEquality", "EnumOrdinal"})
final class ValueCopier {

    private final InstrumentingLoader instrumentingLoader;
    private final Map<Class<?>, RecordShape> shapesByRecordClass = new HashMap<>();

    /// The components of a record class and the constructor of its instrumented copy.
    private record RecordShape(List<RecordComponent> components, Constructor<?> constructor) {}

    ValueCopier(InstrumentingLoader instrumentingLoader) {
        this.instrumentingLoader = instrumentingLoader;
    }

    /// @throws ReadTrackingException if the value has an unsupported type
    Object copy(Object value) {
        return switch (value) {
            case Record typedValue -> copyRecord(typedValue);
            case Enum<?> typedValue -> copyEnumConstant(typedValue);
            case Optional<?> typedValue -> typedValue.map(this::copy);
            case SortedMap<?, ?> typedValue -> copySorted(typedValue);
            case Map<?, ?> typedValue -> copyMap(typedValue);
            case SortedSet<?> typedValue -> copySorted(typedValue);
            case Collection<?> typedValue -> copyCollection(typedValue);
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
        throw new ReadTrackingException(
                "read tracking does not support values of " + value.getClass());
    }

    private Object copyRecord(Record value) {
        var type = value.getClass();
        boolean isModelClass = instrumentingLoader.isInstrumented(type);
        var recordShape = shapesByRecordClass.computeIfAbsent(type, this::shapeOf);
        var copiedComponents = new Object[recordShape.components.size()];
        boolean canReuseOriginal = !isModelClass;
        for (int i = 0; i < copiedComponents.length; i++) {
            var componentValue = Records.get(recordShape.components.get(i), value);
            copiedComponents[i] = copy(componentValue);
            canReuseOriginal &= copiedComponents[i] == componentValue;
        }
        return canReuseOriginal ? value : constructCopy(recordShape, copiedComponents);
    }

    /// Constructs the copy of a record from copied components. Throws if the constructor does
    /// not store its arguments as given, because field reads on the copy could then not be
    /// traced back to the original fields.
    private Object constructCopy(RecordShape recordShape, Object[] copiedComponents) {
        var copiedRecord = Records.construct(recordShape.constructor, copiedComponents);
        var declaredComponents = Records.components(copiedRecord.getClass());
        for (int i = 0; i < copiedComponents.length; i++) {
            var storedValue = Records.get(declaredComponents.get(i), copiedRecord);
            if (storedValue != copiedComponents[i]
                    && (storedValue instanceof Record
                            || !copiedComponents[i].equals(storedValue))) {
                throw new ReadTrackingException(
                        "the constructor changes a component: " + declaredComponents.get(i));
            }
        }
        return copiedRecord;
    }

    private @Nullable Object copyOrNull(@Nullable Object value) {
        return value == null ? null : copy(value);
    }

    private RecordShape shapeOf(Class<?> type) {
        var copyClass =
                instrumentingLoader.isInstrumented(type)
                        ? instrumentingLoader.instrumentedCopyOf(type)
                        : type;
        return new RecordShape(Records.components(type), Records.constructor(copyClass));
    }

    private Object copyEnumConstant(Enum<?> value) {
        var type = value.getDeclaringClass();
        return instrumentingLoader.isInstrumented(type)
                ? instrumentingLoader.instrumentedCopyOf(type).getEnumConstants()[value.ordinal()]
                : value;
    }

    /// Copies a collection, preserving its iteration order although the copied elements may
    /// hash differently.
    private Object copyCollection(Collection<?> values) {
        var copiedElements = new ArrayList<@Nullable Object>(values.size());
        boolean canReuseOriginal = true;
        for (var value : values) {
            var copiedElement = copyOrNull(value);
            canReuseOriginal &= copiedElement == value;
            copiedElements.add(copiedElement);
        }
        if (canReuseOriginal) {
            return values;
        }
        return switch (values) {
            case ImmutableList<?> _ -> ImmutableList.copyOf(copiedElements);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(copiedElements);
            case List<?> _ -> Collections.unmodifiableList(copiedElements);
            case Set<?> _ -> Collections.unmodifiableSet(new LinkedHashSet<>(copiedElements));
            default ->
                    throw new ReadTrackingException(
                            "read tracking does not support the collection " + values.getClass());
        };
    }

    private Object copyMap(Map<?, ?> originalMap) {
        var copiedEntries = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        if (copyEntries(originalMap, copiedEntries)) {
            return originalMap;
        }
        return originalMap instanceof ImmutableMap<?, ?>
                ? ImmutableMap.copyOf(copiedEntries)
                : Collections.unmodifiableMap(copiedEntries);
    }

    /// Puts a copy of each map entry into `targetMap`. Returns true if copying left all keys and
    /// values identical, so that the original map can be reused.
    private boolean copyEntries(
            Map<?, ?> originalMap, Map<@Nullable Object, @Nullable Object> targetMap) {
        boolean canReuseOriginal = true;
        for (var entry : originalMap.entrySet()) {
            var key = copyOrNull(entry.getKey());
            var value = copyOrNull(entry.getValue());
            canReuseOriginal &= key == entry.getKey() && value == entry.getValue();
            targetMap.put(key, value);
        }
        return canReuseOriginal;
    }

    private Object copySorted(SortedMap<?, ?> originalMap) {
        var copiedEntries = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        if (copyEntries(originalMap, copiedEntries)) {
            return originalMap;
        }
        var comparator = requireNaturalOrder(originalMap.comparator());
        if (originalMap instanceof ImmutableSortedMap<?, ?>) {
            return ImmutableSortedMap.copyOf(copiedEntries, comparator);
        }
        var sortedCopy = new TreeMap<@Nullable Object, @Nullable Object>(comparator);
        sortedCopy.putAll(copiedEntries);
        return Collections.unmodifiableSortedMap(sortedCopy);
    }

    private Object copySorted(SortedSet<?> values) {
        var copiedElements = values.stream().<Object>map(this::copy).toList();
        var comparator = requireNaturalOrder(values.comparator());
        if (values instanceof ImmutableSortedSet<?>) {
            return ImmutableSortedSet.copyOf(comparator, copiedElements);
        }
        var sortedCopy = new TreeSet<>(comparator);
        sortedCopy.addAll(copiedElements);
        return Collections.unmodifiableSortedSet(sortedCopy);
    }

    /// Returns a natural-order comparator for the copy of a sorted collection, or throws if
    /// `originalComparator` is a custom one. A custom comparator cannot be reused, because the
    /// copied elements are instances of instrumented classes that it does not accept.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private Comparator<@Nullable Object> requireNaturalOrder(
            @Nullable Comparator<?> originalComparator) {
        var naturalComparator = (Comparator) Comparator.naturalOrder();
        if (originalComparator == null || Objects.equals(originalComparator, naturalComparator)) {
            return naturalComparator;
        }
        if (originalComparator
                .getClass()
                .getName()
                .startsWith("com.google.common.collect.NaturalOrdering")) {
            return (Comparator) originalComparator;
        }
        throw new ReadTrackingException(
                "read tracking does not support the comparator " + originalComparator.getClass());
    }
}
