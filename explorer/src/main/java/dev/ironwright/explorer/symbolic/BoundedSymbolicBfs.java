package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.WorkLimitExceededException;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.Set;

/// Breadth-first symbolic search with limited work, which finds shallow and shortest
/// counterexamples. It has its own diagrams, so it can run in the middle of a saturation.
public final class BoundedSymbolicBfs {
    private final SearchContext context;
    private final WorkerPool pool;
    private final Runnable pollForAbort;
    private @Nullable SymbolicEngine engine;
    private long maxWorkUnits;
    private int searchedDepth;

    /// @param pollForAbort runs regularly, and may abort the search with an exception
    public BoundedSymbolicBfs(SearchContext context, WorkerPool pool, Runnable pollForAbort) {
        this.context = context;
        this.pool = pool;
        this.pollForAbort = pollForAbort;
    }

    /// Searches from the initial states, reusing the results of earlier calls.
    ///
    /// @return the run, if it has a finding
    public Optional<SymbolicRun> findCounterexample(long workBudget) {
        if (engine == null) {
            engine =
                    new SymbolicEngine(
                            context,
                            HostOrderSelector.declaredOrder(context.transitionTables()),
                            pool,
                            this::enforceWorkLimit);
        }
        maxWorkUnits = engine.workUnits() + workBudget;
        var run = new SymbolicRun(engine, false, Set.copyOf(context.claimMonitor().goalNames()));
        try {
            run.start(context.transitionTables().initial());
            while (run.hasFrontier() && !run.findings().hasViolationOrFailure()) {
                searchedDepth = Math.max(searchedDepth, run.progress().searchDepth());
                run.runRound();
            }
        } catch (WorkLimitExceededException _) {
            return Optional.empty();
        }
        return Optional.of(run).filter(it -> it.findings().hasViolationOrFailure());
    }

    /// Returns the number of levels that are known to have no finding.
    public int searchedDepth() {
        return searchedDepth;
    }

    /// Returns the first error of a step. That of an impure step may not recur.
    public Optional<Mistake> firstError() {
        return engine == null ? Optional.empty() : engine.firstError();
    }

    private void enforceWorkLimit() {
        pollForAbort.run();
        if (engine != null && engine.workUnits() > maxWorkUnits) {
            throw new WorkLimitExceededException();
        }
    }
}
