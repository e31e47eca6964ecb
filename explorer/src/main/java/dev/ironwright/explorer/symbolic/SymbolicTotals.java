package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.search.WorkerTotals;

/// The coverage and pruning statistics of a symbolic search.
record SymbolicTotals(WorkerTotals counters, SymbolicRun.Size size) implements SearchTotals {
    @Override
    public Coverage coverage() {
        return counters.coverage();
    }

    @Override
    public long stopped() {
        return size.clockBlocked();
    }

    @Override
    public Edge.LeftOut leftOut(int constraint) {
        int index = counters.monitor().constraints().indexOf(constraint);
        return new Edge.LeftOut(
                counters.tables().instance().model().claims().get(constraint).name(),
                index < size.pruned().size() ? size.pruned().get(index) : 0,
                false);
    }
}
