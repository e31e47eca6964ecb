package dev.ironwright.invariants.advice;

import dev.ironwright.explorer.Progress;

import java.util.List;
import java.util.TreeMap;

/// A forwarding progress listener that records the cumulative state count at each level of a
/// breadth-first search.
final class LevelTotals implements Progress.Listener {

    private final Progress.Listener delegate;
    private final TreeMap<Integer, Long> totals = new TreeMap<>();

    LevelTotals(Progress.Listener delegate) {
        this.delegate = delegate;
    }

    @Override
    public synchronized void on(Progress progress) {
        switch (progress) {
            // A search may begin again.
            case Progress.Began(var phase) when phase == Progress.Phase.INITIAL_STATES ->
                    totals.clear();
            // The first report of a level comes before any state of it is expanded.
            case Progress.Snapshot(var phase, var census, var _)
                    when phase == Progress.Phase.SEARCH ->
                    totals.putIfAbsent(census.depth(), census.distinct());
            default -> {}
        }
        delegate.on(progress);
    }

    synchronized List<Long> all() {
        return List.copyOf(totals.values());
    }
}
