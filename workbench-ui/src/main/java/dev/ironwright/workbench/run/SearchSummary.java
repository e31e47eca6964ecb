package dev.ironwright.workbench.run;

import java.util.List;

/// The contents of the banner and the Search page for a finished search, in a storable form.
///
/// @param commandLine identifies the bounds, claims and options
public record SearchSummary(
        String commandLine,
        Banner banner,
        List<StatisticTiles.Statistic> statistics,
        List<CoverageRow> coverage,
        List<SearchHistory.Sample> samples) {

    public static SearchSummary of(RunState.Finished search, Banner banner, SearchHistory history) {
        return new SearchSummary(
                search.configuredModel().commandLine(),
                banner,
                StatisticTiles.of(search),
                CoverageRow.rowsOf(search.report()),
                history.samples());
    }

    public SearchSummary withBanner(Banner newBanner) {
        return new SearchSummary(commandLine, newBanner, statistics, coverage, samples);
    }
}
