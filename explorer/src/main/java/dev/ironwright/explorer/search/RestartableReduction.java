package dev.ironwright.explorer.search;

import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Wraps a state reduction, and aborts the search at a size threshold if restarting with
/// another reduction would pay off.
final class RestartableReduction implements StateReduction {

    private final StateReduction now;
    private final long many;
    private final Predicate<List<Long>> better;
    private final List<Long> counts = new ArrayList<>();
    private boolean asked;
    private boolean turned;

    /// @param better decides whether to restart; called once, with the cumulative state count
    ///   of each level
    RestartableReduction(StateReduction now, long many, Predicate<List<Long>> better) {
        this.now = now;
        this.many = many;
        this.better = better;
    }

    @Override
    public boolean turnsBack(long distinct) {
        counts.add(distinct);
        if (!asked && distinct >= many) {
            asked = true;
            turned = better.test(List.copyOf(counts));
        }
        return turned;
    }

    /// Returns true if the search was aborted for a restart.
    boolean turned() {
        return turned;
    }

    /// Returns the cumulative number of states at each level.
    List<Long> counts() {
        return List.copyOf(counts);
    }

    @Override
    public Worker worker(Monitor monitor, VisitedSet visited, Findings findings, boolean deadlock) {
        return now.worker(monitor, visited, findings, deadlock);
    }

    @Override
    public long word(int[] state, Tables tables) {
        return now.word(state, tables);
    }

    @Override
    public long bytes() {
        return now.bytes();
    }

    @Override
    public int[] representative(int[] state) {
        return now.representative(state);
    }

    @Override
    public void begin(List<int[]> initial) {
        now.begin(initial);
    }

    @Override
    public void verify() {
        now.verify();
    }

    @Override
    public SymmetryUse use() {
        return now.use();
    }

    @Override
    public Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial) {
        return now.paths(predecessorLookup, initial);
    }

    @Override
    public int wholeLevels(int levels) {
        return now.wholeLevels(levels);
    }
}
