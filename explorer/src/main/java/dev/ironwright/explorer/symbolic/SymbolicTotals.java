package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.search.WorkerTotals;

/// The coverage and pruning statistics of a symbolic search.
record SymbolicTotals(WorkerTotals workerTotals, SymbolicRun.Progress progress)
        implements SearchTotals {
    @Override
    public Coverage coverage() {
        return workerTotals.coverage();
    }

    @Override
    public long clockBlockedStateCount() {
        return progress.clockBlockedCount();
    }

    @Override
    public Edge.LeftOut statesPrunedBy(int claimIndex) {
        int constraintIndex = workerTotals.claimMonitor().constraints().indexOf(claimIndex);
        return new Edge.LeftOut(
                workerTotals.transitionTables().instance().model().claims().get(claimIndex).name(),
                constraintIndex < progress.prunedCounts().size()
                        ? progress.prunedCounts().get(constraintIndex)
                        : 0,
                false);
    }
}
