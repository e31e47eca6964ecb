package dev.ironwright.workbench.machine;

import dev.ironwright.diagrams.StateDiagram;
import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.StateMachineExtractor;

import java.util.List;
import java.util.Optional;

/// A state machine prepared for display.
///
/// @param availableFields the state fields that the user can select
/// @param diagram the graph layout, or empty if the machine is too large to draw
record DisplayedStateMachine(
        StateMachine machine, List<String> availableFields, Optional<StateDiagram> diagram) {

    /// The maximum length of the line that lists the hosts in a node.
    private static final int MAX_HOST_LINE_LENGTH = 40;

    /// Builds and lays out a state machine, which is slow if hosts have many states.
    ///
    /// @param requestedFields the fields that distinguish states, or empty to choose them
    ///     automatically
    static DisplayedStateMachine of(
            StateMachineExtractor stateMachines,
            String hostOrRole,
            Optional<List<String>> requestedFields) {
        var chosenFields =
                requestedFields.orElseGet(() -> stateMachines.suggestedFields(hostOrRole));
        var machine = stateMachines.buildMachine(hostOrRole, chosenFields);
        var hostNames = String.join(" ", stateMachines.hostNamesOf(hostOrRole));
        var widestHostLine =
                hostNames.substring(0, Math.min(hostNames.length(), MAX_HOST_LINE_LENGTH));
        return new DisplayedStateMachine(
                machine,
                stateMachines.fieldNamesOf(hostOrRole),
                machine.isReadable()
                        ? Optional.of(StateDiagram.of(machine, widestHostLine))
                        : Optional.empty());
    }
}
