package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Progress;
import dev.ironwright.reports.TextFormat;

import java.util.List;
import java.util.Optional;

/// Formats the statistics of a search.
public final class StatisticTiles {

    /// A formatted statistic with its label and tooltip.
    public record Statistic(String name, String formattedValue, String tooltip) {}

    private StatisticTiles() {}

    /// Returns the statistics, with dashes until the first progress report.
    public static List<Statistic> of(RunState runState) {
        return switch (runState) {
            case RunState.Running(_, _, var latestProgress) ->
                    formatStatistics(
                            latestProgress.map(Progress.Snapshot::census),
                            latestProgress.map(Progress.Snapshot::memory));
            case RunState.Finished(_, var report, var latestProgress) ->
                    formatStatistics(
                            Optional.of(report.census()),
                            latestProgress.map(Progress.Snapshot::memory));
            case RunState.Restored(var summary) -> summary.statistics();
            case RunState.Idle _, RunState.Crashed _ ->
                    formatStatistics(Optional.empty(), Optional.empty());
        };
    }

    private static List<Statistic> formatStatistics(
            Optional<Census> searchStatistics, Optional<Long> heapBytes) {
        var explicitSearchStatistics =
                searchStatistics.filter(statistics -> statistics.symbolic().isEmpty());
        return List.of(
                new Statistic(
                        "Distinct states",
                        searchStatistics
                                .map(statistics -> TextFormat.formatCount(statistics.states()))
                                .orElse("–"),
                        "Distinct states found so far, including initial states."),
                new Statistic(
                        "Generated",
                        explicitSearchStatistics
                                .map(statistics -> TextFormat.formatCount(statistics.generated()))
                                .orElse("–"),
                        "Initial states and every enabled step, whether or not it led to a new"
                                + " state."),
                new Statistic(
                        "Queue",
                        explicitSearchStatistics
                                .map(statistics -> TextFormat.formatCount(statistics.queued()))
                                .orElse("–"),
                        "States that have been found but not yet expanded."),
                new Statistic(
                        "Depth",
                        searchStatistics
                                .filter(Census::hasDepth)
                                .map(statistics -> TextFormat.formatCount(statistics.depth()))
                                .orElse("–"),
                        "Search depth. Initial states have depth 1."),
                new Statistic(
                        "Rate",
                        explicitSearchStatistics
                                .map(statistics ->
                                        TextFormat.formatCompact(statistics.rate()) + "/s")
                                .orElse("–"),
                        "Generated states per second, over the whole run."),
                new Statistic(
                        "Memory",
                        heapBytes.map(TextFormat::formatMemory).orElse("–"),
                        "Heap in use while the search runs."),
                new Statistic(
                        "Time",
                        searchStatistics
                                .map(statistics -> TextFormat.formatDuration(statistics.elapsed()))
                                .orElse("–"),
                        "Time elapsed since the search started."));
    }
}
