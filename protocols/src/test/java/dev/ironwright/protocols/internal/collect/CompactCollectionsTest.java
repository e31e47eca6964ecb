package dev.ironwright.protocols.internal.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Collections2;

import dev.ironwright.testing.Seeds;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

class CompactCollectionsTest {

    /// Equal instances can be far apart in value order.
    record Tagged(int tag, int key) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Tagged tagged && tagged.key == key;
        }

        @Override
        public int hashCode() {
            return key;
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void mutableCopyOfACompactSetMatchesTreeSetUnderRandomOperations() throws Exception {
        var random = Seeds.random(1);
        var expected = new TreeSet<Integer>(Comparator.nullsFirst(Comparator.naturalOrder()));
        var actual = new StableHashSet<Integer>();
        int compactCount = 0;
        for (int i = 0; i < 4_000; i++) {
            Integer key = random.nextInt(60) == 0 ? null : random.nextInt(100);
            switch (random.nextInt(20)) {
                case 0, 1, 2 -> assertEquals(expected.remove(key), actual.remove(key));
                case 3 -> {
                    assertEquals(expected.remove(null), actual.remove(null));
                    actual = new StableHashSet<>(StableSet.copyOf(actual));
                }
                case 4 -> {
                    var removedKeys = Set.copyOf(random.ints(9, 0, 100).boxed().toList());
                    assertEquals(
                            expected.removeIf(it -> it != null && removedKeys.contains(it)),
                            actual.removeIf(it -> it != null && removedKeys.contains(it)));
                }
                case 5 -> {
                    var original = actual;
                    actual =
                            (StableHashSet<Integer>)
                                    (i % 8 == 0 ? roundTrip(actual) : actual.clone());
                    original.clear();
                    assertTrue(original.isEmpty());
                }
                default -> assertEquals(expected.add(key), actual.add(key));
            }
            assertEquals(new ArrayList<>(expected), new ArrayList<>(actual));
            assertEquals(expected.contains(key), actual.contains(key));
            assertTrue(actual.equals(expected) && actual.hashCode() == expected.hashCode());
            compactCount += actual.compactContents() == null ? 0 : 1;
        }
        assertTrue(compactCount > 400 && compactCount < 3_600, "both representations are tested");
    }

    @Test
    void unequalElementsThatTieIterateInOneOrder() {
        var numbers = List.of(new BigDecimal("1"), new BigDecimal("1.0"), new BigDecimal("1.00"));
        for (var permutation : Collections2.permutations(numbers)) {
            var set = CompactSet.<BigDecimal>copyOf(List.of());
            for (var number : permutation) {
                set = set.plus(number);
                assertEquals(set.size(), List.copyOf(set).size());
            }
            assertEquals(numbers, List.copyOf(set));
            assertEquals(numbers, List.copyOf(StableSet.copyOf(permutation)));
            assertEquals(numbers, List.copyOf(new StableHashSet<>(permutation)));
        }
    }

    @Test
    void membershipFollowsEqualsWhenItDisagreesWithTheOrder() {
        var set = CompactSet.copyOf(IntStream.range(0, 9).mapToObj(i -> new Tagged(i, i)).toList());
        for (int key = 0; key < 9; key++) {
            assertTrue(set.contains(new Tagged(99, key)));
            assertEquals(set.toString(), set.plus(new Tagged(99, key)).toString());
            assertEquals(8, set.minus(new Tagged(99, key)).size());
        }
    }

    @Test
    void largeSetIteratesInOrderWhetherOrNotTheFirstTraversalStopsEarly() {
        var expected = IntStream.range(0, 500).boxed().toList();
        var shuffled = new ArrayList<>(expected);
        Collections.shuffle(shuffled, Seeds.random(2));
        var set = StableSet.copyOf(shuffled);
        assertEquals(0, set.iterator().next());
        assertEquals(expected, List.copyOf(set));
        assertEquals(expected, StableSet.copyOf(shuffled).stream().toList());
        assertFalse(ValueOrder.hasOwnOrder(set));
    }

    @Test
    void hashCodeOfAMapFollowsItsMutableValues() {
        var value = new ArrayList<Integer>();
        var jdkMap = Map.of(1, value, 2, value);
        var map = StableMap.copyOf(jdkMap);
        assertEquals(jdkMap.hashCode(), map.hashCode());
        value.add(7);
        assertEquals(jdkMap.hashCode(), map.hashCode());
    }

    @Test
    void lookupOfNullBehavesAsInTheReplacedCollection() {
        assertThrows(NullPointerException.class, () -> StableSet.of(1, 2).contains(null));
        assertThrows(
                NullPointerException.class, () -> StableMap.ordered(Map.of(1, 1, 2, 2)).get(null));
        assertFalse(StableSet.ordered(new HashSet<>(Set.of(1, 2))).contains(null));
        assertNull(StableMap.ordered(new HashMap<>(Map.of(1, 1, 2, 2))).get(null));
    }

    @Test
    void decodedSetKeepsItsStoredOrderWhileALegacyJournalIsReplayed() {
        var set = StableSet.ordered(new LinkedHashSet<>(List.of(3, 1, 2)));
        assertEquals(
                "[3, 1, 2]", ScopedValue.where(ValueOrder.HASH_ORDER, true).call(set::toString));
        assertEquals("[1, 2, 3]", set.toString());
    }

    @Test
    void serializationPreservesClassAndContents() throws Exception {
        var set = StableSet.of(3, 1, 2);
        assertEquals(set, assertInstanceOf(CompactSet.class, roundTrip(set)));
        var map = StableMap.copyOf(Map.of(2, set, 1, set));
        assertEquals(map, assertInstanceOf(CompactMap.class, roundTrip(map)));
    }

    private static Object roundTrip(Object value) throws IOException, ClassNotFoundException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return in.readObject();
        }
    }
}
