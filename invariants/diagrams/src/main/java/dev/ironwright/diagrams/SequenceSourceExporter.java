package dev.ironwright.diagrams;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Exports a sequence diagram as Mermaid or PlantUML source. A packet appears at the step that
/// receives or loses it, or at its sending step if it is still in flight.
final class SequenceSourceExporter {

    /// Mermaid rejects diagrams of more than 50,000 characters by default.
    private static final int MAX_MERMAID_CHARACTERS = 45_000;

    /// PlantUML crops images at 4,096 pixels by default, and a line takes up to 40.
    private static final int MAX_PLANT_UML_LINES = 90;

    /// Starts a PlantUML diagram that is scaled down, instead of cropped, if it is too wide.
    static final String PLANT_UML_HEADER = "@startuml\nscale max 4000 width\n";

    /// The punctuation that has no special meaning in either language, except at the start of a
    /// line.
    private static final String SAFE_PUNCTUATION = " (),.?=";

    private static final Pattern END_KEYWORD = Pattern.compile("(?i)\\be(?=nd\\b)");

    /// The syntax templates and escaping function for Mermaid or PlantUML.
    private record DiagramSyntax(
            String laneTemplate,
            String noteTemplate,
            String wideNoteTemplate,
            String deliveredTemplate,
            String lostTemplate,
            String inFlightTemplate,
            UnaryOperator<String> escaper) {}

    private static final DiagramSyntax MERMAID =
            new DiagramSyntax(
                    "participant p%s as %s\n",
                    "Note over p%s: %s\n",
                    "Note over p0,p%s: %s\n",
                    "p%s->>p%s: %s\n",
                    "p%s--xp%s: %s\n",
                    "p%s--)p%s: %s\n",
                    SequenceSourceExporter::escapeMermaid);

    private static final DiagramSyntax PLANT_UML =
            new DiagramSyntax(
                    "participant \"%2$s\" as p%1$s\n",
                    "rnote over p%s : %s\n",
                    "rnote over p0, p%s : %s\n",
                    "p%s ->> p%s : %s\n",
                    "p%s -->x p%s : %s\n",
                    "p%s -->o p%s : %s\n",
                    SequenceSourceExporter::escapePlantUml);

    private final VisibleSequence visibleSequence;
    private final SequenceDiagram sequence;
    private final DiagramSyntax syntax;
    private final ListMultimap<Integer, Arrow> arrowsByRow;
    private final ListMultimap<Integer, DiagramRow> specificationRows;
    private final ListMultimap<Integer, DiagramEvents.EventNote> notesByRow;

    private SequenceSourceExporter(VisibleSequence visibleSequence, DiagramSyntax syntax) {
        this.visibleSequence = visibleSequence;
        this.syntax = syntax;
        sequence = visibleSequence.sequence();
        int lastIndex = sequence.rows().size() - 1;
        arrowsByRow =
                Multimaps.index(
                        sequence.arrows(),
                        it ->
                                it.outcome().hasNoEndStep()
                                        ? Math.min(it.sendRow(), lastIndex)
                                        : it.endRow());
        notesByRow = Multimaps.index(sequence.events().notes(), DiagramEvents.EventNote::rowIndex);
        specificationRows = Multimaps.index(sequence.specificationRows(), DiagramRow::index);
    }

    /// Returns one diagram for each file.
    static List<String> toMermaid(VisibleSequence visibleSequence) {
        var exporter = new SequenceSourceExporter(visibleSequence, MERMAID);
        var header = "sequenceDiagram\n" + exporter.formatLanes();
        var fileTexts = new ArrayList<String>();
        var body = new StringBuilder();
        for (var rowSource : exporter.formatRows()) {
            if (!body.isEmpty()
                    && header.length() + body.length() + rowSource.length()
                            > MAX_MERMAID_CHARACTERS) {
                fileTexts.add(header + body);
                body.setLength(0);
            }
            body.append(rowSource);
        }
        fileTexts.add(header + body);
        return fileTexts;
    }

    static String toPlantUml(VisibleSequence visibleSequence) {
        var exporter = new SequenceSourceExporter(visibleSequence, PLANT_UML);
        var source = new StringBuilder(PLANT_UML_HEADER).append(exporter.formatLanes());
        long pageLineCount = 0;
        for (var rowSource : exporter.formatRows()) {
            long rowLineCount = rowSource.lines().count();
            if (pageLineCount > 0 && pageLineCount + rowLineCount > MAX_PLANT_UML_LINES) {
                source.append("newpage\n");
                pageLineCount = 0;
            }
            source.append(rowSource);
            pageLineCount += rowLineCount;
        }
        return source.append("@enduml\n").toString();
    }

