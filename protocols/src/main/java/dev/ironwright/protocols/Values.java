package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.collect.CompactMap;
import dev.ironwright.protocols.internal.collect.CompactSet;
import dev.ironwright.protocols.internal.collect.ObservedList;
import dev.ironwright.protocols.internal.collect.PersistentList;
import dev.ironwright.protocols.internal.collect.PersistentMap;
import dev.ironwright.protocols.internal.collect.PersistentSet;
import dev.ironwright.protocols.internal.collect.Sharing;
import dev.ironwright.protocols.internal.collect.StableHashSet;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Operations on immutable sets, lists and maps.
///
/// ```java
/// import static dev.ironwright.protocols.Values.*;
///
/// new Replica(plus(self.votes, voter), append(self.log, entry))
/// ```
///
/// No operation changes its arguments. Every result is immutable and is unaffected by later
/// changes to an argument, so a state built from results needs no copying constructor.
///
/// Sets and maps iterate in *value order*, which is the same in every run: numbers, strings and
/// enums have their natural order, and records are ordered by their components. A set or map
/// argument is also traversed in value order, even if it has an order of its own.
///
/// Elements, keys and values must not be null. List indexes start at 0.
///
/// In a server, large collections share structure, so changing one element takes logarithmic time.
public final class Values {

    private static final int MAX_SUBSET_ELEMENTS = 20;
    private static final int MAX_RANGE_SIZE = 1 << 24;

    private Values() {}

    /// Returns the set with an element added.
    public static <T> Set<T> plus(Set<T> set, T element) {
        if (Sharing.IN_SERVER && Sharing.suits(set)) {
            return PersistentSet.<T>from(set).plus(nonNull(element, "the element passed to plus"));
        }
        return StableSet.shrink(
                CompactSet.<T>copyOf(set).plus(nonNull(element, "the element passed to plus")));
    }

    /// Returns the set without an element, which need not be present.
    public static <T> Set<T> minus(Set<T> set, T element) {
        if (Sharing.IN_SERVER && Sharing.suits(set)) {
            return PersistentSet.<T>from(set)
                    .minus(nonNull(element, "the element passed to minus"));
        }
        return StableSet.shrink(
                CompactSet.<T>copyOf(set).minus(nonNull(element, "the element passed to minus")));
    }

    /// Returns the elements that are in either collection.
    public static <T> Set<T> union(Set<? extends T> set, Collection<? extends T> added) {
        if (Sharing.IN_SERVER && (Sharing.suits(set) || Sharing.suits(added))) {
            return PersistentSet.union(set, added);
        }
        var elements = new StableHashSet<T>(StableSet.copyOf(set));
        elements.addAll(added);
        return StableSet.copyOf(elements);
    }

    /// Returns the elements of the set that are also in `retained`.
    public static <T> Set<T> intersection(Set<? extends T> set, Collection<? extends T> retained) {
        if (Sharing.IN_SERVER && set instanceof PersistentSet<?>) {
            return PersistentSet.<T>from(set).intersection(retained);
        }
        return filter(set, StableSet.copyOf(retained)::contains);
    }

    /// Returns the elements of the set that are not in `removed`.
    public static <T> Set<T> difference(Set<? extends T> set, Collection<? extends T> removed) {
        if (Sharing.IN_SERVER && Sharing.suits(set)) {
            return PersistentSet.<T>from(set).difference(removed);
        }
        Set<T> removedSet = StableSet.copyOf(removed);
        return filter(set, element -> !removedSet.contains(element));
    }

    /// Returns the elements of the set that satisfy a condition.
    public static <T> Set<T> filter(Set<? extends T> set, Predicate<? super T> condition) {
        if (Sharing.IN_SERVER && set instanceof PersistentSet<?>) {
            return PersistentSet.<T>from(set).filter(condition);
        }
        return StableSet.shrink(CompactSet.<T>copyOf(set).filter(condition));
    }

    /// Returns the set of the results of applying a function to each element.
    public static <T, R> Set<R> map(Set<T> set, Function<? super T, ? extends R> function) {
        return StableSet.copyOf(map(List.copyOf(StableSet.copyOf(set)), function));
    }

