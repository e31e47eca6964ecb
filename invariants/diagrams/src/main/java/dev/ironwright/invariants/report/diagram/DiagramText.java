package dev.ironwright.invariants.report.diagram;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;

import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Row;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Exports a sequence diagram as Mermaid or PlantUML source. A packet appears at the step that
/// receives or loses it, or at its sending step if it is still in flight.
final class DiagramText {

    /// Mermaid rejects diagrams of more than 50,000 characters by default.
    private static final int MAX_MERMAID_CHARACTERS = 45_000;

    /// PlantUML crops images at 4,096 pixels by default, and a line takes up to 40.
    private static final int MAX_PLANT_UML_LINES = 90;

    /// The punctuation that has no special meaning in either language, except at the start of a line.
    private static final String SAFE_PUNCTUATION = " (),.?=";

    private static final Pattern END_KEYWORD = Pattern.compile("(?i)\\be(?=nd\\b)");

    /// The syntax templates and escaping function for Mermaid or PlantUML.
    private record Language(
            String lane,
            String note,
            String wideNote,
            String delivered,
            String lost,
            String pending,
            UnaryOperator<String> escape) {}

    private static final Language MERMAID =
            new Language(
                    "participant p%d as %s\n",
                    "Note over p%d: %s\n",
                    "Note over p0,p%d: %s\n",
                    "p%d->>p%d: %s\n",
                    "p%d--xp%d: %s\n",
                    "p%d--)p%d: %s\n",
                    DiagramText::mermaid);

    private static final Language PLANT_UML =
            new Language(
                    "participant \"%2$s\" as p%1$d\n",
                    "rnote over p%d : %s\n",
                    "rnote over p0, p%d : %s\n",
                    "p%d ->> p%d : %s\n",
                    "p%d -->x p%d : %s\n",
                    "p%d -->o p%d : %s\n",
                    DiagramText::plantUml);

    private final VisibleSequence content;
    private final Sequence sequence;
    private final Language language;
    private final ListMultimap<Integer, Arrow> arrows;
    private final ListMultimap<Integer, Row> specificationRows;

    private DiagramText(VisibleSequence content, Language language) {
        this.content = content;
        this.language = language;
        sequence = content.sequence();
        int lastIndex = sequence.rows().size() - 1;
        arrows =
                Multimaps.index(
                        sequence.arrows(),
                        it ->
                                it.fate() == Fate.PENDING
                                        ? Math.min(it.sentAt(), lastIndex)
                                        : it.endsAt());
        specificationRows = Multimaps.index(sequence.beside(), Row::index);
    }

    /// Returns one diagram for each file.
    static List<String> mermaid(VisibleSequence content) {
        var text = new DiagramText(content, MERMAID);
        var header = "sequenceDiagram\n" + text.lanes();
        var files = new ArrayList<String>();
        var body = new StringBuilder();
        for (var row : text.rows()) {
            if (!body.isEmpty()
                    && header.length() + body.length() + row.length() > MAX_MERMAID_CHARACTERS) {
                files.add(header + body);
                body.setLength(0);
            }
            body.append(row);
        }
        files.add(header + body);
        return files;
    }

    static String plantUml(VisibleSequence content) {
        var text = new DiagramText(content, PLANT_UML);
        var file = new StringBuilder("@startuml\n").append(text.lanes());
        long lines = 0;
        for (var row : text.rows()) {
            long rowLineCount = row.lines().count();
            if (lines > 0 && lines + rowLineCount > MAX_PLANT_UML_LINES) {
                file.append("newpage\n");
                lines = 0;
            }
            file.append(row);
            lines += rowLineCount;
        }
        return file.append("@enduml\n").toString();
    }

    private String lanes() {
        var lanes = sequence.lanes();
        return IntStream.range(0, lanes.size())
                .mapToObj(i -> language.lane.formatted(i, escaped(lanes.get(i).name())))
                .collect(Collectors.joining());
    }

    private List<String> rows() {
        var rows = new ArrayList<>(sequence.rows().stream().map(this::row).toList());
        content.loopCaption().ifPresent(caption -> rows.add(note(-1, caption)));
        return rows;
    }

    private String row(Row row) {
        var textBeforeStep = new StringBuilder();
        var textAfterStep = new StringBuilder();
        for (var arrow : arrows.get(row.index())) {
            boolean isSentInThisRow =
                    arrow.fate() == Fate.PENDING
                            || arrow.sentAt() == row.index() && arrow.from() == row.lane();
            (isSentInThisRow ? textAfterStep : textBeforeStep).append(arrow(arrow));
        }
        textBeforeStep.append(note(row.lane(), content.number(row.index()) + " " + row.title()));
        specificationRows
                .get(row.index())
                .forEach(it -> textBeforeStep.append(note(it.lane(), it.title())));
        return textBeforeStep.append(textAfterStep).toString();
    }

    /// Formats a note over a lane, or over all lanes for a step without a host.
    private String note(int lane, String text) {
        int lastIndex = sequence.lanes().size() - 1;
        return lane < 0 && lastIndex > 0
                ? language.wideNote.formatted(lastIndex, escaped(text))
                : language.note.formatted(Math.max(0, lane), escaped(text));
    }

    private String arrow(Arrow arrow) {
        var template =
                switch (arrow.fate()) {
                    case RECEIVED, READ, WRITTEN -> language.delivered;
                    case DROPPED -> language.lost;
                    case PENDING -> language.pending;
                };
        var status = arrow.fate() == Fate.PENDING ? " · " + DeliveryStatus.IN_FLIGHT : "";
        return template.formatted(arrow.from(), arrow.to(), escaped(arrow.label() + status));
    }

    private String escaped(String text) {
        return language.escape.apply(text);
    }

    /// Escapes Mermaid's markup, and the word `end`, as entity codes.
    static String mermaid(String text) {
        return END_KEYWORD
                .matcher(encoded(text, "#%d;"))
                .replaceAll(letter -> "#" + (int) letter.group().charAt(0) + ";");
    }

    /// Escapes PlantUML's markup and preprocessor syntax as Unicode references.
    static String plantUml(String text) {
        // PlantUML expands `\t` even after decoding, unless a tag separates the two characters.
        return encoded(text, "<U+%04X>").replace("<U+005C>t", "<U+005C><plain>t</plain>");
    }

    private static String encoded(String text, String escapeFormat) {
        var encoded = new StringBuilder();
        for (int c : text.replaceAll("\\R", " ").codePoints().toArray()) {
            if (c > 127
                    || Character.isLetterOrDigit(c)
                    || !encoded.isEmpty() && SAFE_PUNCTUATION.indexOf(c) >= 0) {
                encoded.appendCodePoint(c);
            } else {
                encoded.append(String.format(Locale.ROOT, escapeFormat, c));
            }
        }
        return encoded.toString();
    }
}
