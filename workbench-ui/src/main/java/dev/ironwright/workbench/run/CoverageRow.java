package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.report.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The coverage statistics of one action or claim.
///
/// @param enabled how often the action was enabled, or the claim was evaluated
/// @param newStates how often the action led to a new state; empty for a claim
/// @param reasons why the action was disabled, most frequent reason first
/// @param neverUsed whether the action was never enabled, or the claim never evaluated
public record CoverageRow(
        String kind,
        String name,
        String enabled,
        String newStates,
        String reasons,
        boolean neverUsed) {

    /// The lines of a report: actions, then claims.
    static List<CoverageRow> of(Report report) {
        var rows = new ArrayList<CoverageRow>();
        report.coverage()
                .actions()
                .forEach(action -> rows.add(row(action, report.census().symbolic().isEmpty())));
        report.coverage()
                .claims()
                .forEach(claim ->
                        rows.add(
                                row(
                                        ClaimKind.of(report.instance().model(), claim.claim()),
                                        claim)));
        return rows;
    }

    private static CoverageRow row(ActionCoverage action, boolean isExplicitSearch) {
        return new CoverageRow(
                "action",
                action.action(),
                Words.count(action.enabled()),
                isExplicitSearch ? Words.count(action.fresh()) : "–",
                reasons(action.skipped()),
                action.enabled() == 0);
    }

    private static CoverageRow row(ClaimKind kind, ClaimCoverage claim) {
        var neverEvaluated = claim.tuples() == 0 && kind.mustBeAsked();
        return new CoverageRow(
                kind.word(),
                claim.claim(),
                Words.count(claim.tuples()),
                "",
                neverEvaluated ? "never evaluated: no matching arguments" : "",
                neverEvaluated);
    }

    private static String reasons(Map<String, Long> skipCountsByReason) {
        return skipCountsByReason.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(e -> e.getKey() + " " + Words.count(e.getValue()))
                .collect(Collectors.joining(" · "));
    }
}
