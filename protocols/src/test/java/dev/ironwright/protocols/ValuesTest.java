package dev.ironwright.protocols;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.concat;
import static dev.ironwright.protocols.Values.difference;
import static dev.ironwright.protocols.Values.filter;
import static dev.ironwright.protocols.Values.intersection;
import static dev.ironwright.protocols.Values.map;
import static dev.ironwright.protocols.Values.mapOf;
import static dev.ironwright.protocols.Values.minus;
import static dev.ironwright.protocols.Values.only;
import static dev.ironwright.protocols.Values.plus;
import static dev.ironwright.protocols.Values.prepend;
import static dev.ironwright.protocols.Values.put;
import static dev.ironwright.protocols.Values.range;
import static dev.ironwright.protocols.Values.remove;
import static dev.ironwright.protocols.Values.removeAt;
import static dev.ironwright.protocols.Values.replace;
import static dev.ironwright.protocols.Values.restrict;
import static dev.ironwright.protocols.Values.subsets;
import static dev.ironwright.protocols.Values.tail;
import static dev.ironwright.protocols.Values.union;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

class ValuesTest {

    sealed interface Note {}

    record Ask(int round) implements Note {}

    record Reply(int round) implements Note {}

    /// Operations start from any recent result, which may or may not have filled its caches.
    @ParameterizedTest
    @ValueSource(ints = {4, 20, 150})
    void randomSetOperationsMatchTreeSet(int keyCount) {
        var random = Seeds.random(keyCount);
        var actualSets = new ArrayList<Set<Integer>>(List.of(Set.of()));
        var expectedSets = new ArrayList<>(List.of(new TreeSet<Integer>()));
        for (int i = 0; i < 2_000; i++) {
            int parent = Math.max(0, i - random.nextInt(3));
            var set = actualSets.get(parent);
            var expected = new TreeSet<>(expectedSets.get(parent));
            int key = random.nextInt(keyCount);
            var keys = random.ints(random.nextInt(keyCount), 0, keyCount).boxed().toList();
            var actual =
                    switch (random.nextInt(16)) {
                        case 0, 1, 2 -> after(expected.remove(key), minus(set, key));
                        case 3, 4 -> after(expected.addAll(keys), union(set, keys));
                        case 5 -> after(expected.retainAll(keys), intersection(set, keys));
                        case 6 -> after(expected.removeAll(keys), difference(set, keys));
                        case 7 ->
                                after(
                                        expected.removeIf(it -> it > key),
                                        filter(set, it -> it <= key));
                        default -> after(expected.add(key), plus(set, key));
                    };
            switch (random.nextInt(5)) {
                case 0 -> assertEquals(List.copyOf(expected), List.copyOf(actual));
                case 1 -> assertEquals(expected.hashCode(), actual.hashCode());
                case 2 -> assertTrue(expected.equals(actual) && actual.equals(expected));
                case 3 ->
                        assertEquals(
                                expected.equals(expectedSets.getLast()),
                                actual.equals(actualSets.getLast()));
                default ->
                        keys.forEach(
                                it -> assertEquals(expected.contains(it), actual.contains(it)));
            }
            actualSets.add(actual);
            expectedSets.add(expected);
        }
        assertEquals(expectedSets.toString(), actualSets.toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 20, 150})
    void randomMapOperationsMatchTreeMap(int keyCount) {
        var random = Seeds.random(keyCount);
        var actualMaps = new ArrayList<Map<Integer, Integer>>(List.of(Map.of()));
        var expectedMaps = new ArrayList<>(List.of(new TreeMap<Integer, Integer>()));
        for (int i = 0; i < 2_000; i++) {
            int parent = Math.max(0, i - random.nextInt(3));
            var map = actualMaps.get(parent);
            var expected = new TreeMap<>(expectedMaps.get(parent));
            int key = random.nextInt(keyCount);
            int value = random.nextInt(3);
            var actual =
                    switch (random.nextInt(40)) {
                        case 0, 1, 2, 3, 4, 5 -> after(expected.remove(key), remove(map, key));
                        case 6 ->
                                after(
                                        expected.keySet().removeIf(it -> it % 7 == value),
                                        restrict(map, it -> it % 7 != value));
                        case 7 -> mapOf(List.copyOf(expected.descendingKeySet()), expected::get);
                        case 8 -> remove(new HashMap<>(map), -1);
                        default -> after(expected.put(key, value), put(map, key, value));
                    };
            switch (random.nextInt(5)) {
                case 0 ->
                        assertEquals(List.copyOf(expected.values()), List.copyOf(actual.values()));
                case 1 -> assertEquals(expected.hashCode(), actual.hashCode());
                case 2 -> assertTrue(expected.equals(actual) && actual.equals(expected));
                case 3 ->
                        assertEquals(
                                expected.equals(expectedMaps.getLast()),
                                actual.equals(actualMaps.getLast()));
                default -> assertEquals(expected.entrySet(), actual.entrySet());
            }
            actualMaps.add(actual);
            expectedMaps.add(expected);
        }
        assertEquals(expectedMaps.toString(), actualMaps.toString());
    }

