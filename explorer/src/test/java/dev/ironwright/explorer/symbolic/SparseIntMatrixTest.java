package dev.ironwright.explorer.symbolic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;

class SparseIntMatrixTest {

    @Test
    void getAndPutMatchHashMap() {
        var random = Seeds.random(1);
        var rows = new SparseIntMatrix();
        var expected = new HashMap<List<Integer>, Integer>();

        for (int value = 0; value < 20_000; value++) {
            int row = random.nextInt(50);
            int key = random.nextInt(200);
            assertEquals(
                    expected.getOrDefault(List.of(row, key), PairMap.ABSENT), rows.get(row, key));

            rows.put(row, key, value);
            expected.put(List.of(row, key), value);
        }
    }
}
