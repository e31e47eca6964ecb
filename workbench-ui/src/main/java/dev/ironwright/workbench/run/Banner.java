package dev.ironwright.workbench.run;

import static java.util.stream.Collectors.joining;

import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.ReportDocument;

import java.util.ArrayList;
import java.util.stream.Stream;

/// The contents of the status banner at the top of the window. Only the headline is required.
///
/// @param monospacedText values or a source location, shown in a monospaced font
/// @param warnings the warnings of a check, one per line
/// @param summary replaces `detailText` while the banner is folded
public record Banner(
        Severity severity,
        String headline,
        String detailText,
        String monospacedText,
        String warnings,
        String summary) {

    private static final int MAX_LINE_LENGTH = 110;

    public Banner(Severity severity, String headline, String detailText, String monospacedText) {
        this(severity, headline, detailText, monospacedText, "");
    }

    public Banner(
            Severity severity,
            String headline,
            String detailText,
            String monospacedText,
            String warnings) {
        this(severity, headline, detailText, monospacedText, warnings, detailText);
    }

    /// Renders the summary of a check of the named model.
    public static Banner of(String modelName, ReportDocument summary) {
        var detailLines = new ArrayList<String>();
        var codeLines = new ArrayList<String>();
        for (var block : summary.body()) {
            if (block instanceof DocumentBlock.Code codeBlock) {
                codeLines.add(abbreviate(codeBlock.text()));
            } else if (block instanceof DocumentBlock.Text textBlock
                    && !textBlock.text().isEmpty()) {
                detailLines.add(textBlock.text());
            }
        }
        var verdict = summary.conclusion().getFirst();
        var joinedCode = String.join("   ", codeLines);
        return new Banner(
                verdict.severity(),
                modelName + " · " + abbreviate(verdict.toString()),
                String.join(" ", detailLines),
                joinedCode.length() <= MAX_LINE_LENGTH ? joinedCode : String.join("\n", codeLines),
                // A folded banner shows only the first warning, so the doubts come first.
                Stream.concat(summary.conclusion().stream().skip(1), summary.warnings().stream())
                        .map(Sentence::toString)
                        .collect(joining("\n")),
                detailLines.isEmpty() ? "" : summaryOf(detailLines.getFirst()));
    }

    /// Returns the first sentence, without the probability of a collision.
    private static String summaryOf(String text) {
        return text.replaceFirst("(?s)(; fingerprint collision|\\. (?=\\p{Lu})).*", ".");
    }

    /// Returns this banner without its colour, for a result that predates a change.
    public Banner outdated(String advice) {
        return new Banner(
                Severity.NEUTRAL, "Before your last changes: " + headline, advice, monospacedText);
    }

    /// Shortens a very long text by replacing its middle with an ellipsis.
    private static String abbreviate(String text) {
        return text.length() <= 3 * MAX_LINE_LENGTH
                ? text
                : text.substring(0, 2 * MAX_LINE_LENGTH)
                        + "…"
                        + text.substring(text.length() - MAX_LINE_LENGTH / 2);
    }
}
