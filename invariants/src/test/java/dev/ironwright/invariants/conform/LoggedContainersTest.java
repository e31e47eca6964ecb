package dev.ironwright.invariants.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableTable;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonParser;

import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePBag;
import org.pcollections.OrderedPSet;
import org.pcollections.PBag;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.util.List;

class LoggedContainersTest {

    record Guava(
            ImmutableListMultimap<String, Integer> lists,
            ImmutableSetMultimap<String, Integer> sets,
            ImmutableTable<String, Integer, Long> table,
            ImmutableMultiset<Integer> bag,
            ImmutableSortedMultiset<Integer> sorted,
            ImmutableBiMap<String, Integer> pairs) {}

    record Persistent(
            PVector<Integer> list,
            OrderedPSet<Integer> ordered,
            TreePSet<Integer> sorted,
            PBag<Integer> bag,
            TreePMap<String, Integer> map) {}

    @Test
    void guavaContainersAreDecodedAsDeclared() {
        assertDecodes(
                new Guava(
                        ImmutableListMultimap.of("a", 1, "a", 1),
                        ImmutableSetMultimap.of("a", 2),
                        ImmutableTable.of("a", 1, 2L),
                        ImmutableMultiset.of(3, 3),
                        ImmutableSortedMultiset.of(5, 6),
                        ImmutableBiMap.of("a", 4)),
                """
                {"lists": [["a", [1, 1]]], "sets": [["a", [2]]], "table": [["a", [[1, 2]]]],
                 "bag": [3, 3], "sorted": [6, 5], "pairs": [["a", 4]]}
                """);
    }

    @Test
    void persistentContainersAreDecodedAsDeclared() {
        assertDecodes(
                new Persistent(
                        TreePVector.from(List.of(2, 1)),
                        OrderedPSet.from(List.of(4, 3)),
                        TreePSet.of(5, 6),
                        HashTreePBag.from(List.of(7, 7)),
                        TreePMap.singleton("a", 8)),
                """
                {"list": [2, 1], "ordered": [4, 3], "sorted": [6, 5], "bag": [7, 7],
                 "map": [["a", 8]]}
                """);
    }

    private static void assertDecodes(Record expected, String json) {
        assertEquals(
                expected,
                new LoggedValueDecoder()
                        .decode(JsonParser.parseString(json), TypeToken.of(expected.getClass())));
    }
}
