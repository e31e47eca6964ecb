package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.internal.estimate.EstimateDocument;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.launcher.console.ProgressLine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Shows the state counts and speed of a running search on the terminal's progress line.
public final class ProgressText implements Progress.Listener {

    private static final Duration FORECAST_DELAY = Duration.ofSeconds(5);
    private static final double MIN_FORECAST_STATES = 2e7;

    private final ProgressLine line;

    /// The cumulative number of states at each depth.
    private final List<Long> levels = new ArrayList<>();

    public ProgressText(ProgressLine line) {
        this.line = line;
    }

    @Override
    public void on(Progress progress) {
        switch (progress) {
            case Progress.Began _ -> {}
            case Progress.Snapshot snapshot -> {
                recordLevel(snapshot.census());
                line.print(() -> describe(snapshot) + forecastSuffix(snapshot.census()));
            }
            case Progress.Ended _ -> line.done();
        }
    }

    /// Records the number of distinct states found so far whenever the search reaches a new
    /// depth. The count is exact, because progress is reported before any deeper state is
    /// found.
    private void recordLevel(Census census) {
        if (census.depth() == levels.size() + 1) {
            levels.add(census.distinct());
        } else if (census.depth() <= levels.size() && census.depth() == 1) {
            levels.clear();
        }
    }

    /// Returns a forecast of the total number of states, once a search has run for a while.
    private String forecastSuffix(Census census) {
        if (census.elapsed().compareTo(FORECAST_DELAY) < 0 || census.symbolic().isPresent()) {
            return "";
        }
        return Forecast.ofTotals(levels)
                .map(it -> it.atLeast(census.distinct()))
                .filter(it -> it.states() > MIN_FORECAST_STATES && it.share() < 0.5)
                .map(it -> " · " + EstimateDocument.forecast(it))
                .orElse("");
    }

    private static String describe(Progress.Snapshot snapshot) {
        var census = snapshot.census();
        if (census.symbolic().isPresent()) {
            return "%s  %s distinct · %s nodes · %s host steps · %s · %s"
                    .formatted(
                            phase(snapshot.phase()),
                            count(census.states()),
                            count(census.symbolic().get().nodes()),
                            count(census.cells()),
                            Words.duration(census.elapsed()),
                            Words.memory(snapshot.memory()));
        }
        return "%s  %s distinct · %s generated · %s queued · depth %s · %s/s · %s"
                .formatted(
                        phase(snapshot.phase()),
                        count(census.distinct()),
                        count(census.generated()),
                        count(census.queued()),
                        count(census.depth()),
                        count(Math.round(census.rate())),
                        Words.memory(snapshot.memory()));
    }

    private static String phase(Progress.Phase phase) {
        return switch (phase) {
            case INITIAL_STATES -> "initial states";
            case SEARCH -> "searching";
            case TRACE -> "finding the trace";
        };
    }
}
