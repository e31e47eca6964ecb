package dev.ironwright.explorer.internal.algorithm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.search.DefaultMonitor;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.params.ParameterizedTest;

import java.util.List;

/// Tests that fingerprint collisions merge states in the default search, but not in an exact
/// search.
class SharedFingerprintsTest {

    private static final int BITS = 4;
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(2).withMaxDepth(5);
    private static final Plan EXACT =
            PLAN.withStorage(Storage.DEFAULT.withIdentity(Identity.EXACT));

    private record NoClaims() implements DefaultMonitor {}

    @ParameterizedTest
    @NetworksWithoutConnections
    void truncatedFingerprintsMergeStatesUnlessSearchIsExact(Network network) {
        var tables = new Tables(RandomProtocols.instance(103, network));
        long exact = distinct(tables, EXACT, StateReduction.of(context(tables, EXACT)));
        long truncated = distinct(tables, PLAN, new MaskedFingerprints(tables, (1 << BITS) - 1));
        assertTrue(exact > 1 << BITS, () -> "exact=" + exact);
        assertTrue(truncated <= 1 << BITS, () -> "few=" + truncated);
        assertEquals(exact, distinct(tables, PLAN, new MaskedFingerprints(tables, -1)));
    }

    private static SearchContext context(Tables tables, Plan plan) {
        return new SearchContext(
                tables, new NoClaims(), plan, new Control(), Progress.Listener.SILENT);
    }

    private static long distinct(Tables tables, Plan plan, StateReduction reduction) {
        try (var search = new BreadthFirstSearch(context(tables, plan), reduction)) {
            return search.run().searchStatistics().distinct();
        }
    }

    /// Identifies states by the low bits of their fingerprints, which masking preserves in sums.
    private record MaskedFingerprints(Tables tables, long mask) implements StateReduction {

        @Override
        public SearchWorker newWorker(
                Monitor monitor, VisitedSet visited, SearchFindings findings, boolean deadlock) {
            return new SearchWorker(tables, monitor, visited, findings, deadlock) {
                @Override
                protected long currentStateKey(int parent, long maskedFingerprint) {
                    return maskedFingerprint;
                }

                @Override
                protected long successorKeyOf(int parent, Moves rows, int move, long fingerprint) {
                    return super.successorKeyOf(parent, rows, move, fingerprint) & mask;
                }
            };
        }

        @Override
        public long visitedSetKey(int[] state, Tables read) {
            return read.fingerprint(state) & mask;
        }

        @Override
        public int[] representativeState(int[] state) {
            return state;
        }

        @Override
        public PathBuilder newPathBuilder(
                PredecessorLookup predecessorLookup, List<int[]> initial) {
            return new PathBuilder(tables, predecessorLookup, initial);
        }
    }
}
