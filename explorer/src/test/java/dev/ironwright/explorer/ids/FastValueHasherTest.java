package dev.ironwright.explorer.ids;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.testing.Seeds;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class FastValueHasherTest {

    private final FastValueHasher hash = new FastValueHasher(StateEquivalence.STRICT_EQUIVALENCE);

    enum Phase {
        IDLE,
        BUSY {}
    }

    record Leaf(int number, long wide, boolean flag, char letter) {}

    record Node(Object left, @Nullable Object right) {}

    record Hidden(int shown, int ignored) {
        @Override
        public final boolean equals(Object other) {
            return other instanceof Hidden hidden && hidden.shown == shown;
        }

        @Override
        public int hashCode() {
            return shown;
        }
    }

    record Clamped(int value) {
        @Override
        public int value() {
            return Math.max(0, value);
        }
    }

    private static Object value(Random random, int depth) {
        Supplier<Object> part = () -> value(random, depth - 1);
        var parts = Stream.generate(part).limit(random.nextInt(5));
        return switch (random.nextInt(depth == 0 ? 6 : 12)) {
            case 0 -> random.nextInt(-2, 300);
            case 1 -> "text" + random.nextInt(200);
            case 2 -> random.nextBoolean() ? Phase.IDLE : Phase.BUSY;
            case 3 -> new Leaf(random.nextInt(), random.nextLong(), random.nextBoolean(), 'x');
            case 4 -> BigInteger.valueOf(random.nextLong());
            case 5 -> new HostId("host", random.nextInt(3));
            case 6 -> parts.toList();
            case 7 -> ImmutableList.copyOf(parts.iterator());
            case 8 -> StableSet.copyOf(parts.toList());
            case 9 ->
                    StableMap.copyOf(
                            parts.collect(
                                    Collectors.toMap(it -> it, _ -> part.get(), (a, _) -> a)));
            case 10 -> parts.findFirst();
            default -> new Node(part.get(), random.nextBoolean() ? null : part.get());
        };
    }

    @Test
    void hashOfRandomValuesEqualsStableHash() {
        var random = Seeds.random(1);
        var components = new FastValueHasher.RecordComponentCache();
        for (int i = 0; i < 3_000; i++) {
            var before = new Node(value(random, 3), value(random, 3));
            var after = new Node(before.left, value(random, 3));
            assertEquals(StableHash.of(before), hash.of(before), before::toString);
            var reflective = new RecordHasher(Node.class);
            assertEquals(
                    StableHash.of(before),
                    reflective.hashComponents(before, hash, null, reflective.classHash));
            assertEquals(
                    StableHash.of(before),
                    hash.hashAndCacheComponents(before, components),
                    before::toString);
            assertEquals(
                    StableHash.of(after),
                    hash.hashReusingComponents(after, components),
                    after::toString);
            assertEquals(
                    StableHash.of(after.left),
                    hash.hashReusingComponents(after.left, components),
                    after::toString);
        }
    }

    @Test
    void incrementalHashOfUpdatedSetsAndMapsEqualsStableHash() {
        var random = Seeds.random(2);
        var sets = new ArrayList<Set<Object>>(List.of(Set.of()));
        var maps = new ArrayList<Map<Object, Object>>(List.of(Map.of()));
        for (int i = 0; i < 2_000; i++) {
            int parent = Math.max(0, i - random.nextInt(4));
            Object key = random.nextInt(12);
            boolean removes = random.nextInt(4) == 0;
            var set = sets.get(parent);
            var map = maps.get(parent);
            sets.add(removes ? Values.minus(set, key) : Values.plus(set, key));
            maps.add(removes ? Values.remove(map, key) : Values.put(map, key, value(random, 1)));
            if (random.nextBoolean()) {
                var node = new Node(sets.getLast(), maps.getLast());
                assertEquals(StableHash.of(node), hash.of(node), node::toString);
            }
        }
    }

    @Test
    void setWithACachedHashIsRejectedAfterAnAmbiguousElementIsAdded() {
        Set<Object> set = Values.plus(Set.of(1), 2);
        assertTrue(hash.isHashable(set));
        assertFalse(hash.isHashable(Values.plus(set, new Hidden(1, 2))));
        assertTrue(hash.isHashable(set));
    }

    @Test
    void hasherThatIgnoresCachedHashesDetectsAModifiedElement() {
        var list = new ArrayList<>(List.of(1));
        var map = Values.put(Map.of(0, List.<Integer>of()), 1, Collections.unmodifiableList(list));
        long originalHash = hash.of(map);
        list.add(2);
        var hasher = FastValueHasher.ignoringCachedHashes(StateEquivalence.STRICT_EQUIVALENCE);
        assertNotEquals(originalHash, hasher.of(map));
    }

    static Stream<Object> ambiguous() {
        return Stream.of(
                new Hidden(1, 2),
                new Clamped(-1),
                Optional.of(""),
                Set.of(""),
                ImmutableSet.of(2, 1),
                ImmutableMultiset.of(1),
                ImmutableSortedSet.reverseOrder().add(1).build(),
                new ArrayList<>(List.of(1)),
                new BitSet());
    }

    @ParameterizedTest
    @MethodSource("ambiguous")
    void isHashableReturnsFalseWhenHashCannotIdentifyTheValue(Object value) {
        assertFalse(hash.isHashable(value));
        assertFalse(hash.isHashable(new Node(List.of(value), null)));
    }

    @Test
    void naturallySortedSetHashesLikeUnorderedSet() {
        assertEquals(hash.of(Set.of(1, 2)), hash.of(ImmutableSortedSet.of(2, 1)));
    }

    @Test
    void recordGetsAGeneratedHasher() {
        assertEquals(RecordHasher.class, RecordHasher.of(Leaf.class).getClass().getSuperclass());
    }
}
