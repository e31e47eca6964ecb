package dev.ironwright.diagrams;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.TransitionLabel;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Exports a state machine as Mermaid or PlantUML source.
final class StateMachineSource {

    private final StateMachine machine;
    private final UnaryOperator<String> escaper;
    private final String lineBreak;
    private final StringBuilder source = new StringBuilder();

    private StateMachineSource(
            StateMachine machine, UnaryOperator<String> escaper, String lineBreak) {
        this.machine = machine;
        this.escaper = escaper;
        this.lineBreak = lineBreak;
    }

    static String toMermaid(StateMachine machine) {
        return "stateDiagram-v2\n"
                + new StateMachineSource(machine, SequenceSourceExporter::escapeMermaid, "<br>")
                        .formatStatements();
    }

    /// A state diagram has no pages, so it is scaled to PlantUML's limit in both dimensions.
    static String toPlantUml(StateMachine machine) {
        return "@startuml\nscale max 4000*4000\nhide empty description\n"
                + new StateMachineSource(machine, SequenceSourceExporter::escapePlantUml, "\\n")
                        .formatStatements()
                + "@enduml\n";
    }

    private String formatStatements() {
        for (int i = 0; i < machine.nodes().size(); i++) {
            source.append(
                    "state \"%s\" as s%s\n"
                            .formatted(
                                    escapeAndJoin(machine.nodes().get(i).labelLines(), ", "), i));
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            if (machine.nodes().get(i).isInitial()) {
                source.append("[*] --> s%s\n".formatted(i));
            }
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            appendTransition(i, i, machine.nodes().get(i).selfLoopLabels());
        }
        machine.edges()
                .forEach(edge ->
                        appendTransition(
                                edge.sourceNodeIndex(),
                                edge.targetNodeIndex(),
                                edge.transitionLabels()));
        return source.toString();
    }

    private void appendTransition(
            int sourceNodeIndex, int targetNodeIndex, Collection<TransitionLabel> labels) {
        if (!labels.isEmpty()) {
            var labelTexts = labels.stream().map(TransitionLabel::text).toList();
            source.append(
                    "s%s --> s%s : %s\n"
                            .formatted(
                                    sourceNodeIndex,
                                    targetNodeIndex,
                                    escapeAndJoin(labelTexts, lineBreak)));
        }
    }

    /// Escapes the lines and joins them with a separator, which is not escaped.
    private String escapeAndJoin(List<String> lines, String separator) {
        return lines.stream().map(escaper).collect(Collectors.joining(separator));
    }
}
