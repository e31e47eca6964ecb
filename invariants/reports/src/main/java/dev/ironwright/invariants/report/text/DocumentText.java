package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Renders a report as lines of text for a terminal, a test failure or the clipboard.
public record DocumentText(AnsiStyle style) {

    public static final DocumentText PLAIN = new DocumentText(AnsiStyle.NONE);

    private static final String INDENT = "  ";
    private static final int MAX_COLUMN_WIDTH = 40;
    private static final int MAX_FIRST_COLUMN_WIDTH = 62;

    /// Returns the body, the warnings and the conclusion, in that order.
    public List<String> lines(Document document) {
        var lines = new ArrayList<String>();
        document.body().forEach(block -> lines.addAll(lines(block)));
        lines.addAll(sentences(document.warnings()));
        lines.add("");
        lines.addAll(sentences(document.conclusion()));
        // Adjacent blocks share the blank line between them.
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isEmpty() || (i > 0 && !lines.get(i - 1).isEmpty()))
                .mapToObj(lines::get)
                .toList();
    }

    public List<String> sentences(List<Sentence> sentences) {
        return sentences.stream().flatMap(it -> fold(style.sentence(it), INDENT).stream()).toList();
    }

    public List<String> lines(DocumentBlock block) {
        return switch (block) {
            case DocumentBlock.Heading(var text) -> List.of("", style.strong(text + ":"));
            case DocumentBlock.Text(var severity, var depth, var text) ->
                    fold(
                            INDENT.repeat(depth) + severitySymbol(severity) + text,
                            INDENT.repeat(depth + 1));
            case DocumentBlock.Items(var label, var items) ->
                    fold(label.isEmpty() ? INDENT : INDENT + label + ": ", " · ", items);
            case DocumentBlock.Code(var severity, var depth, var text) ->
                    text.lines()
                            .map(line -> INDENT.repeat(depth) + style.coloured(severity, line))
                            .toList();
            case DocumentBlock.Table(var rows) -> table(rows);
            case DocumentBlock.Steps steps -> trace(steps);
            case DocumentBlock.TraceLink(var depth, var text, var _) ->
                    lines(new DocumentBlock.Text(Severity.NEUTRAL, depth, text));
            case DocumentBlock.History(var history) -> TimelineText.lines(history);
            case DocumentBlock.ModelError(var error, var sources) ->
                    new MistakeText(Optional.of(sources), style).lines(error);
            case DocumentBlock.Gap() -> List.of("");
        };
    }

    private String severitySymbol(Severity severity) {
        return switch (severity) {
            case GOOD -> style.good("✓ ");
            case BAD -> style.bad("✗ ");
            case CAUTION -> style.careful("! ");
            case NEUTRAL, WORKING, WAITING -> "";
        };
    }

    private List<String> table(List<List<DocumentBlock.Text>> rows) {
        var widths = new int[rows.getFirst().size() - 1];
        Arrays.setAll(
                widths,
                i -> rows.stream().mapToInt(row -> row.get(i).text().length()).max().orElse(0));
        var lines = new ArrayList<String>();
        for (var row : rows) {
            var cells = row.stream().map(it -> style.coloured(it.mood(), it.text())).toList();
            var prefix = new StringBuilder(INDENT);
            for (int i = 0; i < widths.length; i++) {
                int width = Math.min(i == 0 ? MAX_FIRST_COLUMN_WIDTH : MAX_COLUMN_WIDTH, widths[i]);
                prefix.append(LineWrapper.padded(cells.get(i), width)).append(INDENT);
            }
            boolean hasRoom =
                    LineWrapper.visible(prefix) < LineWrapper.WIDTH - MAX_COLUMN_WIDTH / 2;
            lines.addAll(
                    hasRoom
                            ? fold(prefix.toString(), "", List.of(cells.getLast()))
                            : List.of((prefix + cells.getLast()).stripTrailing()));
        }
        return lines;
    }

    private List<String> trace(DocumentBlock.Steps steps) {
        var lines = new ArrayList<>(List.of(""));
        lines.addAll(fold(steps.caption() + ":", INDENT));
        lines.addAll(
                new TraceText(style)
                        .lines(
                                TraceTree.of(steps.trace().trace(), steps.instance()),
                                steps.trace().loop()));
        lines.add("");
        return lines;
    }
}
