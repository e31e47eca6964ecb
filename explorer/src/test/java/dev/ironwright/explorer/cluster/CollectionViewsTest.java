package dev.ironwright.explorer.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePVector;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Tests that views of immutable collections can be hashed and saved, whatever their size.
class CollectionViewsTest {

    private final ValueCoding coding =
            new ValueCoding(getClass().getClassLoader(), StateEquivalence.STRICT_EQUIVALENCE);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 20})
    void viewIsStoredLikeItsCopy(int size) {
        var keys = Values.range(1, size);
        Map<Integer, Integer> entries = Values.mapOf(keys, key -> -key);
        for (var map :
                List.of(
                        entries,
                        Map.copyOf(entries),
                        ImmutableMap.copyOf(entries),
                        ImmutableSortedMap.copyOf(entries),
                        HashTreePMap.from(entries))) {
            assertStoredLike(Set.copyOf(keys), map.keySet());
            assertDoesNotThrow(() -> StableHash.of(map.entrySet()));
        }
        for (var list :
                List.of(
                        List.copyOf(keys),
                        keys.stream().toList(),
                        ImmutableList.copyOf(keys),
                        TreePVector.from(keys))) {
            var half = list.subList(0, size / 2);
            for (var view :
                    List.of(
                            half,
                            half.reversed(),
                            list.reversed(),
                            list.reversed().subList(0, size / 2))) {
                assertStoredLike(List.copyOf(view), view);
            }
        }
    }

    private void assertStoredLike(Object copy, Object view) {
        var restored = coding.deserialize(coding.serialize(view), Object.class);
        assertEquals(copy, restored);
        assertEquals(StableHash.of(copy), StableHash.of(view));
        assertEquals(StableHash.of(copy), StableHash.of(restored));
    }

    @Test
    void viewOfAMutableCollectionIsRejected() {
        var list = new ArrayList<>(List.of(1, 2, 3));
        for (var view :
                List.of(
                        list.reversed(),
                        list.subList(0, 2),
                        list.reversed().subList(0, 2),
                        new HashMap<>(Map.of(1, 2)).keySet(),
                        new TreeMap<>(Map.of(1, 2)).keySet())) {
            assertThrows(MistakeException.class, () -> StableHash.of(view));
        }
    }
}
