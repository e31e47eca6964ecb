package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The coverage statistics of one action or claim.
///
/// @param enabledCountText how often the action was enabled, or the claim was evaluated
/// @param newStateCountText how often the action led to a new state; empty for a claim
/// @param skipReasons why the action was disabled, most frequent reason first
/// @param isNeverUsed whether the action was never enabled, or the claim never evaluated
public record CoverageRow(
        String kindLabel,
        String name,
        String enabledCountText,
        String newStateCountText,
        String skipReasons,
        boolean isNeverUsed) {

    /// The lines of a report: actions, then claims.
    static List<CoverageRow> rowsOf(Report report) {
        var rows = new ArrayList<CoverageRow>();
        report.coverage()
                .actions()
                .forEach(actionCoverage ->
                        rows.add(createRow(actionCoverage, report.census().symbolic().isEmpty())));
        report.coverage()
                .claims()
                .forEach(claimCoverage ->
                        rows.add(
                                createRow(
                                        ClaimKind.of(
                                                report.instance().model(), claimCoverage.claim()),
                                        claimCoverage)));
        return rows;
    }

    private static CoverageRow createRow(ActionCoverage actionCoverage, boolean isExplicitSearch) {
        return new CoverageRow(
                "action",
                actionCoverage.action(),
                TextFormat.formatCount(actionCoverage.enabled()),
                isExplicitSearch ? TextFormat.formatCount(actionCoverage.fresh()) : "–",
                formatSkipReasons(actionCoverage.skipped()),
                actionCoverage.enabled() == 0);
    }

    private static CoverageRow createRow(ClaimKind claimKind, ClaimCoverage claimCoverage) {
        var neverEvaluated = claimCoverage.tuples() == 0 && claimKind.isVacuousIfUnevaluated();
        return new CoverageRow(
                claimKind.displayName(),
                claimCoverage.claim(),
                TextFormat.formatCount(claimCoverage.tuples()),
                "",
                neverEvaluated ? "never evaluated: no matching arguments" : "",
                neverEvaluated);
    }

    private static String formatSkipReasons(Map<String, Long> skipCountsByReason) {
        return skipCountsByReason.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(reasonCount ->
                        "%s (%s)"
                                .formatted(
                                        reasonCount.getKey(),
                                        TextFormat.formatCount(reasonCount.getValue(), "time")))
                .collect(Collectors.joining(" · "));
    }
}
