package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.List;

/// A state's actions and in-flight packets, formatted for display.
///
/// @param complete whether the disabled actions are included
record StepList(
        ExplorationNode node,
        AvailableSteps availableSteps,
        List<Choice> choices,
        List<PacketRow> packets,
        boolean complete) {

    StepList {
        choices = List.copyOf(choices);
        packets = List.copyOf(packets);
    }

    /// Formats large states, so call it in the background.
    static StepList of(ExplorationNode node, AvailableSteps availableSteps, boolean complete) {
        var disabled = complete ? availableSteps.disabled() : List.<Disabled>of();
        return new StepList(
                node,
                availableSteps,
                Choices.of(node, availableSteps, disabled),
                PacketRow.of(node, availableSteps, disabled),
                complete);
    }
}
