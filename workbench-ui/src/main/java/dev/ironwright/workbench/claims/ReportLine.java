package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.workbench.run.Subject;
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
    public static List<ReportLine> of(Subject subject, Document document) {
        var lines = new ArrayList<ReportLine>();
        document.conclusion().forEach(it -> lines.add(of(style(it.mood()), it.toString())));
        document.warnings().forEach(it -> lines.add(of(style(it.mood()), it.toString())));
        for (var block : document.body()) {
            switch (block) {
                case DocumentBlock.Heading(var text) -> lines.add(of(Style.HEADING, text));
                case DocumentBlock.Text(var severity, var _, var text) ->
                        lines.add(of(style(severity), text));
                case DocumentBlock.Items(var label, var items) ->
                        lines.add(
                                of(
                                        Style.TEXT,
                                        (label.isEmpty() ? "" : label + ": ")
                                                + String.join(" · ", items)));
                case DocumentBlock.Code code -> lines.add(of(Style.CODE, code.text()));
                case DocumentBlock.Steps(var text, var _, var trace) ->
                        lines.add(withTrace(text, DisplayedTrace.of(subject, trace)));
                case DocumentBlock.TraceLink(var _, var text, var trace) ->
                        lines.add(withTrace(text, DisplayedTrace.of(subject, trace)));
                case DocumentBlock.Table _, DocumentBlock.History _ ->
                        lines.add(
                                new ReportLine(
                                        Style.CODE,
                                        plainText(block),
                                        Optional.empty(),
                                        Optional.of(block)));
                case DocumentBlock.ModelError _ -> lines.add(of(Style.CODE, plainText(block)));
                case DocumentBlock.Gap _ -> {}
            }
        }
        return lines;
    }

    /// Renders a report, followed by the command that produces it in a terminal.
    public static List<ReportLine> of(Subject subject, Document document, String command) {
        return of(
                subject,
                document.with(
                        List.of(
                                new DocumentBlock.Heading("Equivalent command"),
                                new DocumentBlock.Code(Severity.NEUTRAL, 1, command))));
    }

    private static String plainText(DocumentBlock block) {
        return String.join("\n", DocumentText.PLAIN.lines(block));
    }

    private static Style style(Severity severity) {
        return switch (severity) {
            case GOOD -> Style.GOOD;
            case BAD -> Style.BAD;
            case CAUTION -> Style.CAUTION;
            case NEUTRAL, WORKING, WAITING -> Style.TEXT;
        };
    }
}
