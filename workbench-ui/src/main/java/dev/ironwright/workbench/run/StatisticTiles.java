package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.report.Words;

import java.util.List;
import java.util.Optional;

/// Formats the statistics of a search.
public final class StatisticTiles {

    /// A formatted statistic with its label and tooltip.
    public record Statistic(String name, String value, String tooltip) {}

    private StatisticTiles() {}

    /// Returns the statistics, with dashes until the first progress report.
    public static List<Statistic> of(RunState state) {
        return switch (state) {
            case RunState.Running(_, _, var latest) ->
                    statistics(
                            latest.map(Progress.Snapshot::census),
                            latest.map(Progress.Snapshot::memory));
            case RunState.Finished(_, var report, var latest) ->
                    statistics(Optional.of(report.census()), latest.map(Progress.Snapshot::memory));
            case RunState.Idle _, RunState.Crashed _ ->
                    statistics(Optional.empty(), Optional.empty());
        };
    }

    private static List<Statistic> statistics(Optional<Census> census, Optional<Long> memory) {
        var explicitSearchStatistics = census.filter(c -> c.symbolic().isEmpty());
        return List.of(
                new Statistic(
                        "Distinct states",
                        census.map(c -> Words.count(c.states())).orElse("–"),
                        "Distinct states found so far, including initial states."),
                new Statistic(
                        "Generated",
                        explicitSearchStatistics.map(c -> Words.count(c.generated())).orElse("–"),
                        "Initial states and every enabled step, whether or not it led to a new"
                                + " state."),
                new Statistic(
                        "Queue",
                        explicitSearchStatistics.map(c -> Words.count(c.queued())).orElse("–"),
                        "States that have been found but not yet expanded."),
                new Statistic(
                        "Depth",
                        census.filter(Census::hasDepth)
                                .map(c -> Words.count(c.depth()))
                                .orElse("–"),
                        "Search depth. Initial states have depth 1."),
                new Statistic(
                        "Rate",
                        explicitSearchStatistics.map(c -> Words.brief(c.rate()) + "/s").orElse("–"),
                        "Generated states per second, over the whole run."),
                new Statistic(
                        "Memory",
                        memory.map(Words::memory).orElse("–"),
                        "Heap in use while the search runs."),
                new Statistic(
                        "Time",
                        census.map(c -> Words.duration(c.elapsed())).orElse("–"),
                        "Time elapsed since the search started."));
    }
}
