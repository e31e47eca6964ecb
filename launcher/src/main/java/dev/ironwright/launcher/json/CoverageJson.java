package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.reduction.TotalityReport;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The `coverage` entry of a check's output: the counts for each action and claim.
record CoverageJson(
        List<ActionCounts> actions, List<ClaimCounts> claims, List<ActionTotality> totality) {

    record ActionCounts(
            String action, long enabled, @Nullable Long newStates, Map<String, Long> skipped) {}

    record ClaimCounts(String claim, long tuples, Map<String, Long> premises) {}

    record ActionTotality(
            String action,
            boolean total,
            long cells,
            long moves,
            long stutters,
            Map<String, Long> skips,
            String order,
            boolean reducible) {}

    static CoverageJson of(Report report) {
        boolean isExplicitSearch = report.census().symbolic().isEmpty();
        return new CoverageJson(
                Json.mapToList(
                        report.coverage().actions(), it -> actionCounts(it, isExplicitSearch)),
                Json.mapToList(
                        report.coverage().claims(),
                        it -> new ClaimCounts(it.claim(), it.tuples(), it.premises())),
                Json.mapToList(TotalityReport.ofEachAction(report), CoverageJson::actionTotality));
    }

    private static ActionCounts actionCounts(
            Coverage.ActionCoverage actionCoverage, boolean isExplicitSearch) {
        return new ActionCounts(
                actionCoverage.action(),
                actionCoverage.enabled(),
                isExplicitSearch ? actionCoverage.fresh() : null,
                actionCoverage.skipped());
    }

    private static ActionTotality actionTotality(TotalityReport totality) {
        return new ActionTotality(
                totality.actionName(),
                totality.isTotal(),
                totality.evaluationCount(),
                totality.transitionCount(),
                totality.stutterCount(),
                new TreeMap<>(totality.disabledCountsByReason()),
                totality.reducibility().description(),
                totality.reducibility().irreducibleReason().isEmpty());
    }
}
