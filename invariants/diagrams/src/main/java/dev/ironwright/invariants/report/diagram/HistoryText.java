package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.HistoryDiagram.Operation;

import java.util.ArrayList;
import java.util.List;

/// Exports a timeline of client operations as Mermaid or PlantUML source, with one time unit
/// per event.
final class HistoryText {

    private HistoryText() {}

    /// A Gantt chart, in which a millisecond is an event.
    static String mermaid(HistoryDiagram history) {
        var text = new StringBuilder("gantt\ndateFormat x\naxisFormat %%L\n".formatted());
        for (int client = 0; client < history.clients(); client++) {
            text.append("section client ").append(client).append('\n');
            for (var operation : of(client, history)) {
                text.append(
                        "%s :%s%d, %d\n"
                                .formatted(
                                        task(operation.text()),
                                        operation.stuck()
                                                ? "crit, "
                                                : operation.end().isEmpty() ? "active, " : "",
                                        operation.begin(),
                                        operation.end().orElse(history.length())));
            }
        }
        return text.toString();
    }

    /// These signs end the name of a task, and cannot be written otherwise.
    private static String task(String text) {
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
            for (var operation : of(client, history)) {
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

    private static List<Operation> of(int client, HistoryDiagram history) {
        return history.operations().stream().filter(each -> each.client() == client).toList();
    }
}
