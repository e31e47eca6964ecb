package dev.ironwright.protocols.internal.shape;

import com.google.common.collect.BiMap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Lists;
import com.google.common.collect.Ordering;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.SortedMultiset;

import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;
import org.pcollections.ConsPStack;
import org.pcollections.HashTreePBag;
import org.pcollections.PBag;
import org.pcollections.PCollection;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PStack;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Builds the containers of [ValueShape#rebuild].
@SuppressWarnings({"unchecked", "rawtypes"})
record ContainerBuilder(
        List<Object> children, @Nullable Comparator comparator, boolean ordersByValue) {
    Object listLike(Object list) {
        return switch (list) {
            case PStack<?> _ -> ConsPStack.from(children);
            case PVector<?> _ -> TreePVector.from(children);
            case ImmutableList<?> _ -> ImmutableList.copyOf(children);
            default ->
                    ordersByValue && !children.contains(null)
                            ? List.copyOf(children)
                            : Collections.unmodifiableList(children);
        };
    }

    Object setLike(Set<?> set) {
        return switch (set) {
            case PSortedSet<?> _ -> TreePSet.from(explicitComparator(), children);
            case PCollection persistent -> persistent.minusAll(persistent).plusAll(children);
            case ImmutableSortedSet<?> _ ->
                    ImmutableSortedSet.copyOf(explicitComparator(), children);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(children);
            case SortedSet<?> _ -> {
                var sorted = new TreeSet<Object>(comparator);
                sorted.addAll(children);
                yield Collections.unmodifiableNavigableSet(sorted);
            }
            case Set<?> _ when isSequenced(set, set) ->
                    Collections.unmodifiableSequencedSet(new LinkedHashSet<>(children));
            default ->
                    ordersByValue && !isUnmodifiableView(set)
                            ? StableSet.copyOf(children)
                            : Collections.unmodifiableSet(new LinkedHashSet<>(children));
        };
    }

    Object bagLike(Object bag) {
        return switch (bag) {
            case PBag<?> _ -> HashTreePBag.from(children);
            case SortedMultiset<?> _ ->
                    ImmutableSortedMultiset.copyOf(explicitComparator(), children);
            default -> ImmutableMultiset.copyOf(children);
        };
    }

    Object mapLike(Map<?, ?> map) {
        var entries = new LinkedHashMap<Object, Object>();
        for (int i = 0; i < children.size(); i += 2) {
            entries.put(children.get(i), children.get(i + 1));
        }
        return switch (map) {
            case PSortedMap<?, ?> _ -> TreePMap.from(explicitComparator(), entries);
            case PMap persistent -> persistent.minusAll(persistent.keySet()).plusAll(entries);
            case ImmutableSortedMap<?, ?> _ ->
                    ImmutableSortedMap.copyOf(entries, explicitComparator());
            case BiMap<?, ?> _ -> ImmutableBiMap.copyOf(entries);
            case ImmutableMap<?, ?> _ -> ImmutableMap.copyOf(entries);
            case SortedMap<?, ?> _ -> {
                var sorted = new TreeMap<Object, Object>(comparator);
                sorted.putAll(entries);
                yield Collections.unmodifiableNavigableMap(sorted);
            }
            case Map<?, ?> _ when isSequenced(map, map.keySet()) ->
                    Collections.unmodifiableSequencedMap(entries);
            default ->
                    ordersByValue && !isUnmodifiableView(map)
                            ? StableMap.copyOf(entries)
                            : Collections.unmodifiableMap(entries);
        };
    }

    Object multimapLike(Object multimap) {
        var entries =
                Lists.partition(children, 2).stream()
                        .map(it -> Map.entry(it.get(0), it.get(1)))
                        .toList();
        return multimap instanceof SetMultimap<?, ?>
                ? ImmutableSetMultimap.copyOf(entries)
                : ImmutableListMultimap.copyOf(entries);
    }

    Object table() {
        var cells = ImmutableTable.builder();
        Lists.partition(children, 3).forEach(it -> cells.put(it.get(0), it.get(1), it.get(2)));
        return cells.buildOrThrow();
    }

    private Comparator<Object> explicitComparator() {
        return comparator == null ? (Comparator) Ordering.natural() : comparator;
    }

    /// Returns true if a set or map is sequenced or has its own order. The JDK reports an order for
    /// every set with one element, so that alone does not count.
    private boolean isSequenced(Object container, Collection<?> keys) {
        return container instanceof SequencedCollection<?>
                || container instanceof SequencedMap<?, ?>
                || ordersByValue
                        && keys.size() > 1
                        && !isUnmodifiableView(container)
                        && ValueOrder.hasOwnOrder(keys);
    }

    /// Returns true if the container is a wrapper from a `Collections.unmodifiable…` method.
    /// The wrapped container may have a defined iteration order that the wrapper does not report.
    private static boolean isUnmodifiableView(Object container) {
        return container.getClass().getName().startsWith("java.util.Collections$Unmodifiable");
    }
}
