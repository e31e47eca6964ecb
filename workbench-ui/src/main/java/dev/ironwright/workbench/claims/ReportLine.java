package dev.ironwright.workbench.claims;

import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One styled line of a report displayed in the window.
///
/// @param trace a related trace that the user can open
/// @param figure a table or timeline drawn instead of the text
public record ReportLine(
        Style style, String text, Optional<DisplayedTrace> trace, Optional<DocumentBlock> figure) {

    /// The visual style of a report line.
    public enum Style {
        HEADING,
        TEXT,
        GOOD,
        BAD,
        CAUTION,
        QUIET,
        /// Monospaced text.
        CODE
    }

    public static ReportLine of(Style style, String text) {
        return new ReportLine(style, text, Optional.empty(), Optional.empty());
    }

    /// A line with a trace to open.
    public static ReportLine withTrace(String text, DisplayedTrace trace) {
        return new ReportLine(Style.TEXT, text, Optional.of(trace), Optional.empty());
    }

    /// Renders a report as lines, with its conclusion and warnings first.
    public static List<ReportLine> of(ConfiguredModel subject, ReportDocument document) {
        var lines = new ArrayList<ReportLine>();
        document.conclusion().forEach(it -> lines.add(of(styleFor(it.severity()), it.toString())));
        document.warnings().forEach(it -> lines.add(of(styleFor(it.severity()), it.toString())));
        for (var block : document.body()) {
            switch (block) {
                case DocumentBlock.Heading(var text) -> lines.add(of(Style.HEADING, text));
                case DocumentBlock.Text(var severity, var _, var text) ->
                        lines.add(of(styleFor(severity), text));
                case DocumentBlock.InlineItems(var label, var items) ->
                        lines.add(
                                of(
                                        Style.TEXT,
                                        (label.isEmpty() ? "" : label + ": ")
                                                + String.join(" · ", items)));
                case DocumentBlock.Code codeBlock -> lines.add(of(Style.CODE, codeBlock.text()));
                case DocumentBlock.FullTrace(var text, var instance, var trace) ->
                        lines.add(
                                withTrace(
                                        text,
                                        DisplayedTrace.of(subject.atBoundsOf(instance), trace)));
                case DocumentBlock.TraceLink(var _, var text, var trace) ->
                        lines.add(withTrace(text, DisplayedTrace.of(subject, trace)));
                case DocumentBlock.Table _, DocumentBlock.HistoryTimeline _ ->
                        lines.add(
                                new ReportLine(
                                        Style.CODE,
                                        plainText(block),
                                        Optional.empty(),
                                        Optional.of(block)));
                case DocumentBlock.ModelError _ -> lines.add(of(Style.CODE, plainText(block)));
                case DocumentBlock.VerticalGap _ -> {}
            }
        }
        return lines;
    }

    /// Renders a report, followed by the command that produces it in a terminal.
    public static List<ReportLine> of(
            ConfiguredModel subject, ReportDocument document, String commandLine) {
        return of(
                subject,
                document.withBlocks(
                        List.of(
                                new DocumentBlock.Heading("Equivalent command"),
                                new DocumentBlock.Code(Severity.NEUTRAL, 1, commandLine))));
    }

    ReportLine withStyle(Style newStyle) {
        return new ReportLine(newStyle, text, trace, figure);
    }

    ReportLine withoutTrace() {
        return new ReportLine(style, text, Optional.empty(), figure);
    }

    /// Returns this line without the marks of success, which an outdated result must not have.
    ReportLine asOutdated() {
        return new ReportLine(
                style == Style.GOOD ? Style.TEXT : style,
                text,
                trace,
                figure.filter(it -> !(it instanceof DocumentBlock.Table)));
    }

    private static String plainText(DocumentBlock block) {
        return String.join("\n", DocumentTextRenderer.UNCOLOURED.renderLines(block));
    }

    static Style styleFor(Severity severity) {
        return switch (severity) {
            case GOOD -> Style.GOOD;
            case BAD -> Style.BAD;
            case CAUTION -> Style.CAUTION;
            case NEUTRAL, WORKING, WAITING -> Style.TEXT;
        };
    }
}
