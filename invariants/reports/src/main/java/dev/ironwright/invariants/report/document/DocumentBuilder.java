package dev.ironwright.invariants.report.document;

import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Collects the blocks and warnings of a report in display order.
public final class DocumentBuilder {

    private final List<DocumentBlock> blocks = new ArrayList<>();
    private final List<Sentence> warnings = new ArrayList<>();

    public void add(DocumentBlock block) {
        blocks.add(block);
    }

    public void heading(String text) {
        add(new DocumentBlock.Heading(text));
    }

    public void text(String text) {
        add(DocumentBlock.Text.of(text));
    }

    public void text(Severity severity, int depth, String text) {
        add(new DocumentBlock.Text(severity, depth, text));
    }

    /// Adds a paragraph that is indented under the previous one.
    public void detail(String text) {
        text(Severity.NEUTRAL, 2, text);
    }

    /// Adds a line of items, unless there are none.
    public void items(String label, List<String> items) {
        if (!items.isEmpty()) {
            add(new DocumentBlock.Items(label, List.copyOf(items)));
        }
    }

    public void code(String text) {
        add(new DocumentBlock.Code(Severity.NEUTRAL, 2, text));
    }

    public void table(List<String> header, List<List<DocumentBlock.Text>> rows) {
        var headerRow = header.stream().map(DocumentBlock.Text::of).toList();
        add(new DocumentBlock.Table(Stream.concat(Stream.of(headerRow), rows.stream()).toList()));
    }

    public void gap() {
        add(new DocumentBlock.Gap());
    }

    /// Adds a warning, given as a sentence without its full stop.
    public void warn(String text) {
        warnings.add(Sentence.careful("Warning: ", text + "."));
    }

    public Document build(List<Sentence> conclusion) {
        return new Document(blocks, warnings, conclusion);
    }

    /// Returns a part of a report, which has no conclusion of its own.
    public Document build() {
        return build(List.of());
    }
}
