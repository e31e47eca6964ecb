package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.invariants.fixtures.Couriers;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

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

    private static final int UNREACHABLE_THRESHOLD = Integer.MAX_VALUE;
    private static final int MAX_STATES = 500;

    @Test
    void readTrackingReducesEvaluationsOfClaimsThatReadFewFields() {
        var instance =
                Model.of(Couriers.class)
                        .within(Map.of(), Optional.of(Network.UNORDERED_DUPLICATING));
        var counts = assertAgreement(instance);
        for (var claim : List.of("NotAllInOnePlace", "OneActs", "SomebodyIsWhereTheShoutWas")) {
            int claimIndex = instance.model().claims().indexOf(instance.model().claim(claim).get());
            assertTrue(
                    5 * counts.tracked[claimIndex] < counts.untracked[claimIndex],
                    () ->
                            claim
                                    + ": "
                                    + counts.tracked[claimIndex]
                                    + " of "
                                    + counts.untracked[claimIndex]);
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void randomClaimsGiveTheSameResultsWithAndWithoutReadTracking(Network network) {
        Sweeps.inParallel(
                LongStream.range(Seeds.of(0), Seeds.of(25)),
                network,
                (it, seed) -> assertAgreement(RandomProtocols.instance(seed, it)));
    }

    /// The number of tuples evaluated for each claim, with and without read tracking.
    @SuppressWarnings("ArrayRecordComponent")
    private record EvaluationCounts(long[] tracked, long[] untracked) {}

    /// Asserts that tracking which fields a claim reads does not change the claim's result.
    /// Compares every step from each reachable state that violates no claim.
    private static EvaluationCounts assertAgreement(Instance instance) {
        var tables = new Tables(instance);
        var settings = CacheSettings.of(tables.optimizations());
        var tracked = new ClaimMonitor(tables, settings.withTrackingThreshold(0));
        var untracked =
                new ClaimMonitor(tables, settings.withTrackingThreshold(UNREACHABLE_THRESHOLD));
        var seen = new HashSet<ImmutableIntArray>();
        var frontier = new ArrayDeque<int[]>();
        for (var state : tables.initial()) {
            if (untracked.violation(Arrival.at(state)) == Monitor.NONE
                    && tracked.violation(Arrival.at(state)) == Monitor.NONE
                    && seen.add(ImmutableIntArray.copyOf(state))) {
                frontier.add(state);
            }
        }
        var rows = new Row[tables.rowsAtMost()];
        while (!frontier.isEmpty() && seen.size() < MAX_STATES) {
            var before = frontier.remove();
            int count = tables.rowsOf(before, rows);
            for (var row : Arrays.asList(rows).subList(0, count)) {
                for (int i = 0; i < row.size(); i++) {
                    var step = new Arrival(tables.width());
                    tables.apply(before, row, i, step);
                    int violatedClaim = untracked.stepViolation(step);
                    assertEquals(violatedClaim, tracked.stepViolation(step));
                    assertSameStep(violatedClaim, tracked, before, row.event(i).id(), step);
                    assertEquals(untracked.violation(step), tracked.nextViolation(step));
                    assertEquals(untracked.violation(step), tracked.violation(step));
                    assertEquals(
                            untracked.goalsReachedIn(step.state()),
                            tracked.goalsReachedIn(step.state()));
                    if (untracked.violation(step) == Monitor.NONE
                            && untracked.admits(step)
                            && seen.add(ImmutableIntArray.copyOf(step.state()))) {
                        frontier.add(step.state().clone());
                    }
                }
            }
        }
        return new EvaluationCounts(tracked.tuples(), untracked.tuples());
    }

    /// Checks the step claims on one transition, reading and updating the cache of passing
    /// transitions as a real search does. Asserts that the index of the violated claim, or
    /// `Monitor.NONE`, equals `violatedClaim`.
    private static void assertSameStep(
            int violatedClaim, ClaimMonitor claims, int[] before, int event, Arrival step) {
        int context = claims.stepContext(before);
        if (!claims.allowsStuttering(context, before)) {
            return;
        }
        if (context != Monitor.NONE && BitSet.valueOf(claims.rightEvents(context)).get(event + 1)) {
            assertEquals(Monitor.NONE, violatedClaim);
        }
        assertEquals(violatedClaim, claims.changeViolation(step));
        if (context != Monitor.NONE && violatedClaim == Monitor.NONE) {
            claims.right(context, event);
        }
    }
}
