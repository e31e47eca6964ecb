package dev.ironwright.reports.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class FieldChangeTest {

    private static FieldChange claimed(Object before, Object after) {
        return new FieldChange("host0", "x", before, after, true);
    }

    private static FieldChange unclaimed(Object before, Object after) {
        return new FieldChange("host0", "x", before, after, false);
    }

    @Test
    void removedOrReplacedDataIsALoss() {
        assertTrue(unclaimed(List.of(1, 2), List.of(1)).isLoss(true));
        assertTrue(unclaimed(List.of(1, 2), List.of(1, 3)).isLoss(true));
        assertTrue(claimed(2, 1).isLoss(false));
        assertTrue(claimed(Optional.of("a"), Optional.empty()).isLoss(false));
        assertTrue(claimed(Map.of(0, List.of("a")), Map.of(0, List.of())).isLoss(false));
    }

    @Test
    void appendsQueuesArraysAndTimersLoseNothing() {
        assertFalse(claimed(List.of(1), List.of(1, 2)).isLoss(true));
        assertFalse(unclaimed(List.of(1, 2), List.of(2)).isLoss(true));
        assertFalse(claimed(List.of(1, 2), List.of(1, 3)).isLoss(false));
        assertFalse(unclaimed(2, 1).isLoss(false));
    }

    @Test
    void growingCollectionShowsOnlyItsNewElements() {
        assertEquals("x + b + c", claimed(List.of("a"), List.of("a", "b", "c")).describe());
    }
}
