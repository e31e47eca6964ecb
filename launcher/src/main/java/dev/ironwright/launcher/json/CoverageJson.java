package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.reduction.Totality;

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
        boolean explicit = report.census().symbolic().isEmpty();
        return new CoverageJson(
                Json.list(report.coverage().actions(), it -> actionCounts(it, explicit)),
                Json.list(
                        report.coverage().claims(),
                        it -> new ClaimCounts(it.claim(), it.tuples(), it.premises())),
                Json.list(Totality.of(report), CoverageJson::actionTotality));
    }

    private static ActionCounts actionCounts(Coverage.ActionCoverage action, boolean explicit) {
        return new ActionCounts(
                action.action(),
                action.enabled(),
                explicit ? action.fresh() : null,
                action.skipped());
    }

    private static ActionTotality actionTotality(Totality action) {
        return new ActionTotality(
                action.action(),
                action.total(),
                action.cells(),
                action.moves(),
                action.stays(),
                new TreeMap<>(action.skips()),
                action.reducibility().words(),
                action.reducibility().refusal().isEmpty());
    }
}
