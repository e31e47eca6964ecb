package dev.ironwright.reports.document;

import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;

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

    public void addHeading(String text) {
        add(new DocumentBlock.Heading(text));
    }

    public void addText(String text) {
        add(DocumentBlock.Text.of(text));
    }

    public void addText(Severity severity, int indentLevel, String text) {
        add(new DocumentBlock.Text(severity, indentLevel, text));
    }

    /// Adds a paragraph that is indented under the previous one.
    public void addDetail(String text) {
        addText(Severity.NEUTRAL, 2, text);
    }

    /// Adds a line of items, unless there are none.
    public void addItems(String label, List<String> items) {
        if (!items.isEmpty()) {
            add(new DocumentBlock.InlineItems(label, List.copyOf(items)));
        }
    }

    public void addCode(String text) {
        add(new DocumentBlock.Code(Severity.NEUTRAL, 2, text));
    }

    public void addTable(List<String> header, List<List<DocumentBlock.Text>> rows) {
        var headerRow = header.stream().map(DocumentBlock.Text::of).toList();
        add(new DocumentBlock.Table(Stream.concat(Stream.of(headerRow), rows.stream()).toList()));
    }

    public void addGap() {
        add(new DocumentBlock.VerticalGap());
    }

    /// Adds a warning, given as a sentence without its full stop.
    public void addWarning(String text) {
        warnings.add(Sentence.caution("Warning: ", text + "."));
    }

    /// Adds a warning that has its own opening words.
    void addCaution(Sentence warning) {
        warnings.add(warning);
    }

    public ReportDocument build(List<Sentence> conclusion) {
        return new ReportDocument(blocks, warnings, conclusion);
    }

    /// Returns a part of a report, which has no conclusion of its own.
    public ReportDocument build() {
        return build(List.of());
    }
}
