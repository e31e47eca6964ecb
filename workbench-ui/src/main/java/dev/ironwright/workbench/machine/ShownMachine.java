package dev.ironwright.workbench.machine;

import dev.ironwright.invariants.report.diagram.StateDiagram;
import dev.ironwright.invariants.report.machine.Machines;
import dev.ironwright.invariants.report.machine.StateMachine;

import java.util.List;
import java.util.Optional;

/// A state machine prepared for display.
///
/// @param availableFields the state fields that the user can select
/// @param diagram the graph layout, or empty if the machine is too large to draw
record ShownMachine(
        StateMachine machine, List<String> availableFields, Optional<StateDiagram> diagram) {

    /// The maximum length of the line that lists the hosts in a node.
    private static final int MAX_HOST_LINE_LENGTH = 40;

    /// Builds and lays out a state machine, which is slow if hosts have many states.
    ///
    /// @param fields the fields that distinguish states, or empty to choose them automatically
    static ShownMachine of(Machines machines, String subject, Optional<List<String>> fields) {
        var chosenFields = fields.orElseGet(() -> machines.suggested(subject));
        var machine = machines.machine(subject, chosenFields);
        var hosts = String.join(" ", machines.hosts(subject));
        var widestHostLine = hosts.substring(0, Math.min(hosts.length(), MAX_HOST_LINE_LENGTH));
        return new ShownMachine(
                machine,
                machines.fields(subject),
                machine.isReadable()
                        ? Optional.of(StateDiagram.of(machine, widestHostLine))
                        : Optional.empty());
    }
}
