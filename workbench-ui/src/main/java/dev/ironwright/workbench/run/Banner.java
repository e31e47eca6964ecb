package dev.ironwright.workbench.run;

import static java.util.stream.Collectors.joining;

import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;

import java.util.ArrayList;

/// The contents of the status banner at the top of the window. Only the headline is required.
///
/// @param evidence values or a source location, shown in a monospaced font
/// @param warnings the warnings of a check, one per line
public record Banner(
        Severity severity, String headline, String detail, String evidence, String warnings) {

    private static final int LINE_LENGTH = 110;

    public Banner(Severity severity, String headline, String detail, String evidence) {
        this(severity, headline, detail, evidence, "");
    }

    /// Renders the summary of a check of the named model.
    public static Banner of(String model, Document summary) {
        var detail = new ArrayList<String>();
        var evidence = new ArrayList<String>();
        for (var block : summary.body()) {
            if (block instanceof DocumentBlock.Code code) {
                evidence.add(abbreviate(code.text()));
            } else if (block instanceof DocumentBlock.Text text && !text.text().isEmpty()) {
                detail.add(text.text());
            }
        }
        var verdict = summary.conclusion().getFirst();
        var oneLine = String.join("   ", evidence);
        return new Banner(
                verdict.mood(),
                model + " · " + abbreviate(verdict.toString()),
                String.join(" ", detail),
                oneLine.length() <= LINE_LENGTH ? oneLine : String.join("\n", evidence),
                summary.warnings().stream().map(Sentence::toString).collect(joining("\n")));
    }

    /// Shortens a very long text by replacing its middle with an ellipsis.
    private static String abbreviate(String text) {
        return text.length() <= 3 * LINE_LENGTH
                ? text
                : text.substring(0, 2 * LINE_LENGTH)
                        + "…"
                        + text.substring(text.length() - LINE_LENGTH / 2);
    }
}
