package dev.ironwright.diagrams;

import dev.ironwright.diagrams.HistoryDiagram.Operation;

import java.util.ArrayList;
import java.util.List;

/// Exports a timeline of client operations as Mermaid or PlantUML source, with one time unit
/// per event.
final class HistorySourceExporter {

    private HistorySourceExporter() {}

    /// Returns a Gantt chart with one millisecond per event.
    static String toMermaid(HistoryDiagram history) {
        var text = new StringBuilder("gantt\ndateFormat x\naxisFormat %%L\n".formatted());
        for (int clientIndex = 0; clientIndex < history.clientCount(); clientIndex++) {
            text.append("section client ").append(clientIndex).append('\n');
            for (var operation : operationsOf(clientIndex, history)) {
                text.append(
                        "%s :%s%s, %s\n"
                                .formatted(
                                        escapeTaskName(operation.label()),
                                        operation.breaksLinearizability()
                                                ? "crit, "
                                                : operation.responseIndex().isEmpty()
                                                        ? "active, "
                                                        : "",
                                        operation.invocationIndex(),
                                        operation.responseIndex().orElse(history.eventCount())));
            }
        }
        return text.toString();
    }

    /// Replaces the characters that end a Mermaid task name with look-alikes, because they
    /// cannot be escaped.
    private static String escapeTaskName(String text) {
        return text.replaceAll("\\R", " ").replace(':', '∶').replace(';', '；').replace('#', '＃');
    }

    /// A timing diagram.
    static String toPlantUml(HistoryDiagram history) {
        var lines = new ArrayList<String>();
        for (int clientIndex = 0; clientIndex < history.clientCount(); clientIndex++) {
            lines.add("concise \"client %s\" as c%s".formatted(clientIndex, clientIndex));
        }
        for (int clientIndex = 0; clientIndex < history.clientCount(); clientIndex++) {
            lines.add("@c" + clientIndex);
            for (var operation : operationsOf(clientIndex, history)) {
                lines.add(
                        "%s is \"%s\"%s"
                                .formatted(
                                        operation.invocationIndex(),
                                        SequenceSourceExporter.escapePlantUml(operation.label()),
                                        operation.breaksLinearizability() ? " #pink" : ""));
                operation
                        .responseIndex()
                        .ifPresent(responseIndex -> lines.add(responseIndex + " is {-}"));
            }
        }
        lines.add("@enduml");
        return SequenceSourceExporter.PLANT_UML_HEADER + String.join("\n", lines) + "\n";
    }

    private static List<Operation> operationsOf(int clientIndex, HistoryDiagram history) {
        return history.operations().stream()
                .filter(operation -> operation.clientIndex() == clientIndex)
                .toList();
    }
}
