package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TransitionLabel;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Exports a state machine as Mermaid or PlantUML source.
final class StateMachineSource {

    private final StateMachine machine;
    private final UnaryOperator<String> escape;
    private final StringBuilder source = new StringBuilder();

    private StateMachineSource(StateMachine machine, UnaryOperator<String> escape) {
        this.machine = machine;
        this.escape = escape;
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
            source.append(
                    "state \"%s\" as s%d\n"
                            .formatted(joined(machine.nodes().get(i).lines(), ", "), i));
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            if (machine.nodes().get(i).initial()) {
                source.append("[*] --> s%d\n".formatted(i));
            }
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            appendTransition(i, i, machine.nodes().get(i).staying());
        }
        machine.edges().forEach(edge -> appendTransition(edge.from(), edge.to(), edge.steps()));
        return source.toString();
    }

    private void appendTransition(int from, int to, Collection<TransitionLabel> labels) {
        if (!labels.isEmpty()) {
            var texts = labels.stream().map(TransitionLabel::text).toList();
            source.append("s%d --> s%d : %s\n".formatted(from, to, joined(texts, "\\n")));
        }
    }

    /// Escapes the lines and joins them with a separator, which is not escaped.
    private String joined(List<String> lines, String separator) {
        return lines.stream().map(escape).collect(Collectors.joining(separator));
    }
}
