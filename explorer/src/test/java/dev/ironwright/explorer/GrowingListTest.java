package dev.ironwright.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

import java.util.List;

class GrowingListTest {

    @Test
    void listsExtendedFromSamePrefixAreIndependent() {
        var one = GrowingList.copyOf(List.of(1)).with(2);
        var left = one.with(3).with(4);
        var right = one.with(5);
        assertEquals(List.of(1, 2), one);
        assertEquals(List.of(1, 2, 3, 4), left);
        assertEquals(List.of(1, 2, 5), right);
        assertThrows(IndexOutOfBoundsException.class, () -> one.get(2));
        assertThrows(UnsupportedOperationException.class, () -> one.add(6));
    }

    @Test
    void longListCanBeBuiltByAppending() {
        var list = GrowingList.<Integer>copyOf(List.of());
        for (int i = 0; i < 300_000; i++) {
            list = list.with(i);
        }
        assertEquals(300_000, list.size());
        assertEquals(299_999, list.getLast());
    }
}
