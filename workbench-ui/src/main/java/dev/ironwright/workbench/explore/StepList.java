package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// A state's actions and in-flight packets, formatted for display.
record StepList(AvailableSteps sight, List<Choice> choices, List<InFlight> packets) {

    StepList {
        choices = List.copyOf(choices);
        packets = List.copyOf(packets);
    }

    /// Takes as long as the texts of large states take: for the background.
    static StepList of(Instance instance, AvailableSteps available) {
        var inOrder = instance.setup().network().ordered();
        return new StepList(
                available, Choices.of(instance, available), InFlight.of(available, inOrder));
    }
}
