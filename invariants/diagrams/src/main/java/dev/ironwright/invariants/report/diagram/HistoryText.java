package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.HistoryDiagram.Operation;

import java.util.ArrayList;
import java.util.List;

/// Exports a timeline of client operations as Mermaid or PlantUML source, with one time unit
/// per event.
final class HistoryText {

    private HistoryText() {}

    /// Returns a Gantt chart with one millisecond per event.
    static String mermaid(HistoryDiagram history) {
        var text = new StringBuilder("gantt\ndateFormat x\naxisFormat %%L\n".formatted());
        for (int client = 0; client < history.clients(); client++) {
            text.append("section client ").append(client).append('\n');
            for (var operation : operationsOf(client, history)) {
                text.append(
                        "%s :%s%d, %d\n"
                                .formatted(
                                        escapeTaskName(operation.text()),
                                        operation.stuck()
                                                ? "crit, "
                                                : operation.end().isEmpty() ? "active, " : "",
                                        operation.begin(),
                                        operation.end().orElse(history.length())));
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
    static String plantUml(HistoryDiagram history) {
        var lines = new ArrayList<String>();
        lines.add("@startuml");
        for (int client = 0; client < history.clients(); client++) {
            lines.add("concise \"client %d\" as c%d".formatted(client, client));
        }
        for (int client = 0; client < history.clients(); client++) {
            lines.add("@c" + client);
            for (var operation : operationsOf(client, history)) {
                lines.add(
                        "%d is \"%s\"%s"
                                .formatted(
                                        operation.begin(),
                                        DiagramText.plantUml(operation.text()),
                                        operation.stuck() ? " #pink" : ""));
                operation.end().ifPresent(end -> lines.add(end + " is {-}"));
            }
        }
        lines.add("@enduml");
        return String.join("\n", lines) + "\n";
    }

    private static List<Operation> operationsOf(int client, HistoryDiagram history) {
        return history.operations().stream().filter(each -> each.client() == client).toList();
    }
}
