package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.machine.TransitionLabel;
import dev.ironwright.invariants.report.machine.StateMachine;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Exports a state machine as Mermaid or PlantUML source.
final class StateMachineSource {

    private final StateMachine machine;
    private final UnaryOperator<String> text;
    private final StringBuilder written = new StringBuilder();

    private StateMachineSource(StateMachine machine, UnaryOperator<String> text) {
        this.machine = machine;
        this.text = text;
    }

    static String mermaid(StateMachine machine) {
        return "stateDiagram-v2\n" + new StateMachineSource(machine, DiagramText::mermaid).lines();
    }

    static String plantUml(StateMachine machine) {
        return "@startuml\nhide empty description\n"
                + new StateMachineSource(machine, DiagramText::plantUml).lines()
                + "@enduml\n";
    }

    private String lines() {
        for (int i = 0; i < machine.nodes().size(); i++) {
            written.append(
                    "state \"%s\" as s%d\n"
                            .formatted(joined(machine.nodes().get(i).lines(), ", "), i));
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            if (machine.nodes().get(i).initial()) {
                written.append("[*] --> s%d\n".formatted(i));
            }
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            transition(i, i, machine.nodes().get(i).staying());
        }
        machine.edges().forEach(edge -> transition(edge.from(), edge.to(), edge.steps()));
        return written.toString();
    }

    private void transition(int from, int to, Collection<TransitionLabel> labels) {
        if (!labels.isEmpty()) {
            var all = labels.stream().map(TransitionLabel::text).toList();
            written.append("s%d --> s%d : %s\n".formatted(from, to, joined(all, "\\n")));
        }
    }

    /// @param between is no text of the model
    private String joined(List<String> lines, String between) {
        return lines.stream().map(text).collect(Collectors.joining(between));
    }
}