    private String formatLanes() {
        var lanes = sequence.lanes();
        return IntStream.range(0, lanes.size())
                .mapToObj(i -> syntax.laneTemplate.formatted(i, escapeText(lanes.get(i).name())))
                .collect(Collectors.joining());
    }

    private List<String> formatRows() {
        var rowSources = new ArrayList<>(sequence.rows().stream().map(this::formatRow).toList());
        visibleSequence.loopCaption().ifPresent(caption -> rowSources.add(formatNote(-1, caption)));
        return rowSources;
    }

    private String formatRow(DiagramRow row) {
        var textBeforeStep = new StringBuilder();
        var textAfterStep = new StringBuilder();
        for (var arrow : arrowsByRow.get(row.index())) {
            boolean isSentInThisRow =
                    arrow.outcome().hasNoEndStep()
                            || arrow.sendRow() == row.index()
                                    && arrow.senderLane() == row.laneIndex();
            (isSentInThisRow ? textAfterStep : textBeforeStep).append(formatArrow(arrow));
        }
        textBeforeStep.append(
                formatNote(
                        row.laneIndex(),
                        visibleSequence.stepNumberText(row.index()) + " " + row.title()));
        specificationRows
                .get(row.index())
                .forEach(it -> textBeforeStep.append(formatNote(it.laneIndex(), it.title())));
        notesByRow
                .get(row.index())
                .forEach(note -> textAfterStep.append(formatNote(note.laneIndex(), note.text())));
        return textBeforeStep.append(textAfterStep).toString();
    }

    /// Returns the diagram source text for a note over one participant, or over all
    /// participants if `laneIndex` is negative.
    private String formatNote(int laneIndex, String text) {
        int lastIndex = sequence.lanes().size() - 1;
        return laneIndex < 0 && lastIndex > 0
                ? syntax.wideNoteTemplate.formatted(lastIndex, escapeText(text))
                : syntax.noteTemplate.formatted(Math.max(0, laneIndex), escapeText(text));
    }

    private String formatArrow(Arrow arrow) {
        var template =
                switch (arrow.outcome()) {
                    case RECEIVED, READ, WRITTEN -> syntax.deliveredTemplate;
                    case DROPPED, DISCARDED -> syntax.lostTemplate;
                    case PENDING, REFUSED -> syntax.inFlightTemplate;
                };
        var statusText =
                arrow.outcome() == PacketOutcome.PENDING && arrow.statusText().isEmpty()
                        ? DeliveryStatus.IN_FLIGHT_TEXT
                        : arrow.statusText();
        var statusSuffix = statusText.isEmpty() ? "" : " · " + statusText;
        return template.formatted(
                arrow.senderLane(), arrow.receiverLane(), escapeText(arrow.label() + statusSuffix));
    }

    private String escapeText(String text) {
        return syntax.escaper.apply(text);
    }

    /// Escapes Mermaid's markup, and the word `end`, as entity codes.
    static String escapeMermaid(String text) {
        return END_KEYWORD
                .matcher(encodeSpecialCharacters(text, "#%s;"))
                .replaceAll(letterMatch -> "#" + (int) letterMatch.group().charAt(0) + ";");
    }

    /// Escapes PlantUML's markup and preprocessor syntax as Unicode references.
    static String escapePlantUml(String text) {
        // PlantUML expands `\t` even after decoding, unless a tag separates the two characters.
        return encodeSpecialCharacters(text, "<U+%04X>")
                .replace("<U+005C>t", "<U+005C><plain>t</plain>");
    }

    private static String encodeSpecialCharacters(String text, String escapeFormat) {
        var encodedText = new StringBuilder();
        for (int codePoint : text.replaceAll("\\R", " ").codePoints().toArray()) {
            if (codePoint > 127
                    || Character.isLetterOrDigit(codePoint)
                    || !encodedText.isEmpty() && SAFE_PUNCTUATION.indexOf(codePoint) >= 0) {
                encodedText.appendCodePoint(codePoint);
            } else {
                encodedText.append(String.format(Locale.ROOT, escapeFormat, codePoint));
            }
        }
        return encodedText.toString();
    }
}
