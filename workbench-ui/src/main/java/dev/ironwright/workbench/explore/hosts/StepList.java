package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.workbench.explore.steps.Situation;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.List;

/// A state's actions and in-flight packets, formatted for display.
///
/// @param complete whether the disabled actions are included
record StepList(
        ExplorationNode node,
        Situation situation,
        List<Choice> choices,
        List<InFlight> packets,
        boolean complete) {

    StepList {
        choices = List.copyOf(choices);
        packets = List.copyOf(packets);
    }

    /// Formats large states, so call it in the background.
    static StepList of(ExplorationNode node, Situation situation, boolean complete) {
        var disabled = complete ? situation.disabled() : List.<Disabled>of();
        return new StepList(
                node,
                situation,
                Choices.of(node, situation, disabled),
                InFlight.of(node, situation, disabled),
                complete);
    }
}
