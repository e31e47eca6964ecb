package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Row;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Exports a sequence diagram as Mermaid or PlantUML source. Each packet appears at the step
/// that receives or drops it.
final class DiagramText {

    private final Sequence sequence;
    private final Language language;

    /// The syntax templates and escaping function for Mermaid or PlantUML.
    private record Language(
            String begin,
            String lane,
            String note,
            String sent,
            String lost,
            UnaryOperator<String> text) {}

    private static final Language MERMAID =
            new Language(
                    "sequenceDiagram\n",
                    "participant p%d as %s\n",
                    "Note over p%d: %s\n",
                    "p%d->>p%d: %s\n",
                    "p%d--xp%d: %s\n",
                    DiagramText::mermaid);

    private static final Language PLANT_UML =
            new Language(
                    "@startuml\n",
                    "participant \"%2$s\" as p%1$d\n",
                    "rnote over p%d : %s\n",
                    "p%d ->> p%d : %s\n",
                    "p%d -->x p%d : %s\n",
                    DiagramText::plantUml);

    private DiagramText(Sequence sequence, Language language) {
        this.sequence = sequence;
        this.language = language;
    }

    static String mermaid(Sequence sequence) {
        return new DiagramText(sequence, MERMAID).text();
    }

    static String plantUml(Sequence sequence) {
        return new DiagramText(sequence, PLANT_UML).text() + "@enduml\n";
    }

    private String text() {
        var lanes = sequence.lanes();
        return language.begin
                + IntStream.range(0, lanes.size())
                        .mapToObj(i -> language.lane.formatted(i, said(lanes.get(i).name())))
                        .collect(Collectors.joining())
                + sequence.rows().stream().skip(1).map(this::row).collect(Collectors.joining());
    }

    private String row(Row row) {
        var arrived = arrows(row, List.of(Fate.RECEIVED, Fate.READ, Fate.DROPPED));
        var title = TraceTree.number(row.index()) + " " + row.title();
        int lane = Math.max(0, row.lane());
        return arrived
                + language.note.formatted(lane, said(title))
                + arrows(row, List.of(Fate.WRITTEN));
    }

    private String arrows(Row row, List<Fate> fates) {
        return sequence.arrows().stream()
                .filter(arrow -> arrow.endsAt() == row.index() && fates.contains(arrow.fate()))
                .map(this::arrow)
                .collect(Collectors.joining());
    }

    private String arrow(Arrow arrow) {
        var line = arrow.fate() == Fate.DROPPED ? language.lost : language.sent;
        return line.formatted(arrow.from(), arrow.to(), said(arrow.label()));
    }

    private String said(String text) {
        return language.text.apply(text.replaceAll("\\R", " "));
    }

    /// Mermaid takes `;` and `#` for its own, and the word `end`.
    static String mermaid(String text) {
        return coded(text, "#;<>&\"%\\", "#").replaceAll("(?i)\\b(e)nd\\b", "#101;nd");
    }

    /// PlantUML takes tags, `~`, `\` and most doubled signs for its own.
    static String plantUml(String text) {
        return coded(text, "\\<>&~\"*_/-[]=#", "&#");
    }

    private static String coded(String text, String signs, String prefix) {
        return text.chars()
                .mapToObj(c -> signs.indexOf(c) < 0 ? Character.toString(c) : prefix + c + ";")
                .collect(Collectors.joining());
    }
}
