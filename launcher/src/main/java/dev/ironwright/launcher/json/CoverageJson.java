package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.reduction.TotalityReport;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// How often the search exercised each action and claim. The numbers of evaluations can vary
/// between runs.
///
/// @param actions Each element counts the transitions of one action.
/// @param claims Each element counts the evaluations of one claim.
/// @param totality Each element shows whether one action has an outcome for every input.
record CoverageJson(
        List<ActionCounts> actions, List<ClaimCounts> claims, List<ActionTotality> totality) {

    /// The transitions of one action.
    ///
    /// @param action This is the name of the action.
    /// @param enabled The action generated this number of transitions.
    /// @param newStates This number of them reached a new state. It is null in a search over
    ///     sets of states.
    /// @param skipped The keys are the reasons why the action was disabled, and the values
    ///     count them.
    record ActionCounts(
            String action, long enabled, @Nullable Long newStates, Map<String, Long> skipped) {}

    /// The evaluations of one claim.
    ///
    /// @param claim This is the name of the claim.
    /// @param tuples The claim was evaluated for this number of tuples. If it is 0, the claim
    ///     is vacuous.
    /// @param premises For each implication, this counts how often its premise was true.
    record ClaimCounts(String claim, long tuples, Map<String, Long> premises) {}

    /// The outcomes of one action for the inputs that the search reached.
    ///
    /// @param action This is the name of the action.
    /// @param total This is true if the action never threw an exception or hung.
    /// @param cells The action was evaluated for this number of inputs.
    /// @param moves This number of inputs produced a transition.
    /// @param stutters This number of inputs changed nothing.
    /// @param skips The keys are the reasons why the action was disabled, and the values count
    ///     the inputs.
    /// @param order This text describes the order in which the action receives and sends.
    /// @param reducible This is true if that order allows the action to count as one atomic
    ///     step.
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
