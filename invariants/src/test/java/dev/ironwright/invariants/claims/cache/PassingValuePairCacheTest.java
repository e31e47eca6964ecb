package dev.ironwright.invariants.claims.cache;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Test;

import java.util.List;

class PassingValuePairCacheTest {

    private final Tables tables = new Tables(RandomProtocols.instance(1, Network.UNORDERED));
    private final PassingValuePairCache pairs =
            PassingValuePairCache.createIfApplicable(
                            List.of(
                                    new ObservedPart.HostState(tables, 0),
                                    new ObservedPart.HostState(tables, 1)))
                    .orElseThrow();

    private void add(int one, int other) {
        int[] state = {one, other};
        pairs.recordPass(state, state);
    }

    private boolean has(int one, int other) {
        int[] state = {one, other};
        return pairs.isKnownToPass(state, state);
    }

    @Test
    void cacheContainsExactlyThePairsThatWereAdded() {
        add(3, 70);
        add(3, 6);
        add(900, 0);
        assertTrue(has(3, 70));
        assertTrue(has(3, 6));
        assertTrue(has(900, 0));
        assertFalse(has(3, 134));
        assertFalse(has(70, 3));
        assertFalse(has(6, 6));
    }

    @Test
    void pairWithVeryLargeIdIsNotStored() {
        add(1 << 24, 1);
        add(1, 1 << 24);
        assertFalse(has(1 << 24, 1));
        assertFalse(has(1, 1 << 24));
    }

    @Test
    void pairsBeyondTheCapacityAreNotStored() {
        for (int id = 0; id < 1 << 16; id++) {
            add(id, id);
        }
        assertTrue(has(9, 9));
        assertFalse(has((1 << 16) - 1, (1 << 16) - 1));
    }

    @Test
    void noPairCacheIsCreatedWhenClaimReadsOnlyOneHost() {
        assertTrue(
                PassingValuePairCache.createIfApplicable(
                                List.of(new ObservedPart.HostState(tables, 0)))
                        .isEmpty());
    }
}
