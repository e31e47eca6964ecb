package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.Set;

/// Breadth-first symbolic search with limited work, which finds shallow and shortest
/// counterexamples. It has its own diagrams, so it can run in the middle of a saturation.
public final class LevelSearch {
    private final SearchContext context;
    private final WorkerPool pool;
    private final Runnable poll;
    private @Nullable SymbolicEngine engine;
    private long maxWork;
    private int depth;

    /// @param poll runs regularly, and may abort the search with an exception
    public LevelSearch(SearchContext context, WorkerPool pool, Runnable poll) {
        this.context = context;
        this.pool = pool;
        this.poll = poll;
    }

    /// Searches from the initial states, reusing the results of earlier calls.
    ///
    /// @return the run, if it has a finding
    public Optional<SymbolicRun> find(long work) {
        if (engine == null) {
            engine =
                    new SymbolicEngine(
                            context, HostOrders.declared(context.tables()), pool, this::checkWork);
        }
        maxWork = engine.work() + work;
        var run = new SymbolicRun(engine, false, Set.copyOf(context.monitor().goalNames()));
        try {
            run.start(context.tables().initial());
            while (run.hasFrontier() && !run.findings().any()) {
                depth = Math.max(depth, run.size().depth());
                run.expand();
            }
        } catch (WorkExceededException _) {
            return Optional.empty();
        }
        return Optional.of(run).filter(it -> it.findings().any());
    }

    /// Returns the number of levels that are known to have no finding.
    public int depth() {
        return depth;
    }

    /// Returns the first error of a step. That of an impure step may not recur.
    public Optional<Mistake> error() {
        return engine == null ? Optional.empty() : engine.firstError();
    }

    private void checkWork() {
        poll.run();
        if (engine != null && engine.work() > maxWork) {
            throw new WorkExceededException();
        }
    }
}
