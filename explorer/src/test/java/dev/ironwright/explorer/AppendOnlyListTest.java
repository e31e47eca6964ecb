package dev.ironwright.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

import java.util.List;

class AppendOnlyListTest {

    @Test
    void listsExtendedFromSamePrefixAreIndependent() {
        var one = AppendOnlyList.copyOf(List.of(1)).withAppended(2);
        var left = one.withAppended(3).withAppended(4);
        var right = one.withAppended(5);
        assertEquals(List.of(1, 2), one);
        assertEquals(List.of(1, 2, 3, 4), left);
        assertEquals(List.of(1, 2, 5), right);
        assertThrows(IndexOutOfBoundsException.class, () -> one.get(2));
        assertThrows(UnsupportedOperationException.class, () -> one.add(6));
    }

    @Test
    void longListCanBeBuiltByAppending() {
        var list = AppendOnlyList.<Integer>copyOf(List.of());
        for (int i = 0; i < 300_000; i++) {
            list = list.withAppended(i);
        }
        assertEquals(300_000, list.size());
        assertEquals(299_999, list.getLast());
    }
}
