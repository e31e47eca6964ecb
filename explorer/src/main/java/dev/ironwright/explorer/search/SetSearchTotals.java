package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.store.HeapFingerprintSet;

import java.math.BigInteger;
import java.util.List;
import java.util.function.IntFunction;

/// Builds the statistics of a search over sets of states, whose coverage counts each distinct
/// input of an action once.
public final class SetSearchTotals {

    private final SearchWorker counter;
    private final WorkerTotals workerTotals;

    public SetSearchTotals(SearchContext context) {
        var tables = context.transitionTables();
        var monitor = context.claimMonitor();
        counter =
                new SearchWorker(
                        tables, monitor, new HeapFingerprintSet(), context.newFindings(), false);
        workerTotals = new WorkerTotals(tables, monitor, List.of(counter));
    }

    /// Counts a row that a reached state uses.
    public void countRow(int rowId) {
        counter.coverageCounters().countRowVisit(rowId);
    }

    /// Returns the statistics.
    ///
    /// @param prunedStates returns the number of states that a constraint prunes, by claim index
    /// @param clockBlockedStates the number of states that only the clock bound blocks
    public SearchTotals with(IntFunction<BigInteger> prunedStates, long clockBlockedStates) {
        return new SearchTotals() {
            @Override
            public Coverage coverage() {
                return workerTotals.coverage();
            }

            @Override
            public long clockBlockedStateCount() {
                return clockBlockedStates;
            }

            @Override
            public Edge.LeftOut statesPrunedBy(int claimIndex) {
                var claims = workerTotals.transitionTables().instance().model().claims();
                var count = prunedStates.apply(claimIndex).min(BigInteger.valueOf(Long.MAX_VALUE));
                return new Edge.LeftOut(claims.get(claimIndex).name(), count.longValue(), false);
            }
        };
    }
}
