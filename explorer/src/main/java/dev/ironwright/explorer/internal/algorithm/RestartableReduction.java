package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Wraps a state reduction, and aborts the search at a size threshold if restarting with
/// another reduction would pay off.
final class RestartableReduction implements StateReduction {

    private final StateReduction delegate;
    private final long stateCountThreshold;
    private final Predicate<List<Long>> isWorthRestarting;
    private final List<Long> cumulativeStateCounts = new ArrayList<>();
    private boolean restartDecided;
    private boolean restartRequested;

    /// @param isWorthRestarting decides whether to restart; called once, with the cumulative
    ///   state count of each level
    RestartableReduction(
            StateReduction delegate,
            long stateCountThreshold,
            Predicate<List<Long>> isWorthRestarting) {
        this.delegate = delegate;
        this.stateCountThreshold = stateCountThreshold;
        this.isWorthRestarting = isWorthRestarting;
    }

    @Override
    public boolean shouldRestart(long distinctStateCount) {
        cumulativeStateCounts.add(distinctStateCount);
        if (!restartDecided && distinctStateCount >= stateCountThreshold) {
            restartDecided = true;
            restartRequested = isWorthRestarting.test(List.copyOf(cumulativeStateCounts));
        }
        return restartRequested;
    }

    /// Returns true if the search was aborted for a restart.
    boolean isRestartRequested() {
        return restartRequested;
    }

    /// Returns the cumulative number of states at each level.
    List<Long> cumulativeStateCounts() {
        return List.copyOf(cumulativeStateCounts);
    }

    @Override
    public SearchWorker newWorker(
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            boolean checksDeadlock) {
        return delegate.newWorker(claimMonitor, visitedStates, findings, checksDeadlock);
    }

    @Override
    public long visitedSetKey(int[] state, Tables transitionTables) {
        return delegate.visitedSetKey(state, transitionTables);
    }

    @Override
    public boolean needsInternedValues() {
        return delegate.needsInternedValues();
    }

    @Override
    public long heapBytes() {
        return delegate.heapBytes();
    }

    @Override
    public int[] representativeState(int[] state) {
        return delegate.representativeState(state);
    }

    @Override
    public void validateInitialStates(List<int[]> initialStates) {
        delegate.validateInitialStates(initialStates);
    }

    @Override
    public void verifyAssumptions() {
        delegate.verifyAssumptions();
    }

    @Override
    public SymmetryUse symmetryUse() {
        return delegate.symmetryUse();
    }

    @Override
    public PathBuilder newPathBuilder(
            PredecessorLookup predecessorLookup, List<int[]> initialStates) {
        return delegate.newPathBuilder(predecessorLookup, initialStates);
    }

    @Override
    public int completeLevelCount(int finishedLevelCount) {
        return delegate.completeLevelCount(finishedLevelCount);
    }
}
