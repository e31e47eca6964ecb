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
/// `limit` values.
record Containers(int limit) {

    Optional<List<Object>> sets(List<Object> elements, int largest) {
        var sets = new ArrayList<Set<Object>>(List.of(Set.of()));
        for (var element : elements) {
            for (var smaller : List.copyOf(sets)) {
                if (smaller.size() < largest) {
                    var larger = ImmutableSet.builder().addAll(smaller).add(element).build();
                    sets.add(ImmutableSet.copyOf(StableSet.copyOf(larger)));
                }
                if (exceeds(sets.size())) {
                    return Optional.empty();
                }
            }
        }
        sets.set(0, ImmutableSet.of());
        return Optional.of(List.copyOf(sets));
    }

    Optional<List<Object>> lists(List<Object> elements, int shortest, int longest) {
        var lists = new ArrayList<Object>();
        for (int length = shortest; length <= longest; length++) {
            if (exceeds(lists.size() + Math.pow(elements.size(), length))) {
                return Optional.empty();
            }
            Lists.cartesianProduct(Collections.nCopies(length, elements))
                    .forEach(list -> lists.add(ImmutableList.copyOf(list)));
        }
        return Optional.of(lists);
    }

    /// @param total whether every map has all the keys
    Optional<List<Object>> maps(List<Object> keys, List<Object> values, boolean total) {
        var choices =
                new ArrayList<Optional<Object>>(total ? List.of() : List.of(Optional.empty()));
        values.forEach(value -> choices.add(Optional.of(value)));
        if (exceeds(Math.pow(choices.size(), keys.size()))) {
            return Optional.empty();
        }
        var maps = new ArrayList<Object>();
        for (var chosen : Lists.cartesianProduct(Collections.nCopies(keys.size(), choices))) {
            var map = ImmutableMap.builder();
            for (int i = 0; i < keys.size(); i++) {
                var key = keys.get(i);
                chosen.get(i).ifPresent(value -> map.put(key, value));
            }
            maps.add(ImmutableMap.copyOf(StableMap.ordered(map.buildOrThrow())));
        }
        return Optional.of(maps);
    }

    private boolean exceeds(double count) {
        HangGuard.checkDeadline();
        return count > limit;
    }
}
