package dev.ironwright.reports.document;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The report of an operation. The terminal prints the conclusion last, and the window
/// shows it first, so that it is visible without scrolling in both.
///
/// @param body traces, explanations and statistics
/// @param warnings remarks that do not put the result in doubt
/// @param conclusion the verdict, or one sentence per verdict if there are several
public record ReportDocument(
        List<DocumentBlock> body, List<Sentence> warnings, List<Sentence> conclusion) {

    public ReportDocument {
        body = List.copyOf(body);
        warnings = List.copyOf(warnings);
        conclusion = List.copyOf(conclusion);
    }

    /// Returns a copy with more blocks at the end of the body.
    public ReportDocument withBlocks(List<DocumentBlock> additionalBlocks) {
        return new ReportDocument(
                Stream.concat(body.stream(), additionalBlocks.stream()).toList(),
                warnings,
                conclusion);
    }

    /// Returns a copy whose conclusion ends with the doubts, and is no longer a plain success.
    public ReportDocument withDoubts(List<Doubt> doubts) {
        return new ReportDocument(
                body,
                warnings,
                Stream.concat(
                                conclusion.stream().map(it -> it.weakenedBy(doubts)),
                                doubts.stream().map(Sentence::of))
                        .toList());
    }

    /// Returns a copy with the note, if present, at the end of the body.
    public ReportDocument withNote(Optional<String> note) {
        return withBlocks(
                note.stream()
                        .flatMap(String::lines)
                        .<DocumentBlock>map(
                                line -> new DocumentBlock.Code(Severity.NEUTRAL, 1, line.strip()))
                        .toList());
    }
}
