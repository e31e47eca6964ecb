package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Wraps a state reduction, and aborts the search at a size threshold if restarting with
/// another reduction would pay off.
final class RestartableReduction implements StateReduction {

    private final StateReduction delegate;
    private final long threshold;
    private final Predicate<List<Long>> worthRestarting;
    private final List<Long> counts = new ArrayList<>();
    private boolean restartDecided;
    private boolean restartRequested;

    /// @param worthRestarting decides whether to restart; called once, with the cumulative
    ///   state count of each level
    RestartableReduction(
            StateReduction delegate, long threshold, Predicate<List<Long>> worthRestarting) {
        this.delegate = delegate;
        this.threshold = threshold;
        this.worthRestarting = worthRestarting;
    }

    @Override
    public boolean shouldRestart(long distinct) {
        counts.add(distinct);
        if (!restartDecided && distinct >= threshold) {
            restartDecided = true;
            restartRequested = worthRestarting.test(List.copyOf(counts));
        }
        return restartRequested;
    }

    /// Returns true if the search was aborted for a restart.
    boolean restartRequested() {
        return restartRequested;
    }

    /// Returns the cumulative number of states at each level.
    List<Long> counts() {
        return List.copyOf(counts);
    }

    @Override
    public Worker worker(Monitor monitor, VisitedSet visited, Findings findings, boolean deadlock) {
        return delegate.worker(monitor, visited, findings, deadlock);
    }

    @Override
    public long key(int[] state, Tables tables) {
        return delegate.key(state, tables);
    }

    @Override
    public boolean needsIds() {
        return delegate.needsIds();
    }

    @Override
    public long bytes() {
        return delegate.bytes();
    }

    @Override
    public int[] representative(int[] state) {
        return delegate.representative(state);
    }

    @Override
    public void begin(List<int[]> initial) {
        delegate.begin(initial);
    }

    @Override
    public void verify() {
        delegate.verify();
    }

    @Override
    public SymmetryUse use() {
        return delegate.use();
    }

    @Override
    public Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial) {
        return delegate.paths(predecessorLookup, initial);
    }

    @Override
    public int completeLevels(int levels) {
        return delegate.completeLevels(levels);
    }
}
