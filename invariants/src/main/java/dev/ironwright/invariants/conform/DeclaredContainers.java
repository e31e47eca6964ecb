package dev.ironwright.invariants.conform;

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
import com.google.common.collect.SetMultimap;

import org.pcollections.ConsPStack;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePBag;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.MapPBag;
import org.pcollections.MapPSet;
import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Copies decoded contents into the container type that a model declares. An interface gets the
/// first listed type that implements it, which is unmodifiable because it may enter a state.
final class DeclaredContainers {

    private record Factory<C>(Class<?> type, Function<C, Object> copier) {}

    private static final List<Factory<List<Object>>> COLLECTIONS =
            List.of(
                    new Factory<>(List.class, it -> it),
                    new Factory<>(
                            Set.class, it -> Collections.unmodifiableSet(new LinkedHashSet<>(it))),
                    new Factory<>(LinkedHashSet.class, LinkedHashSet::new),
                    new Factory<>(
                            NavigableSet.class,
                            it -> Collections.unmodifiableNavigableSet(new TreeSet<>(it))),
                    new Factory<>(TreeSet.class, TreeSet::new),
                    new Factory<>(ImmutableList.class, ImmutableList::copyOf),
                    new Factory<>(ImmutableSet.class, ImmutableSet::copyOf),
                    new Factory<>(ImmutableSortedSet.class, ImmutableSortedSet::copyOf),
                    new Factory<>(ImmutableMultiset.class, ImmutableMultiset::copyOf),
                    new Factory<>(ImmutableSortedMultiset.class, ImmutableSortedMultiset::copyOf),
                    new Factory<>(TreePVector.class, TreePVector::from),
                    new Factory<>(ConsPStack.class, ConsPStack::from),
                    new Factory<>(MapPSet.class, HashTreePSet::from),
                    new Factory<>(OrderedPSet.class, OrderedPSet::from),
                    new Factory<>(
                            TreePSet.class,
                            it -> TreePSet.fromSortedSet(ImmutableSortedSet.copyOf(it))),
                    new Factory<>(MapPBag.class, HashTreePBag::from));

    private static final List<Factory<Map<Object, Object>>> MAPS =
            List.of(
                    new Factory<>(
                            Map.class, it -> Collections.unmodifiableMap(new LinkedHashMap<>(it))),
                    new Factory<>(LinkedHashMap.class, LinkedHashMap::new),
                    new Factory<>(
                            NavigableMap.class,
                            it -> Collections.unmodifiableNavigableMap(new TreeMap<>(it))),
                    new Factory<>(TreeMap.class, TreeMap::new),
                    new Factory<>(ImmutableMap.class, ImmutableMap::copyOf),
                    new Factory<>(ImmutableSortedMap.class, ImmutableSortedMap::copyOf),
                    new Factory<>(ImmutableBiMap.class, ImmutableBiMap::copyOf),
                    new Factory<>(HashPMap.class, HashTreePMap::from),
                    new Factory<>(OrderedPMap.class, OrderedPMap::from),
                    new Factory<>(
                            TreePMap.class,
                            it -> TreePMap.fromSortedMap(ImmutableSortedMap.copyOf(it))));

    private DeclaredContainers() {}

    static Object collection(List<Object> elements, Class<?> type) {
        return create(COLLECTIONS, elements, type);
    }

    static Object map(Map<Object, Object> entries, Class<?> type) {
        return create(MAPS, entries, type);
    }

    static Object multimap(Map<Object, List<Object>> valuesByKey, Class<?> type) {
        var builder =
                SetMultimap.class.isAssignableFrom(type)
                        ? ImmutableSetMultimap.builder()
                        : ImmutableListMultimap.builder();
        valuesByKey.forEach(builder::putAll);
        return builder.build();
    }

    static Object table(Map<Object, Map<Object, Object>> rows) {
        var builder = ImmutableTable.builder();
        rows.forEach(
                (row, cells) -> cells.forEach((column, value) -> builder.put(row, column, value)));
        return builder.buildOrThrow();
    }

    private static <C> Object create(List<Factory<C>> factories, C contents, Class<?> type) {
        for (var factory : factories) {
            if (type.isAssignableFrom(factory.type)) {
                return factory.copier.apply(contents);
            }
        }
        throw new IllegalArgumentException(
                "logs do not support the type %s; declare a List, Set or Map"
                        .formatted(type.getSimpleName()));
    }
}
