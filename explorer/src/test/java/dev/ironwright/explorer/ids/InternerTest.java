package dev.ironwright.explorer.ids;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Equivalence;

import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

class InternerTest {

    private final Interner interner = new Interner("host0");

    /// A class with value equality whose hash codes often collide.
    private static final class WeakHash {
        private int value;

        WeakHash(int value) {
            this.value = value;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof WeakHash weak && weak.value == value;
        }

        @Override
        public int hashCode() {
            return value / 100;
        }
    }

    @Test
    void equalValuesShareAnId() {
        assertEquals(0, interner.id(List.of(1)));
        assertEquals(1, interner.id(List.of(2)));
        assertEquals(0, interner.id(new ArrayList<>(List.of(1))));
        assertEquals(List.of(2), interner.value(1));
        assertEquals(2, interner.size());
    }

    @Test
    void distinctValuesGetDistinctHashes() {
        var words = new HashSet<Long>();
        for (int i = 0; i < 10_000; i++) {
            assertEquals(i, interner.id((long) (i % 2 == 0 ? i : ~(i - 1))));
            assertTrue(words.add(interner.word(i)));
        }
        for (int i = 0; i < 10_000; i++) {
            assertTrue(words.contains(interner.word(i)));
        }
    }

    @Test
    void collidingHashCodesDoNotMergeValues() {
        var words = new HashSet<Long>();
        for (int i = 0; i < 1000; i++) {
            int id = interner.id(new WeakHash(i));
            assertTrue(words.add(interner.word(id)));
            assertTrue(interner.unchanged(id));
        }
    }

    private record Votes(Map<Integer, Integer> byHost, Optional<Set<Integer>> quorum) {}

    /// Equality ignores the note.
    private record Noted(Map<Integer, Integer> votes, String note) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Noted noted && noted.votes.equals(votes);
        }

        @Override
        public int hashCode() {
            return votes.hashCode();
        }
    }

    /// All these maps have the hash code 0.
    private static Map<Integer, Integer> collidingMap(int index) {
        return Map.of(index, index, index + 1, index + 1);
    }

    @Test
    void lookupAmongEqualHashCodesComparesFewValues() {
        var comparisons = new AtomicInteger();
        var counting =
                new Equivalence<>() {
                    @Override
                    protected boolean doEquivalent(Object left, Object right) {
                        comparisons.incrementAndGet();
                        return left.equals(right);
                    }

                    @Override
                    protected int doHash(Object value) {
                        return value.hashCode();
                    }
                };
        var counted = new Interner("host0", counting);
        int size = 2000;
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < size; i++) {
                var quorum = Optional.of(Set.of(-i - 1, i + 1));
                assertEquals(i, counted.id(List.of(new Votes(collidingMap(i), quorum))));
            }
        }
        assertTrue(comparisons.get() < 100 * size, comparisons::toString);
    }

    @Test
    void equalValuesShareAnIdAmongEqualHashCodes() {
        var noted = new Interner("host1");
        var random = Seeds.random(1);
        var expectedIds = new HashMap<Integer, Integer>();
        for (int i = 0; i < 2000; i++) {
            int index = random.nextInt(200);
            var map = collidingMap(index);
            // Only a new value must be immutable.
            var equalMap = expectedIds.containsKey(index) ? new TreeMap<>(map).reversed() : map;
            int expectedId = expectedIds.computeIfAbsent(index, _ -> expectedIds.size());
            assertEquals(expectedId, interner.id(equalMap));
            assertEquals(expectedId, noted.id(new Noted(map, "note " + i)));
        }
    }

    @Test
    void mutationAfterInterningIsDetected() {
        var one = new WeakHash(1);
        var other = new WeakHash(2);
        interner.id(one);
        interner.id(other);
        other.value = 1000;
        assertTrue(interner.unchanged(0));
        assertFalse(interner.unchanged(1));
    }

    @Test
    void sameValueHashesDifferentlyAtEachStateVectorPosition() {
        var other = new Interner("host1");
        assertNotEquals(interner.word(interner.id("x")), other.word(other.id("x")));
    }

    @Test
    void mutableValueIsRejectedAndGetsNoId() {
        assertThrows(MistakeException.class, () -> interner.id(new int[0]));
        assertEquals(0, interner.size());
        assertEquals(0, interner.id("x"));
    }
}