    /// Returns the result of an operation, whose counterpart has updated the expected collection.
    @SuppressWarnings("UnusedVariable")
    private static <T> T after(@org.jspecify.annotations.Nullable Object update, T result) {
        return result;
    }

    @Test
    void listOperationsReturnTheExpectedElements() {
        var list = List.of(3, 1, 2);
        assertEquals(List.of(3, 1, 2, 1), append(list, 1));
        assertEquals(List.of(1, 3, 1, 2), prepend(1, list));
        assertEquals(List.of(3, 1, 2, 7, 8), concat(list, range(7, 8)));
        assertEquals(List.of(3, 9, 2), replace(list, 1, 9));
        assertEquals(List.of(3, 2), removeAt(list, 1));
        assertEquals(List.of(1, 2), tail(list));
        assertEquals(List.of(3, 2), filter(list, it -> it > 1));
        assertEquals(List.of(1, 1, 0), map(list, it -> it % 2));
        assertEquals(List.of(), range(1, 0));
        assertEquals(List.of(Integer.MAX_VALUE), range(Integer.MAX_VALUE, Integer.MAX_VALUE));
    }

    @Test
    void setArgumentsAreTraversedInValueOrder() {
        var descending = new TreeSet<Integer>(Comparator.reverseOrder());
        descending.addAll(List.of(1, 2, 3));
        assertEquals(List.of(1, 2, 3), only(descending, Integer.class));
        assertEquals("[[], [1], [2], [1, 2]]", subsets(List.of(2, 1, 2)).toString());
        var visitedElements = new ArrayList<Integer>();
        assertEquals(Set.of(true), map(descending, visitedElements::add));
        assertEquals(descending, filter(descending, visitedElements::add));
        assertEquals(3, mapOf(descending, visitedElements::add).size());
        assertEquals(List.of(1, 2, 3, 1, 2, 3, 1, 2, 3), visitedElements);
    }

    @Test
    void elementsOfDifferentTypesAreInferredAsTheirSupertype() {
        Set<Note> notes = plus(plus(plus(Set.of(), new Reply(1)), new Ask(2)), new Ask(1));
        assertEquals(List.of(new Ask(1), new Ask(2)), only(notes, Ask.class));
        List<Note> log = append(List.of(new Ask(2)), new Reply(1));
        assertEquals(List.of(new Reply(1)), only(log, Reply.class));
    }

    @Test
    void resultsAreImmutableAndIndependentOfMutableArguments() {
        var set = new HashSet<>(Set.of(1, 2));
        var list = new ArrayList<>(List.of(1, 2));
        var map = new HashMap<>(Map.of(1, 1, 2, 2));
        var collections =
                List.of(
                        plus(Collections.unmodifiableSet(set), 1),
                        minus(set, 3),
                        union(set, List.of()),
                        filter(set, _ -> true),
                        filter(list, _ -> true),
                        concat(list, List.of()),
                        put(map, 1, 1).values(),
                        remove(map, 3).keySet());
        set.clear();
        list.clear();
        map.clear();
        for (var collection : collections) {
            assertEquals(List.of(1, 2), List.copyOf(collection));
            assertThrows(UnsupportedOperationException.class, collection::clear);
            assertThrows(UnsupportedOperationException.class, () -> collection.add(3));
        }
    }

    @Test
    @SuppressWarnings("NullAway")
    void invalidArgumentsAreRejectedWithTheOperationsName() {
        assertFails(
                "index 2 passed to replace is outside a list of size 2",
                () -> replace(List.of(1, 2), 2, 0));
        assertFails("index -1 passed to removeAt", () -> removeAt(List.of(1), -1));
        assertFails("an empty list has no tail", () -> tail(List.of()));
        assertFails("element passed to plus is null", () -> plus(Set.of(), null));
        assertFails("value passed to put is null", () -> put(Map.of(), 1, null));
        assertFails("function passed to mapOf is null", () -> mapOf(Set.of(1), _ -> null));
        assertFails("at most 20 to subsets", () -> subsets(range(1, 21)));
        assertFails("too many elements", () -> range(Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    private static void assertFails(String messagePart, Executable operation) {
        var message = String.valueOf(assertThrows(RuntimeException.class, operation).getMessage());
        assertTrue(message.contains(messagePart), message);
    }
}
