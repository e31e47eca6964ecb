package dev.ironwright.reports.text;

import static dev.ironwright.reports.text.LineWrapper.wrap;

import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.ReportDocument;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Renders a report as lines of text for a terminal, a test failure or the clipboard.
public record DocumentTextRenderer(AnsiStyle style) {

    public static final DocumentTextRenderer UNCOLOURED = new DocumentTextRenderer(AnsiStyle.NONE);

    private static final String INDENT = "  ";
    private static final int MAX_COLUMN_WIDTH = 40;
    private static final int MAX_FIRST_COLUMN_WIDTH = 62;

    /// Returns the body, the warnings and the conclusion, in that order.
    public List<String> renderLines(ReportDocument document) {
        var lines = new ArrayList<String>();
        document.body().forEach(block -> lines.addAll(renderLines(block)));
        lines.addAll(renderSentences(document.warnings()));
        lines.add("");
        lines.addAll(renderSentences(document.conclusion()));
        // Adjacent blocks share the blank line between them.
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isEmpty() || (i > 0 && !lines.get(i - 1).isEmpty()))
                .mapToObj(lines::get)
                .toList();
    }

    public List<String> renderSentences(List<Sentence> sentences) {
        return sentences.stream()
                .flatMap(it -> wrap(style.styleSentence(it), INDENT).stream())
                .toList();
    }

    public List<String> renderLines(DocumentBlock block) {
        return switch (block) {
            case DocumentBlock.Heading(var text) -> List.of("", style.bold(text + ":"));
            case DocumentBlock.Text(var severity, var indentLevel, var text) ->
                    wrap(
                            INDENT.repeat(indentLevel) + severitySymbol(severity) + text,
                            INDENT.repeat(indentLevel + 1));
            case DocumentBlock.InlineItems(var label, var items) ->
                    wrap(label.isEmpty() ? INDENT : INDENT + label + ": ", " · ", items);
            case DocumentBlock.Code(var severity, var indentLevel, var text) ->
                    text.lines()
                            .map(line ->
                                    INDENT.repeat(indentLevel)
                                            + style.colourBySeverity(severity, line))
                            .toList();
            case DocumentBlock.Table(var rows) -> renderTable(rows);
            case DocumentBlock.FullTrace traceBlock -> renderTrace(traceBlock);
            case DocumentBlock.TraceLink(var indentLevel, var text, var _) ->
                    renderLines(new DocumentBlock.Text(Severity.NEUTRAL, indentLevel, text));
            case DocumentBlock.HistoryTimeline(var history) -> TimelineText.drawTimelines(history);
            case DocumentBlock.ModelError(var error, var sources) ->
                    new ModelErrorText(Optional.of(sources), style).formatLines(error);
            case DocumentBlock.VerticalGap() -> List.of("");
        };
    }

    private String severitySymbol(Severity severity) {
        return switch (severity) {
            case GOOD -> style.styleSuccess("✓ ");
            case BAD -> style.styleError("✗ ");
            case CAUTION -> style.styleWarning("! ");
            case NEUTRAL, WORKING, WAITING -> "";
        };
    }

    private List<String> renderTable(List<List<DocumentBlock.Text>> rows) {
        var columnWidths = new int[rows.getFirst().size() - 1];
        Arrays.setAll(
                columnWidths,
                i -> rows.stream().mapToInt(row -> row.get(i).text().length()).max().orElse(0));
        var lines = new ArrayList<String>();
        for (var row : rows) {
            var cellTexts =
                    row.stream()
                            .map(it -> style.colourBySeverity(it.severity(), it.text()))
                            .toList();
            var leadingColumns = new StringBuilder(INDENT);
            for (int i = 0; i < columnWidths.length; i++) {
                int columnWidth =
                        Math.min(
                                i == 0 ? MAX_FIRST_COLUMN_WIDTH : MAX_COLUMN_WIDTH,
                                columnWidths[i]);
                leadingColumns
                        .append(LineWrapper.padRight(cellTexts.get(i), columnWidth))
                        .append(INDENT);
            }
            boolean hasRoomToWrap =
                    LineWrapper.visibleLength(leadingColumns)
                            < LineWrapper.MAX_LINE_WIDTH - MAX_COLUMN_WIDTH / 2;
            lines.addAll(
                    hasRoomToWrap
                            ? wrap(leadingColumns.toString(), "", List.of(cellTexts.getLast()))
                            : List.of((leadingColumns + cellTexts.getLast()).stripTrailing()));
        }
        return lines;
    }

    private List<String> renderTrace(DocumentBlock.FullTrace traceBlock) {
        var lines = new ArrayList<>(List.of(""));
        lines.addAll(wrap(traceBlock.caption() + ":", INDENT));
        lines.addAll(
                new TraceText(style)
                        .formatLines(
                                TraceTree.withPacketsRead(
                                        traceBlock.trace().trace(), traceBlock.instance()),
                                traceBlock.trace().loopStartIndex(),
                                traceBlock.trace().stall()));
        lines.add("");
        return lines;
    }
}
