package dev.ironwright.explorer.ids;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

class IdSequenceCacheTest {

    private static IdSequenceCache.IdSequenceKey key(List<Integer> ids) {
        var key = new IdSequenceCache.IdSequenceKey(1);
        ids.forEach(key::add);
        return key;
    }

    @Test
    void getAndPutMatchHashMapForKeysOfIncreasingLength() {
        var random = Seeds.random(1);
        var map = new IdSequenceCache(1 << 20);
        var expected = new HashMap<List<Integer>, Integer>();
        for (int i = 0; i < 20_000; i++) {
            var ids =
                    Stream.concat(
                                    random.ints(random.nextInt(1 + i / 2_000), 0, 3).boxed(),
                                    Stream.of(1))
                            .toList();
            assertEquals(expected.getOrDefault(ids, PairMap.ABSENT), map.get(key(ids)));
            assertEquals(expected.putIfAbsent(ids, i) == null, map.put(key(ids), i));
        }
    }

    @Test
    void trailingZerosInKeyAreIgnored() {
        var map = new IdSequenceCache(256);
        assertTrue(map.put(key(List.of(0, 4)), 7));
        assertEquals(7, map.get(key(List.of(0, 4, 0, 0))));
        assertEquals(PairMap.ABSENT, map.get(key(List.of(4))));
    }

    @Test
    void oldEntriesAreEvictedAtSizeLimit() {
        var map = new IdSequenceCache(256);
        for (int i = 0; i < 1_000; i++) {
            assertTrue(map.put(key(List.of(i, i)), i));
            assertEquals(i, map.get(key(List.of(i, i))));
        }
        assertEquals(PairMap.ABSENT, map.get(key(List.of(1, 1))));
    }
}
