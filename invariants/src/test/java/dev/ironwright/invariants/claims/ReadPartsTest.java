package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.fixtures.Couriers;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// Tests that caching claims by the fields that they read preserves their results.
class ReadPartsTest {

    private static final int NEVER = Integer.MAX_VALUE;
    private static final int STATES = 500;

    @Test
    void fewerTuplesAreAskedAboutWhereClaimsReadParts() {
        var instance =
                Model.of(Couriers.class)
                        .within(Map.of(), Optional.of(Network.UNORDERED_DUPLICATING));
        var asked = assertAgreement(instance);
        for (var claim : List.of("NotAllInOnePlace", "OneActs", "SomebodyIsWhereTheShoutWas")) {
            int place = instance.model().claims().indexOf(instance.model().claim(claim).get());
            assertTrue(
                    5 * asked.byParts[place] < asked.byViews[place],
                    () -> claim + ": " + asked.byParts[place] + " of " + asked.byViews[place]);
        }
    }

    @ParameterizedTest
    @EnumSource
    void randomClaimsSayTheSame(Network network) {
        Sweeps.inParallel(
                LongStream.range(0, 25),
                network,
                (it, seed) -> assertAgreement(RandomProtocols.instance(seed, it)));
    }

    /// How many tuples each claim was asked about.
    @SuppressWarnings("ArrayRecordComponent")
    private record Asked(long[] byParts, long[] byViews) {}

    /// Goes through the states and asks both of each step that leads on from one where all is right.
    private static Asked assertAgreement(Instance instance) {
        var tables = new Tables(instance);
        var settings = CacheSettings.of(tables.optimizations());
        var byParts = new Claims(tables, settings.withTrackingThreshold(0));
        var byViews = new Claims(tables, settings.withTrackingThreshold(NEVER));
        var seen = new HashSet<ImmutableIntArray>();
        var waiting = new ArrayDeque<int[]>();
        for (var state : tables.initial()) {
            if (byViews.violation(Arrival.at(state)) == Monitor.NONE
                    && byParts.violation(Arrival.at(state)) == Monitor.NONE
                    && seen.add(ImmutableIntArray.copyOf(state))) {
                waiting.add(state);
            }
        }
        var rows = new Row[tables.rowsAtMost()];
        while (!waiting.isEmpty() && seen.size() < STATES) {
            var before = waiting.remove();
            int count = tables.rowsOf(before, rows);
            for (var row : Arrays.asList(rows).subList(0, count)) {
                for (int i = 0; i < row.size(); i++) {
                    var step = new Arrival(tables.width());
                    tables.apply(before, row, i, step);
                    int broken = byViews.stepViolation(step);
                    assertEquals(broken, byParts.stepViolation(step));
                    assertSameStep(broken, byParts, before, row.event(i).id(), step);
                    assertEquals(byViews.violation(step), byParts.nextViolation(step));
                    assertEquals(byViews.violation(step), byParts.violation(step));
                    assertEquals(byViews.metBy(step.state()), byParts.metBy(step.state()));
                    if (byViews.violation(step) == Monitor.NONE
                            && byViews.admits(step)
                            && seen.add(ImmutableIntArray.copyOf(step.state()))) {
                        waiting.add(step.state().clone());
                    }
                }
            }
        }
        return new Asked(byParts.tuples(), byViews.tuples());
    }

    /// Asks as a search does: not again what is known to be right in the same context.
    private static void assertSameStep(
            int broken, Claims claims, int[] before, int event, Arrival step) {
        int context = claims.stepContext(before);
        if (!claims.allowsStuttering(context, before)) {
            return;
        }
        if (context != Monitor.NONE && BitSet.valueOf(claims.rightEvents(context)).get(event + 1)) {
            assertEquals(Monitor.NONE, broken);
        }
        assertEquals(broken, claims.changeViolation(step));
        if (context != Monitor.NONE && broken == Monitor.NONE) {
            claims.right(context, event);
        }
    }
}
