package dev.ironwright.diagrams.page;

import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;

import java.util.List;

/// Renders a report as HTML, with its conclusion first.
final class DocumentHtml {

    private DocumentHtml() {}

    static String render(ReportDocument document) {
        return sentences(document.conclusion())
                + sentences(document.warnings())
                + Html.join(document.body(), DocumentHtml::block);
    }

    static String sentences(List<Sentence> sentences) {
        return Html.join(
                sentences,
                it ->
                        "<p class=\"verdict %s\"><b>%s</b>%s</p>\n"
                                .formatted(
                                        Html.styleClass(it.severity()),
                                        Html.escape(it.openingWords()),
                                        Html.escape(it.text())));
    }

    private static String block(DocumentBlock block) {
        return switch (block) {
            case DocumentBlock.Heading(var text) -> Html.element("h3", text);
            case DocumentBlock.Text it ->
                    Html.withCodeSpans(indented("p", it.severity(), it.indentLevel(), it.text()));
            case DocumentBlock.Code it ->
                    indented("pre", it.severity(), it.indentLevel(), it.text());
            case DocumentBlock.InlineItems(var label, var items) ->
                    Html.element(
                            "p", (label.isEmpty() ? "" : label + ": ") + String.join(" · ", items));
            case DocumentBlock.Table(var rows) ->
                    "<table>" + Html.join(rows, DocumentHtml::row) + "</table>\n";
            case DocumentBlock.VerticalGap _ -> "";
            default ->
                    Html.element(
                            "pre",
                            String.join("\n", DocumentTextRenderer.UNCOLOURED.renderLines(block)));
        };
    }

    private static String row(List<DocumentBlock.Text> cells) {
        return "<tr>"
                + Html.join(cells, it -> indented("td", it.severity(), 0, it.text()))
                + "</tr>";
    }

    private static String indented(String tag, Severity severity, int indentLevel, String text) {
        return "<%s class=\"%s\" style=\"margin-left:%sem\">%s</%1$s>\n"
                .formatted(
                        tag,
                        Html.styleClass(severity),
                        Math.max(0, indentLevel - 1),
                        Html.escape(text));
    }
}