    /// Returns every set of the given elements, from the empty set to the set of all of them.
    /// Each set comes after its own subsets.
    ///
    /// @throws IllegalArgumentException if there are more than 20 distinct elements
    public static <T> List<Set<T>> subsets(Collection<? extends T> elements) {
        Set<T> distinctElements = StableSet.copyOf(elements);
        if (distinctElements.size() > MAX_SUBSET_ELEMENTS) {
            throw new IllegalArgumentException(
                    "%s elements have too many subsets to list; pass at most %s to subsets"
                            .formatted(distinctElements.size(), MAX_SUBSET_ELEMENTS));
        }
        var subsets = new ArrayList<Set<T>>();
        subsets.add(Set.of());
        for (var element : distinctElements) {
            for (int i = 0, count = subsets.size(); i < count; i++) {
                subsets.add(plus(subsets.get(i), element));
            }
        }
        return List.copyOf(subsets);
    }

    /// Returns the list with an element added at the end.
    public static <T> List<T> append(List<T> list, T element) {
        if (Sharing.IN_SERVER && Sharing.suits(list)) {
            return PersistentList.<T>from(list)
                    .append(nonNull(element, "the element passed to append"));
        }
        var elements = list.toArray(new Object[list.size() + 1]);
        elements[elements.length - 1] = nonNull(element, "the element passed to append");
        return listOf(elements);
    }

    /// Returns the list with an element added at the start.
    public static <T> List<T> prepend(T element, List<T> list) {
        return concat(List.of(nonNull(element, "the element passed to prepend")), list);
    }

