package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.List;

/// A state's actions and in-flight packets, formatted for display.
///
/// @param includesDisabled whether the disabled actions are included
record StepList(
        ExplorationNode node,
        AvailableSteps availableSteps,
        List<ActionListRow> actionRows,
        List<PacketRow> packetRows,
        boolean includesDisabled) {

    StepList {
        actionRows = List.copyOf(actionRows);
        packetRows = List.copyOf(packetRows);
    }

    /// Formats large states, so call it in the background.
    static StepList of(
            ExplorationNode node, AvailableSteps availableSteps, boolean includesDisabled) {
        var disabledActions =
                includesDisabled ? availableSteps.disabledActions() : List.<Disabled>of();
        return new StepList(
                node,
                availableSteps,
                ActionRowBuilder.buildRows(node, availableSteps, disabledActions),
                PacketRow.buildRows(node, availableSteps, disabledActions),
                includesDisabled);
    }
}
