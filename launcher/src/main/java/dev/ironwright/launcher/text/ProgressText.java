package dev.ironwright.launcher.text;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Progress;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.operations.check.SymmetryHint;
import dev.ironwright.operations.estimate.EstimateDocument;
import dev.ironwright.reports.TextFormat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Shows the state counts and speed of a running search on the terminal's progress line.
public final class ProgressText implements Progress.Listener {

    private static final Duration FORECAST_DELAY = Duration.ofSeconds(5);
    private static final double MIN_FORECAST_STATES = 2e7;

    private final ProgressLine progressLine;
    private final SymmetryHint symmetryHint;
    private boolean hasShownHint;

    /// The cumulative number of states at each depth.
    private final List<Long> cumulativeStatesByDepth = new ArrayList<>();

    public ProgressText(ProgressLine progressLine) {
        this(progressLine, SymmetryHint.none());
    }

    public ProgressText(ProgressLine progressLine, SymmetryHint symmetryHint) {
        this.progressLine = progressLine;
        this.symmetryHint = symmetryHint;
    }

    @Override
    public void on(Progress progress) {
        switch (progress) {
            case Progress.Began _ -> {}
            case Progress.Snapshot snapshot
                    when snapshot.phase() == Progress.Phase.SYMMETRY_CONFIRMATION ->
                    progressLine.print(() -> describe(snapshot));
            case Progress.Snapshot snapshot -> {
                recordStatesAtDepth(snapshot.census());
                symmetryHint.update(snapshot.census()).ifPresent(this::showSymmetryHintOnce);
                progressLine.print(() -> describe(snapshot) + forecastSuffix(snapshot.census()));
            }
            case Progress.Ended _ -> progressLine.erase();
        }
    }

    private void showSymmetryHintOnce(String saving) {
        if (!hasShownHint) {
            hasShownHint = true;
            progressLine.printPermanently(
                    "This model declares a symmetry: --symmetry on would explore " + saving + ".");
        }
    }

    /// Records the number of distinct states found so far whenever the search reaches a new
    /// depth. The count is exact, because progress is reported before any deeper state is
    /// found.
    private void recordStatesAtDepth(Census searchStatistics) {
        if (searchStatistics.depth() == cumulativeStatesByDepth.size() + 1) {
            cumulativeStatesByDepth.add(searchStatistics.distinct());
        } else if (searchStatistics.depth() <= cumulativeStatesByDepth.size()
                && searchStatistics.depth() == 1) {
            cumulativeStatesByDepth.clear();
        }
    }

    /// Returns the text to append to the progress line that estimates the total number of
    /// states. Returns an empty string early in the search, or if no useful estimate is
    /// available.
    private String forecastSuffix(Census searchStatistics) {
        if (searchStatistics.elapsed().compareTo(FORECAST_DELAY) < 0
                || searchStatistics.symbolic().isPresent()) {
            return "";
        }
        return Forecast.ofTotals(cumulativeStatesByDepth)
                .map(it -> it.atLeast(searchStatistics.distinct()))
                .filter(it -> it.states() > MIN_FORECAST_STATES && it.share() < 0.5)
                .map(it -> " · " + EstimateDocument.describeForecast(it))
                .orElse("");
    }

    private static String describe(Progress.Snapshot snapshot) {
        var searchStatistics = snapshot.census();
        if (searchStatistics.symbolic().isPresent()) {
            return "%s  %s distinct · %s nodes · %s host steps · %s · %s"
                    .formatted(
                            phaseLabel(snapshot.phase()),
                            formatCount(searchStatistics.states()),
                            formatCount(searchStatistics.symbolic().get().nodes()),
                            formatCount(searchStatistics.cells()),
                            TextFormat.formatDuration(searchStatistics.elapsed()),
                            TextFormat.formatMemory(snapshot.memory()));
        }
        return "%s  %s distinct · %s generated · %s queued · depth %s · %s/s · %s"
                .formatted(
                        phaseLabel(snapshot.phase()),
                        formatCount(searchStatistics.distinct()),
                        formatCount(searchStatistics.generated()),
                        formatCount(searchStatistics.queued()),
                        formatCount(searchStatistics.depth()),
                        formatCount(Math.round(searchStatistics.rate())),
                        TextFormat.formatMemory(snapshot.memory()));
    }

    private static String phaseLabel(Progress.Phase phase) {
        return switch (phase) {
            case INITIAL_STATES -> "initial states";
            case SEARCH -> "searching";
            case TRACE -> "finding the trace";
            case SYMMETRY_CONFIRMATION -> "confirming without symmetry";
        };
    }
}
