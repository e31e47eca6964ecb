package dev.ironwright.explorer.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.List;

class RowMapTest {
    private final RowMap map = new RowMap();

    /// Sparse keys do not fit into the matrix, so `get` may miss a row that has an id.
    @ParameterizedTest
    @ValueSource(ints = {32, 200, 1_000_000})
    void lookupsMatchHashMapAndNeverReturnEntryOfAnotherKey(int keyBound) {
        var random = Seeds.random(keyBound);
        var expected = new HashMap<List<Integer>, Row>();

        for (int id = 0; id < 10_000; id++) {
            int bound = 1 + (int) ((long) keyBound * id / 10_000);
            int a = random.nextInt(bound);
            int b = random.nextInt(bound);
            var known = expected.get(List.of(a, b));
            assertEquals(known == null ? PairMap.ABSENT : known.id, map.id(a, b));
            if (known == null) {
                assertNull(map.get(a, b));
                var row = emptyRow(id);
                expected.put(List.of(a, b), row);
                map.put(a, b, row);
            }
        }

        expected.forEach((key, row) -> {
            var found = map.get(key.getFirst(), key.getLast());
            if (found != null || keyBound <= 32) {
                assertSame(row, found);
            }
        });
    }

    @Test
    void evictedEntryKeepsItsIdAndCanBeStoredAgain() {
        map.put(1, 2, emptyRow(7));

        map.forget(1, 2);
        assertNull(map.get(1, 2));
        assertEquals(7, map.id(1, 2));

        var rebuilt = emptyRow(7);
        map.put(1, 2, rebuilt);
        assertSame(rebuilt, map.get(1, 2));
    }

    private static Row emptyRow(int id) {
        return new Row.Builder(0, -1, -1).build(id);
    }
}
