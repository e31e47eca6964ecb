package dev.ironwright.explorer.equivalence;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;

import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePSet;
import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.BaseStream;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates the operands of a library method. Two generators with the same seed produce the
/// same contents, and one of them shuffles every container.
@SuppressWarnings({"unchecked", "rawtypes"})
final class RandomOperands {

    /// An element that is itself a set, and fails the test if it is traversed or printed.
    private static final class OpaqueSet extends AbstractSet<Object>
            implements Comparable<OpaqueSet> {
        private final int id;

        OpaqueSet(int id) {
            this.id = id;
        }

        @Override
        public Iterator<Object> iterator() {
            throw new AssertionError("an element was traversed or printed");
        }

        @Override
        public int size() {
            return 2;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OpaqueSet set && set.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }

        @Override
        public int compareTo(OpaqueSet other) {
            return Integer.compare(id, other.id);
        }
    }

    private final Random random;
    private final Random shuffling;
    private final boolean shuffles;

    RandomOperands(long seed, boolean shuffles) {
        random = new Random(seed);
        shuffling = new Random(~seed);
        this.shuffles = shuffles;
    }

    Object receiver(Class<?> type) {
        return type == Object.class ? container(ImmutableSet.class) : argument(type, "");
    }

    Object argument(Class<?> type, String methodName) {
        if (type == int.class || type == Integer.class) {
            return random.nextInt(4);
        }
        if (type == long.class || type == Long.class) {
            return (long) random.nextInt(4);
        }
        if (type == String.class) {
            return "message";
        }
        if (type == Object.class) {
            return methodName.matches("equals|hashCode")
                    ? container(ImmutableSet.class)
                    : element();
        }
        if (type == Class.class) {
            return random.nextBoolean() ? Set.class : String.class;
        }
        if (type == Optional.class) {
            return Optional.of(element());
        }
        if (type == Map.Entry.class) {
            return Map.entry(element(), element());
        }
        if (type == Collector.class) {
            return random.nextBoolean() ? Collectors.toList() : ImmutableSet.toImmutableSet();
        }
        return LibraryCallAnalysis.isFunction(type) ? function(type, methodName) : container(type);
    }

    /// Returns a sorted set or map with one element, which suits any comparator.
    Object sortedSingleton(boolean isMap, boolean tiesAllKeys) {
        Comparator<OpaqueSet> order = tiesAllKeys ? (_, _) -> 0 : Comparator.naturalOrder();
        var map =
                ImmutableSortedMap.<OpaqueSet, OpaqueSet>orderedBy(order)
                        .put(element(), element())
                        .buildOrThrow();
        return isMap ? map : map.keySet();
    }

    private OpaqueSet element() {
        return new OpaqueSet(random.nextInt(5));
    }

    private List<OpaqueSet> elements() {
        var elements = new ArrayList<OpaqueSet>();
        for (int count = random.nextInt(7); count > 0; count--) {
            elements.add(element());
        }
        if (shuffles) {
            Collections.shuffle(elements, shuffling);
        }
        return elements;
    }

    private static ImmutableMap<OpaqueSet, OpaqueSet> mapOf(List<OpaqueSet> keys) {
        return Maps.toMap(keys, key -> new OpaqueSet(key.id % 3));
    }

    private Object container(Class<?> type) {
        var list = elements();
        var set = ImmutableSet.copyOf(list);
        var map = mapOf(list);
        var table = ImmutableTable.builder();
        map.forEach((key, value) -> table.put(value, key, key));
        var candidates =
                Stream.of(
                                list,
                                set,
                                new LinkedHashSet<>(list),
                                Sets.union(set, ImmutableSet.of()),
                                OrderedPSet.from(list),
                                HashTreePSet.from(list),
                                ImmutableMultiset.copyOf(list),
                                map,
                                new LinkedHashMap<>(map),
                                OrderedPMap.from(map),
                                ImmutableSetMultimap.copyOf(map.entrySet()).inverse(),
                                table.buildOrThrow(),
                                ImmutableSet.builder().addAll(list),
                                ImmutableMap.builder().putAll(map),
                                list.iterator(),
                                list.stream(),
                                list.stream().mapToInt(it -> it.id),
                                list.stream().mapToLong(it -> it.id))
                        .filter(type::isInstance)
                        .toList();
        assertFalse(candidates.isEmpty(), () -> "cannot generate operands of " + type);
        return candidates.get(random.nextInt(candidates.size()));
    }

    /// Returns a random, pure implementation of the functional interface `type`. Its results
    /// are drawn from very few values, so that different arguments often give the same result.
    private Object function(Class<?> type, String methodName) {
        int salt = random.nextInt(100);
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    int id = Math.floorMod(Arrays.hashCode(arguments) + salt, 3);
                    return switch (method.getReturnType().getName()) {
                        case "boolean" -> (Object) (id > 0);
                        case "int" -> (Object) id;
                        case "long" -> (Object) (long) id;
                        default ->
                                methodName.equals("flatMap")
                                        ? Stream.of(new OpaqueSet(id), arguments[0])
                                        : new OpaqueSet(id);
                    };
                };
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler);
    }

    /// Adds elements to an empty container, builder or collector, and returns the container.
    Object fill(Object target) {
        var elements = elements();
        switch (target) {
            case Collection collection -> collection.addAll(elements);
            case Map map -> map.putAll(mapOf(elements));
            case ImmutableSet.Builder builder -> builder.addAll(elements);
            case ImmutableMap.Builder builder -> builder.putAll(mapOf(elements));
            default -> {
                return elements.stream().collect((Collector<Object, ?, Object>) target);
            }
        }
        return target;
    }

    /// Returns the contents of an operand without consuming it.
    static List<?> snapshot(Object operand) {
        return operand instanceof BaseStream<?, ?>
                        || operand instanceof Iterator<?>
                        || Proxy.isProxyClass(operand.getClass())
                ? List.of()
                : contents(operand);
    }

    /// Returns the elements of a container in order, or any other value as a single element.
    static List<?> contents(@Nullable Object value) {
        return switch (value) {
            case null -> List.of();
            case OpaqueSet element -> List.of(element);
            case ImmutableSet.Builder<?> builder -> builder.build().asList();
            case ImmutableSortedMap.Builder<?, ?> builder -> contents(builder.buildOrThrow());
            case ImmutableMap.Builder<?, ?> builder -> finalEntries(builder);
            case BaseStream<?, ?> stream -> Streams.stream(stream.iterator()).toList();
            case Iterator<?> iterator -> Lists.newArrayList(iterator);
            case Map<?, ?> map ->
                    Lists.newArrayList(
                            Iterables.transform(
                                    map.entrySet(), it -> Map.entry(it.getKey(), it.getValue())));
            case Iterable<?> iterable -> Lists.newArrayList(iterable);
            default -> {
                var elements = Containers.elements(value);
                yield elements == null ? List.of(value) : List.copyOf(elements);
            }
        };
    }

    private static List<?> finalEntries(ImmutableMap.Builder<?, ?> builder) {
        return builder.buildKeepingLast().entrySet().asList();
    }
}
