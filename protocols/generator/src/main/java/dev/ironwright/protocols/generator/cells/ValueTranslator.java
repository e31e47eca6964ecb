package dev.ironwright.protocols.generator.cells;

import com.google.common.collect.BiMap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;
import org.pcollections.AmortizedPQueue;
import org.pcollections.ConsPStack;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePBag;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.PBag;
import org.pcollections.PCollection;
import org.pcollections.PMap;
import org.pcollections.PQueue;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PStack;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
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
    private final IdentityHashMap<Object, Object> translatedRecords = new IdentityHashMap<>();

    ValueTranslator(Target target) {
        this.target = target;
    }

    /// Returns an equivalent value that is built from the generated classes.
    @Nullable Object translate(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> optional.map(this::translateNonNull);
            case PCollection<?> collection -> translatePersistent(collection);
            case PMap<?, ?> map -> translatePersistent(map);
            case Multimap<?, ?> multimap -> translateMultimap(multimap);
            case Table<?, ?, ?> table -> translateTable(table);
            case Multiset<?> multiset -> ImmutableMultiset.copyOf(translateElements(multiset));
            case BiMap<?, ?> map -> ImmutableBiMap.copyOf(translateEntries(map.entrySet()));
            case List<?> list -> translateList(list);
            case SortedSet<?> set -> translateSorted(set);
            case Set<?> set -> translateSet(set);
            case SortedMap<?, ?> map -> translateSorted(map);
            case Map<?, ?> map -> translateMap(map);
            case Enum<?> constant -> translateEnum(constant);
            case Record record ->
                    translatedRecords.computeIfAbsent(record, _ -> translateRecord(record));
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
        var translatedValues = new ArrayList<@Nullable Object>();
        for (var component : Records.components(record.getClass())) {
            translatedValues.add(translate(Records.get(component, record)));
        }
        return translatedValues;
    }

    private Object translateRecord(Object record) {
        return constructRecord(generatedClass(record.getClass()), translateComponents(record));
    }

    private static Object constructRecord(Class<?> type, List<@Nullable Object> componentValues) {
        return Records.construct(type, componentValues.toArray());
    }

    private Class<?> generatedClass(Class<?> type) {
        if (SUPPORT_TYPES.contains(type) || SupportTypes.ENUMS.contains(type)) {
            return target.requireSupportClass(type.getSimpleName());
        }
        var className = target.types().get(type.getName());
        if (className == null) {
            throw new IllegalStateException(
                    "the generated code has no counterpart of the type " + type.getName());
        }
        return target.loadClass(className);
    }

    private Object translateEnum(Enum<?> constant) {
        var type = generatedClass(constant.getDeclaringClass());
        return Arrays.stream(type.getEnumConstants())
                .filter(candidate -> ((Enum<?>) candidate).name().equals(constant.name()))
                .findFirst()
                .orElseThrow();
    }

    private static Object requireJdkValue(Object value) {
        var className = value.getClass().getName();
        if (!className.startsWith("java.")) {
            throw new IllegalStateException(
                    "cannot convert an instance of "
                            + className
                            + " to a generated type; use records, enums and collections"
                            + " to represent "
                            + value);
        }
        return value;
    }

    private List<Object> translateElements(Collection<?> elements) {
        return elements.stream().map(this::translateNonNull).toList();
    }

    private List<Map.Entry<Object, Object>> translateEntries(
            Collection<? extends Map.Entry<?, ?>> entries) {
        return entries.stream()
                .map(entry ->
                        Map.entry(
                                translateNonNull(entry.getKey()),
                                translateNonNull(entry.getValue())))
                .toList();
    }

    private Object translatePersistent(PCollection<?> collection) {
        var elements = translateElements(collection);
        return switch (collection) {
            case PStack<?> _ -> ConsPStack.from(elements);
            case PQueue<?> _ -> AmortizedPQueue.empty().plusAll(elements);
            case PBag<?> _ -> HashTreePBag.from(elements);
            case OrderedPSet<?> _ -> OrderedPSet.from(elements);
            case PSortedSet<?> _ -> TreePSet.fromSortedSet(new TreeSet<>(elements));
            case PSet<?> _ -> HashTreePSet.from(elements);
            default -> TreePVector.from(elements);
        };
    }

    private Object translatePersistent(PMap<?, ?> map) {
        var entries = ImmutableMap.copyOf(translateEntries(map.entrySet()));
        return switch (map) {
            case OrderedPMap<?, ?> _ -> OrderedPMap.from(entries);
            case PSortedMap<?, ?> _ -> TreePMap.fromSortedMap(new TreeMap<>(entries));
            case HashPMap<?, ?> _ -> HashTreePMap.from(entries);
            default -> translateMap(map);
        };
    }

    private Object translateMultimap(Multimap<?, ?> multimap) {
        var entries = translateEntries(multimap.entries());
        return multimap instanceof SetMultimap
                ? ImmutableSetMultimap.copyOf(entries)
                : ImmutableListMultimap.copyOf(entries);
    }

    private Object translateTable(Table<?, ?, ?> table) {
        var builder = ImmutableTable.builder();
        for (var cell : table.cellSet()) {
            builder.put(
                    translateNonNull(cell.getRowKey()),
                    translateNonNull(cell.getColumnKey()),
                    translateNonNull(cell.getValue()));
        }
        return builder.buildOrThrow();
    }

    private Object translateList(List<?> list) {
        var translatedElements = new ArrayList<@Nullable Object>();
        list.forEach(element -> translatedElements.add(translate(element)));
        return list instanceof ImmutableList
                ? ImmutableList.copyOf(requireNonNullElements(translatedElements))
                : Collections.unmodifiableList(translatedElements);
    }

    private static List<Object> requireNonNullElements(List<@Nullable Object> values) {
        return values.stream().map(element -> java.util.Objects.requireNonNull(element)).toList();
    }

    private Object translateSet(Set<?> set) {
        var translatedElements = new LinkedHashSet<Object>();
        set.forEach(element -> translatedElements.add(translateNonNull(element)));
        return set instanceof ImmutableSet
                ? ImmutableSet.copyOf(translatedElements)
                : Collections.unmodifiableSet(translatedElements);
    }

    private Object translateSorted(SortedSet<?> set) {
        var translatedElements = new TreeSet<Object>();
        set.forEach(element -> translatedElements.add(translateNonNull(element)));
        return set instanceof ImmutableSortedSet
                ? ImmutableSortedSet.copyOfSorted(translatedElements)
                : translatedElements;
    }

    private Object translateMap(Map<?, ?> map) {
        var translatedEntries = new LinkedHashMap<Object, Object>();
        map.forEach((key, value) ->
                translatedEntries.put(translateNonNull(key), translateNonNull(value)));
        return map instanceof ImmutableMap
                ? ImmutableMap.copyOf(translatedEntries)
                : Collections.unmodifiableMap(translatedEntries);
    }

    private Object translateSorted(SortedMap<?, ?> map) {
        var translatedEntries = new TreeMap<Object, Object>();
        map.forEach((key, value) ->
                translatedEntries.put(translateNonNull(key), translateNonNull(value)));
        return map instanceof ImmutableSortedMap
                ? ImmutableSortedMap.copyOfSorted(translatedEntries)
                : translatedEntries;
    }
}
