package dev.ironwright.explorer.direct;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Optional;

class SlotInterningPolicyTest {

    record Bounds() {}

    record Count(int n) {}

    static final class Counter implements Specification<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().shared(new Count(0));
        }

        record Add() implements SharedAction<Count> {
            @Override
            public Outcome<Count> step(Count count) {
                return to(new Count(count.n + 1));
            }
        }
    }

    @Test
    void slotWithoutNewValuesReturnsToTheTablesOnlyAfterEnoughStatesToPayForThem() {
        var instance = Model.of(Counter.class).within(Map.of(), Optional.empty());
        var tables = new Tables(instance, Optimizations.ON);
        var policy = new SlotInterningPolicy(tables, true, slot -> slot);
        int slot = tables.sharedSlot();
        for (int n = 0; n < 2_000; n++) {
            var _ = UninternedSlotValues.intern(tables, slot, new Count(n));
        }
        assertArrayEquals(new int[] {slot}, policy.applyPendingChange(2_000).orElseThrow());

        for (int n = 0; n < 12_800; n++) {
            policy.sampleValueHash(slot, n);
        }
        assertTrue(policy.applyPendingChange(140_000).isEmpty());
        assertTrue(policy.applyPendingChange(280_000).isEmpty(), "22 states for each value");
        assertArrayEquals(new int[] {}, policy.applyPendingChange(420_000).orElseThrow());
    }
}
