package dev.ironwright.reports.advice;

import dev.ironwright.explorer.Progress;

import java.util.List;
import java.util.TreeMap;

/// A forwarding progress listener that records the cumulative state count at each level of a
/// breadth-first search.
final class StateCountRecorder implements Progress.Listener {

    private final Progress.Listener delegate;
    private final TreeMap<Integer, Long> stateCountsByDepth = new TreeMap<>();

    StateCountRecorder(Progress.Listener delegate) {
        this.delegate = delegate;
    }

    @Override
    public synchronized void on(Progress progress) {
        switch (progress) {
            // A search may begin again.
            case Progress.Began(var phase) when phase == Progress.Phase.INITIAL_STATES ->
                    stateCountsByDepth.clear();
            // The first report of a level comes before any state of it is expanded.
            case Progress.Snapshot(var phase, var searchCounts, var _)
                    when phase == Progress.Phase.SEARCH ->
                    stateCountsByDepth.putIfAbsent(searchCounts.depth(), searchCounts.distinct());
            default -> {}
        }
        delegate.on(progress);
    }

    synchronized List<Long> stateCountsByDepth() {
        return List.copyOf(stateCountsByDepth.values());
    }
}
