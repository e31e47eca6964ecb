package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.analysis.Explanations;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Link.Helper;

import java.util.List;
import java.util.Optional;

/// Determines whether the step that a liveness proof relies on is enabled in a state, and if
/// not, why. Not thread-safe.
final class HelpfulStepQuery {

    private final Tables tables;
    private final List<Fairness> fairness;
    private final Explanations explanations;
    private final Row[] transitionRows;

    HelpfulStepQuery(Tables tables) {
        this.tables = tables;
        fairness = tables.instance().setup().fairness();
        explanations = new Explanations(tables);
        transitionRows = new Row[tables.rowsAtMost()];
    }

    HelpfulStepStatus of(Helper helpfulStep, int[] state) {
        boolean enabled = isEnabled(helpfulStep, state);
        return new HelpfulStepStatus(
                HelpfulSteps.text(helpfulStep),
                HelpfulSteps.fairness(helpfulStep, fairness).map(HelpfulSteps::text),
                enabled,
                enabled ? List.of() : disabledReasons(helpfulStep, state));
    }

    private boolean isEnabled(Helper helpfulStep, int[] state) {
        int rowCount = tables.rowsOf(state, transitionRows);
        for (int r = 0; r < rowCount; r++) {
            var row = transitionRows[r];
            for (int i = 0; i < row.moving(); i++) {
                int step = row.moving(i);
                if (tables.change(state, row, step) != 0
                        && HelpfulSteps.isHelpfulStep(helpfulStep, row.event(step))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<String> disabledReasons(Helper helpfulStep, int[] state) {
        var reasons =
                explanations.disabled(state).stream()
                        .filter(each -> matches(helpfulStep, each))
                        .map(Disabled::reason)
                        .distinct()
                        .toList();
        return reasons.isEmpty() ? List.of(defaultReason(helpfulStep)) : reasons;
    }

    private static boolean matches(Helper helpfulStep, Disabled disabled) {
        return switch (helpfulStep) {
            case Helper.Act(var action, var host) ->
                    disabled.action().getClass() == action && disabled.host().equals(host);
            case Helper.Deliver(var packet) -> disabled.packet().equals(Optional.of(packet));
            case Helper.Pass _ -> false;
        };
    }

    private static String defaultReason(Helper helpfulStep) {
        return switch (helpfulStep) {
            case Helper.Act _ -> "the step would not change the state";
            case Helper.Deliver _ ->
                    "the packet is not deliverable, or receiving it would not change the state";
            case Helper.Pass _ -> "the clock has reached its last tick or its maximum skew";
        };
    }
}
