package dev.ironwright.protocols.generator.cells;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Converts model values to instances of the corresponding generated classes.
final class ValueTranslator {

    /// The modelling API's types whose counterparts are support classes of the generated
    /// project.
    private static final ImmutableSet<Class<?>> SUPPORT_TYPES =
            ImmutableSet.of(Clock.class, HostId.class, Inbox.class, Packet.class);

    private final Target target;
    private final IdentityHashMap<Object, Object> cache = new IdentityHashMap<>();

    ValueTranslator(Target target) {
        this.target = target;
    }

    /// Returns an equivalent value that is built from the generated classes.
    @Nullable Object translate(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> optional.map(this::translateNonNull);
            case List<?> list -> translateList(list);
            case SortedSet<?> set -> translateSorted(set);
            case Set<?> set -> translateSet(set);
            case SortedMap<?, ?> map -> translateSorted(map);
            case Map<?, ?> map -> translateMap(map);
            case Enum<?> constant -> translateEnum(constant);
            case Record record -> cache.computeIfAbsent(record, _ -> translateRecord(record));
            default -> requireJdkValue(value);
        };
    }

    /// Translates a value that is not null.
    Object translateNonNull(Object value) {
        var translatedValue = translate(value);
        if (translatedValue == null) {
            throw new IllegalStateException(
                    "conversion to a generated type returned null for " + value);
        }
        return translatedValue;
    }

    /// Returns the translated values of a record's components.
    List<@Nullable Object> translateComponents(Object record) {
        var values = new ArrayList<@Nullable Object>();
        for (var component : Records.components(record.getClass())) {
            values.add(translate(Records.get(component, record)));
        }
        return values;
    }

    private Object translateRecord(Object record) {
        return construct(generatedClass(record.getClass()), translateComponents(record));
    }

    private static Object construct(Class<?> type, List<@Nullable Object> components) {
        return Records.construct(type, components.toArray());
    }

    private Class<?> generatedClass(Class<?> type) {
        if (SUPPORT_TYPES.contains(type)) {
            return target.supportClass(type.getSimpleName());
        }
        var name = target.types().get(type.getName());
        if (name == null) {
            throw new IllegalStateException(
                    "the generated code has no counterpart of the type " + type.getName());
        }
        return target.load(name);
    }

    private Object translateEnum(Enum<?> constant) {
        var type = generatedClass(constant.getDeclaringClass());
        return Arrays.stream(type.getEnumConstants())
                .filter(each -> ((Enum<?>) each).name().equals(constant.name()))
                .findFirst()
                .orElseThrow();
    }

    private static Object requireJdkValue(Object value) {
        var name = value.getClass().getName();
        if (!name.startsWith("java.")) {
            throw new IllegalStateException(
                    "cannot convert an instance of "
                            + name
                            + " to a generated type; use records, enums and collections"
                            + " to represent "
                            + value);
        }
        return value;
    }

    private Object translateList(List<?> list) {
        var values = new ArrayList<@Nullable Object>();
        list.forEach(each -> values.add(translate(each)));
        return list instanceof ImmutableList
                ? ImmutableList.copyOf(requireNonNullElements(values))
                : Collections.unmodifiableList(values);
    }

    private static List<Object> requireNonNullElements(List<@Nullable Object> values) {
        return values.stream().map(each -> java.util.Objects.requireNonNull(each)).toList();
    }

    private Object translateSet(Set<?> set) {
        var values = new LinkedHashSet<Object>();
        set.forEach(each -> values.add(translateNonNull(each)));
        return set instanceof ImmutableSet
                ? ImmutableSet.copyOf(values)
                : Collections.unmodifiableSet(values);
    }

    private Object translateSorted(SortedSet<?> set) {
        var values = new TreeSet<Object>();
        set.forEach(each -> values.add(translateNonNull(each)));
        return set instanceof ImmutableSortedSet ? ImmutableSortedSet.copyOfSorted(values) : values;
    }

    private Object translateMap(Map<?, ?> map) {
        var values = new LinkedHashMap<Object, Object>();
        map.forEach((key, value) -> values.put(translateNonNull(key), translateNonNull(value)));
        return map instanceof ImmutableMap
                ? ImmutableMap.copyOf(values)
                : Collections.unmodifiableMap(values);
    }

    private Object translateSorted(SortedMap<?, ?> map) {
        var values = new TreeMap<Object, Object>();
        map.forEach((key, value) -> values.put(translateNonNull(key), translateNonNull(value)));
        return map instanceof ImmutableSortedMap ? ImmutableSortedMap.copyOfSorted(values) : values;
    }
}
