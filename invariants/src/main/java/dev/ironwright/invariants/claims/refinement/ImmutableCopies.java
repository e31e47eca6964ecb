package dev.ironwright.invariants.claims.refinement;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/// Replaces the mutable lists, sets and maps in a value by immutable ones with the same iteration
/// order.
final class ImmutableCopies {

    private ImmutableCopies() {}

    /// Returns true if the value cannot be stored in a state because a part of it is mutable.
    static boolean hasMutablePart(Object value) {
        try {
            var _ = StableHash.of(value);
            return false;
        } catch (MistakeException e) {
            return e.mistake().kind() == Mistake.Kind.MUTABLE_STATE;
        }
    }

    /// Returns an equal value. Parts that have no immutable equivalent, such as arrays and sets
    /// that contain null, remain mutable.
    static Object copyOf(Object value) {
        if (value == null || !hasMutablePart(value)) {
            return value;
        }
        return switch (value) {
            case Record record ->
                    Records.construct(
                            record.getClass(),
                            Records.components(record.getClass()).stream()
                                    .map(component -> copyOf(Records.get(component, record)))
                                    .toArray());
            case Optional<?> optional -> optional.map(ImmutableCopies::copyOf);
            case List<?> list -> list.stream().map(ImmutableCopies::copyOf).toList();
            case Set<?> set when set.stream().allMatch(Objects::nonNull) -> copyOfSet(set);
            case Map<?, ?> map
                    when map.entrySet().stream()
                            .allMatch(
                                    entry -> entry.getKey() != null && entry.getValue() != null) ->
                    copyOfMap(map);
            default -> value;
        };
    }

    @SuppressWarnings("unchecked")
    private static Set<Object> copyOfSet(Set<?> set) {
        var elements = set.stream().map(ImmutableCopies::copyOf).toList();
        if (set instanceof SortedSet<?> sortedSet) {
            var comparator = ((SortedSet<Object>) sortedSet).comparator();
            return comparator == null
                    ? ImmutableSortedSet.copyOf(elements)
                    : ImmutableSortedSet.copyOf(comparator, elements);
        }
        return ImmutableSet.copyOf(elements);
    }

    @SuppressWarnings("unchecked")
    private static Map<Object, Object> copyOfMap(Map<?, ?> map) {
        var entries = new LinkedHashMap<Object, Object>();
        map.forEach((key, value) -> entries.put(copyOf(key), copyOf(value)));
        if (map instanceof SortedMap<?, ?> sortedMap) {
            var comparator = ((SortedMap<Object, ?>) sortedMap).comparator();
            return comparator == null
                    ? ImmutableSortedMap.copyOf(entries)
                    : ImmutableSortedMap.copyOf(entries, comparator);
        }
        return ImmutableMap.copyOf(entries);
    }
}