    /// Returns the elements of `first`, followed by those of `second`.
    public static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
        if (Sharing.IN_SERVER && (Sharing.suits(first) || Sharing.suits(second))) {
            return PersistentList.<T>from(first).concat(second);
        }
        var elements = new ArrayList<T>(first.size() + second.size());
        elements.addAll(first);
        elements.addAll(second);
        return List.copyOf(elements);
    }

    /// Returns the list with a different element at an index.
    ///
    /// @throws IndexOutOfBoundsException if the list has no such index
    public static <T> List<T> replace(List<T> list, int index, T element) {
        if (Sharing.IN_SERVER && Sharing.suits(list)) {
            return PersistentList.<T>from(list)
                    .replace(
                            checkIndex(index, list, "replace"),
                            nonNull(element, "the element passed to replace"));
        }
        var elements = list.toArray();
        elements[checkIndex(index, list, "replace")] =
                nonNull(element, "the element passed to replace");
        return listOf(elements);
    }

    /// Returns the list without the element at an index.
    ///
    /// @throws IndexOutOfBoundsException if the list has no such index
    public static <T> List<T> removeAt(List<? extends T> list, int index) {
        if (Sharing.IN_SERVER && Sharing.suits(list)) {
            return PersistentList.<T>from(list).removeAt(checkIndex(index, list, "removeAt"));
        }
        var elements = new ArrayList<T>(list);
        elements.remove(checkIndex(index, elements, "removeAt"));
        return List.copyOf(elements);
    }

    /// Returns the list without its first element.
    ///
    /// @throws IndexOutOfBoundsException if the list is empty
    public static <T> List<T> tail(List<? extends T> list) {
        if (list.isEmpty()) {
            throw new IndexOutOfBoundsException("an empty list has no tail; test isEmpty() first");
        }
        return removeAt(list, 0);
    }

    /// Returns the elements of the list that satisfy a condition, in their order.
    public static <T> List<T> filter(List<? extends T> list, Predicate<? super T> condition) {
        if (list instanceof ObservedList) {
            // A claim that filters a stream of packets depends only on the matching ones.
            @SuppressWarnings("unchecked")
            var matching = (List<T>) list.stream().filter(condition).toList();
            return matching instanceof ObservedList ? matching : List.copyOf(matching);
        }
        var elements = new ArrayList<T>(list.size());
        for (T element : list) {
            if (condition.test(element)) {
                elements.add(element);
            }
        }
        return List.copyOf(elements);
    }

    /// Returns the results of applying a function to each element, in their order.
    public static <T, R> List<R> map(List<T> list, Function<? super T, ? extends R> function) {
        var results = new ArrayList<R>(list.size());
        for (T element : list) {
            results.add(nonNull(function.apply(element), "a result of the function passed to map"));
        }
        return List.copyOf(results);
    }

    /// Returns the map with a key added, or with a different value for the key.
    public static <K, V> Map<K, V> put(Map<K, V> map, K key, V value) {
        if (Sharing.IN_SERVER && Sharing.suits(map)) {
            return PersistentMap.<K, V>from(map)
                    .plus(
                            nonNull(key, "the key passed to put"),
                            nonNull(value, "the value passed to put"));
        }
        return StableMap.shrink(
                CompactMap.<K, V>copyOf(map)
                        .plus(
                                nonNull(key, "the key passed to put"),
                                nonNull(value, "the value passed to put")));
    }

    /// Returns the map without a key, which need not be present.
    public static <K, V> Map<K, V> remove(Map<K, V> map, K key) {
        if (Sharing.IN_SERVER && Sharing.suits(map)) {
            return PersistentMap.<K, V>from(map).minus(nonNull(key, "the key passed to remove"));
        }
        return StableMap.shrink(
                CompactMap.<K, V>copyOf(map).minus(nonNull(key, "the key passed to remove")));
    }

    /// Returns the entries of the map whose keys satisfy a condition.
    public static <K, V> Map<K, V> restrict(
            Map<? extends K, ? extends V> map, Predicate<? super K> condition) {
        if (Sharing.IN_SERVER && map instanceof PersistentMap<?, ?>) {
            return StableMap.copyOf(PersistentMap.<K, V>from(map).restrict(condition));
        }
        var entries = CompactMap.<K, V>copyOf(map);
        return mapOf(
                entries.keySet().filter(condition),
                key -> Objects.requireNonNull(entries.get(key)));
    }

    /// Returns the map from each key to the result of applying a function to it. The function is
    /// applied once to each distinct key.
    public static <K, V> Map<K, V> mapOf(
            Collection<? extends K> keys, Function<? super K, ? extends V> function) {
        return StableMap.shrink(
                CompactMap.of(
                        CompactSet.<K>copyOf(keys),
                        key ->
                                nonNull(
                                        function.apply(key),
                                        "a result of the function passed to mapOf")));
    }

    /// Returns the integers from `first` to `last`, both included. The list is empty if `last` is
    /// less than `first`.
    ///
    /// @throws IllegalArgumentException if there are more than 16,777,216 such integers
    public static List<Integer> range(int first, int last) {
        if ((long) last - first >= MAX_RANGE_SIZE) {
            throw new IllegalArgumentException(
                    "range(%s, %s) has too many elements to list; use at most %s"
                            .formatted(first, last, MAX_RANGE_SIZE));
        }
        return List.copyOf(IntStream.rangeClosed(first, last).boxed().toList());
    }

    /// Returns the elements that are instances of a type, such as the messages of one kind. The
    /// elements of a set are returned in value order, and others in their own order.
    public static <T> List<T> only(Collection<?> elements, Class<T> type) {
        var instances = new ArrayList<T>();
        for (var element : elements instanceof Set<?> ? StableSet.copyOf(elements) : elements) {
            if (type.isInstance(element)) {
                instances.add(type.cast(element));
            }
        }
        return List.copyOf(instances);
    }

    @SuppressWarnings("unchecked")
    private static <T> List<T> listOf(Object[] elements) {
        return (List<T>) List.of(elements);
    }

    private static <T> T nonNull(T value, String description) {
        if (value == null) {
            throw new NullPointerException(
                    description + " is null; use Optional for a value that can be absent");
        }
        return value;
    }

    private static int checkIndex(int index, List<?> list, String operation) {
        if (index < 0 || index >= list.size()) {
            throw new IndexOutOfBoundsException(
                    "the index %s passed to %s is outside a list of size %s; indexes start at 0"
                            .formatted(index, operation, list.size()));
        }
        return index;
    }
}
