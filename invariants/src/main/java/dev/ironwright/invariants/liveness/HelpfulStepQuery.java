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
    private final Row[] rows;

    HelpfulStepQuery(Tables tables) {
        this.tables = tables;
        fairness = tables.instance().setup().fairness();
        explanations = new Explanations(tables);
        rows = new Row[tables.rowsAtMost()];
    }

    HelpfulStepStatus of(Helper helper, int[] state) {
        boolean enabled = enabled(helper, state);
        return new HelpfulStepStatus(
                HelpfulSteps.text(helper),
                HelpfulSteps.fairness(helper, fairness).map(HelpfulSteps::text),
                enabled,
                enabled ? List.of() : reasons(helper, state));
    }

    private boolean enabled(Helper helper, int[] state) {
        int rowCount = tables.rowsOf(state, rows);
        for (int r = 0; r < rowCount; r++) {
            var row = rows[r];
            for (int i = 0; i < row.moving(); i++) {
                int step = row.moving(i);
                if (tables.change(state, row, step) != 0
                        && HelpfulSteps.isHelpfulStep(helper, row.event(step))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<String> reasons(Helper helper, int[] state) {
        var reasons =
                explanations.disabled(state).stream()
                        .filter(each -> matches(helper, each))
                        .map(Disabled::reason)
                        .distinct()
                        .toList();
        return reasons.isEmpty() ? List.of(defaultReason(helper)) : reasons;
    }

    private static boolean matches(Helper helper, Disabled disabled) {
        return switch (helper) {
            case Helper.Act(var action, var host) ->
                    disabled.action().getClass() == action && disabled.host().equals(host);
            case Helper.Deliver(var packet) -> disabled.packet().equals(Optional.of(packet));
            case Helper.Pass _ -> false;
        };
    }

    private static String defaultReason(Helper helper) {
        return switch (helper) {
            case Helper.Act _ -> "the step would not change the state";
            case Helper.Deliver _ ->
                    "the packet is not deliverable, or receiving it would not change the state";
            case Helper.Pass _ -> "the clock has reached its last tick or its maximum skew";
        };
    }
}
