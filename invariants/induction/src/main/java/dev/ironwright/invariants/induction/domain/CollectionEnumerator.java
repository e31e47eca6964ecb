package dev.ironwright.invariants.induction.domain;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Enumerates sets, lists and maps. Each method returns nothing if there would be more than
/// `maxValueCount` values.
record CollectionEnumerator(int maxValueCount) {

    Optional<List<Object>> allSets(List<Object> elements, int maxSize) {
        var sets = new ArrayList<Set<Object>>(List.of(Set.of()));
        for (var element : elements) {
            for (var subset : List.copyOf(sets)) {
                if (subset.size() < maxSize) {
                    var extendedSet = ImmutableSet.builder().addAll(subset).add(element).build();
                    sets.add(ImmutableSet.copyOf(StableSet.copyOf(extendedSet)));
                }
                if (exceedsLimit(sets.size())) {
                    return Optional.empty();
                }
            }
        }
        sets.set(0, ImmutableSet.of());
        return Optional.of(List.copyOf(sets));
    }

    Optional<List<Object>> allLists(List<Object> elements, int minLength, int maxLength) {
        var lists = new ArrayList<Object>();
        for (int length = minLength; length <= maxLength; length++) {
            if (exceedsLimit(lists.size() + Math.pow(elements.size(), length))) {
                return Optional.empty();
            }
            Lists.cartesianProduct(Collections.nCopies(length, elements))
                    .forEach(list -> lists.add(ImmutableList.copyOf(list)));
        }
        return Optional.of(lists);
    }

    /// @param requiresAllKeys whether every map has all the keys
    Optional<List<Object>> allMaps(
            List<Object> keys, List<Object> values, boolean requiresAllKeys) {
        var valueChoices =
                new ArrayList<Optional<Object>>(
                        requiresAllKeys ? List.of() : List.of(Optional.empty()));
        values.forEach(value -> valueChoices.add(Optional.of(value)));
        if (exceedsLimit(Math.pow(valueChoices.size(), keys.size()))) {
            return Optional.empty();
        }
        var maps = new ArrayList<Object>();
        for (var chosenValues :
                Lists.cartesianProduct(Collections.nCopies(keys.size(), valueChoices))) {
            var map = ImmutableMap.builder();
            for (int i = 0; i < keys.size(); i++) {
                var key = keys.get(i);
                chosenValues.get(i).ifPresent(value -> map.put(key, value));
            }
            maps.add(ImmutableMap.copyOf(StableMap.ordered(map.buildOrThrow())));
        }
        return Optional.of(maps);
    }

    private boolean exceedsLimit(double valueCount) {
        HangGuard.checkDeadline();
        return valueCount > maxValueCount;
    }
}
