package dev.ironwright.explorer.symmetry;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Multimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Applies a permutation of interchangeable hosts and values recursively to records and
/// collections.
///
/// Unaffected values are returned as they are. So are values of unknown types; the symmetry
/// check detects cases in which that is wrong.
///
/// @param images the replacement for each permuted value
/// @param kinds the classes of the permuted values
/// @param bounds the classes of the model's bounds, which are never permuted
@SuppressWarnings("ReferenceEquality") // An unchanged value is returned as the same object.
record Renaming(
        Map<Object, Object> images,
        Set<Class<?>> kinds,
        Set<Class<?>> bounds,
        CollectionOrder order)
        implements UnaryOperator<Object> {

    private static final ClassValue<RecordLayout> LAYOUTS =
            new ClassValue<>() {
                @Override
                protected RecordLayout computeValue(Class<?> type) {
                    return RecordLayout.of(type);
                }
            };

    Renaming {
        images = Map.copyOf(images);
        kinds = Set.copyOf(kinds);
        bounds = Set.copyOf(bounds);
    }

    /// Returns the renaming that swaps two hosts or values.
    static Renaming exchange(
            Object firstValue, Object secondValue, Set<Class<?>> bounds, CollectionOrder order) {
        return new Renaming(
                Map.of(firstValue, secondValue, secondValue, firstValue),
                new HashSet<>(List.of(firstValue.getClass(), secondValue.getClass())),
                bounds,
                order);
    }

    /// The components and canonical constructor of a record class, cached for rebuilding its
    /// instances.
    private record RecordLayout(
            List<RecordComponent> components, Optional<Constructor<?>> constructor) {

        static RecordLayout of(Class<?> type) {
            if (!type.isRecord()) {
                return new RecordLayout(List.of(), Optional.empty());
            }
            var components = type.getRecordComponents();
            Arrays.stream(components).forEach(c -> c.getAccessor().setAccessible(true));
            return new RecordLayout(List.of(components), Optional.of(Records.constructor(type)));
        }
    }

    /// Returns the value with the permutation applied to all of its parts.
    @Override
    public Object apply(Object value) {
        return switch (value) {
            case Record record -> record(record);
            case Enum<?> constant -> images.getOrDefault(constant, constant);
            case Optional<?> optional -> optional(optional);
            case Map<?, ?> map -> map(map);
            case Multimap<?, ?> map -> multimap(map);
            case Collection<?> collection -> collection(collection);
            default -> value;
        };
    }

    @SuppressWarnings("NullAway") // The record's constructor validates null components.
    private Object record(Record record) {
        if (kinds.contains(record.getClass()) && images.containsKey(record)) {
            return images.get(record);
        }
        if (bounds.contains(record.getClass())) {
            return record;
        }
        var layout = LAYOUTS.get(record.getClass());
        var values = new Object[layout.components.size()];
        boolean unchanged = true;
        for (int i = 0; i < values.length; i++) {
            var before = Records.get(layout.components.get(i), record);
            values[i] = before == null ? null : apply(before);
            unchanged &= values[i] == before;
        }
        return unchanged
                ? record
                : order.of(Records.construct(layout.constructor.orElseThrow(), values));
    }

    private Object optional(Optional<?> optional) {
        if (optional.isEmpty()) {
            return optional;
        }
        var image = apply(optional.get());
        return image == optional.get() ? optional : Optional.of(image);
    }

    private Object collection(Collection<?> values) {
        var images = new ArrayList<Object>(values.size());
        boolean unchanged = true;
        for (var value : values) {
            var image = apply(value);
            unchanged &= image == value;
            images.add(image);
        }
        return unchanged ? values : copyOfSameKind(values, images);
    }

    /// Copies `images` into an immutable collection of the same kind (such as set or list) and
    /// with the same ordering as `values`.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object copyOfSameKind(Collection<?> values, List<Object> images) {
        return switch (values) {
            case ImmutableSortedMultiset<?> sorted ->
                    ImmutableSortedMultiset.copyOf(
                            (java.util.Comparator) sorted.comparator(), images);
            case ImmutableMultiset<?> _ -> ImmutableMultiset.copyOf(images);
            case ImmutableSortedSet<?> sorted ->
                    ImmutableSortedSet.copyOf((java.util.Comparator) sorted.comparator(), images);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(images);
            case SortedSet sorted -> {
                var copy = new TreeSet<Object>(sorted.comparator());
                copy.addAll(images);
                yield Collections.unmodifiableNavigableSet(copy);
            }
            case Set<?> _ when ValueOrder.hasOwnOrder(values) ->
                    Collections.unmodifiableSequencedSet(new LinkedHashSet<>(images));
            case Set<?> _ -> StableSet.copyOf(images);
            case ImmutableCollection<?> _ -> ImmutableList.copyOf(images);
            default -> List.copyOf(images);
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object map(Map<?, ?> values) {
        var images = new LinkedHashMap<Object, Object>();
        boolean unchanged = true;
        for (var entry : values.entrySet()) {
            var key = apply(entry.getKey());
            var value = apply(entry.getValue());
            unchanged &= key == entry.getKey() && value == entry.getValue();
            images.put(key, value);
        }
        if (unchanged) {
            return values;
        }
        return switch (values) {
            case ImmutableSortedMap<?, ?> sorted ->
                    ImmutableSortedMap.copyOf(images, (java.util.Comparator) sorted.comparator());
            case ImmutableBiMap<?, ?> _ -> ImmutableBiMap.copyOf(images);
            case ImmutableMap<?, ?> _ -> ImmutableMap.copyOf(images);
            case SortedMap sorted -> {
                var copy = new TreeMap<Object, Object>(sorted.comparator());
                copy.putAll(images);
                yield Collections.unmodifiableNavigableMap(copy);
            }
            default ->
                    ValueOrder.hasOwnOrder(values.keySet())
                            ? Collections.unmodifiableSequencedMap(images)
                            : StableMap.copyOf(images);
        };
    }

    private Object multimap(Multimap<?, ?> values) {
        var entries =
                values.entries().stream()
                        .map(entry -> Map.entry(apply(entry.getKey()), apply(entry.getValue())))
                        .collect(Collectors.toList());
        return values instanceof SetMultimap<?, ?>
                ? ImmutableSetMultimap.copyOf(entries)
                : ImmutableListMultimap.copyOf(entries);
    }
}
