package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.analysis.DisabledActionExplainer;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Link.Helper;

import java.util.List;
import java.util.Optional;

/// Determines whether the step that a liveness proof relies on is enabled in a state, and if
/// not, why. Not thread-safe.
final class HelpfulStepQuery {

    private final Tables transitionTables;
    private final List<Fairness> fairnessAssumptions;
    private final DisabledActionExplainer disabledStepExplainer;
    private final Row[] transitionRows;

    HelpfulStepQuery(Tables transitionTables) {
        this.transitionTables = transitionTables;
        fairnessAssumptions = transitionTables.instance().setup().fairness();
        disabledStepExplainer = new DisabledActionExplainer(transitionTables);
        transitionRows = new Row[transitionTables.rowsAtMost()];
    }

    HelpfulStepStatus statusOf(Helper helpfulStep, int[] state) {
        boolean isStepEnabled = isEnabled(helpfulStep, state);
        return new HelpfulStepStatus(
                HelpfulSteps.describe(helpfulStep),
                HelpfulSteps.strongestCoveringFairness(helpfulStep, fairnessAssumptions)
                        .map(HelpfulSteps::describe),
                isStepEnabled,
                isStepEnabled ? List.of() : disabledReasons(helpfulStep, state));
    }

    private boolean isEnabled(Helper helpfulStep, int[] state) {
        int rowCount = transitionTables.rowsOf(state, transitionRows);
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            var transitionRow = transitionRows[rowIndex];
            for (int i = 0; i < transitionRow.moving(); i++) {
                int transitionIndex = transitionRow.moving(i);
                if (transitionTables.change(state, transitionRow, transitionIndex) != 0
                        && HelpfulSteps.isHelpfulStep(
                                helpfulStep, transitionRow.event(transitionIndex))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<String> disabledReasons(Helper helpfulStep, int[] state) {
        var reasons =
                disabledStepExplainer.disabledActions(state).stream()
                        .filter(disabledAction -> matchesHelpfulStep(helpfulStep, disabledAction))
                        .map(Disabled::reason)
                        .distinct()
                        .toList();
        return reasons.isEmpty() ? List.of(defaultDisabledReason(helpfulStep)) : reasons;
    }

    private static boolean matchesHelpfulStep(Helper helpfulStep, Disabled disabledAction) {
        return switch (helpfulStep) {
            case Helper.Act(var actionClass, var host) ->
                    disabledAction.action().getClass() == actionClass
                            && disabledAction.host().equals(host);
            case Helper.Deliver(var packet) -> disabledAction.packet().equals(Optional.of(packet));
            case Helper.Pass _ -> false;
        };
    }

    private static String defaultDisabledReason(Helper helpfulStep) {
        return switch (helpfulStep) {
            case Helper.Act _ -> "the step would not change the state";
            case Helper.Deliver _ ->
                    "the packet is not deliverable, or receiving it would not change the state";
            case Helper.Pass _ -> "the clock has reached its last tick or its maximum skew";
        };
    }
}
