package dev.ironwright.invariants.report.document;

import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.internal.source.CompilerChecks;

import java.util.List;

/// The loader's warnings about a model, as reports present them.
public record SourceWarnings(List<Diagnostic> diagnostics) {

    public static SourceWarnings of(Loaded model) {
        return new SourceWarnings(model.warnings());
    }

    /// Returns each warning on one line, without the file's folder or a final period.
    public List<String> texts() {
        return Values.map(diagnostics, SourceWarnings::describe);
    }

    /// Returns the warnings about comparisons between unrelated types.
    public List<Diagnostic> mismatches() {
        return Values.filter(
                diagnostics, it -> it.message().contains(CompilerChecks.UNRELATED_TYPE));
    }

    /// Puts a verdict in doubt if it reports no failure, but a comparison never matches.
    public Sentence qualify(Sentence verdict) {
        var mismatches = mismatches();
        if (mismatches.isEmpty() || verdict.severity() == Severity.BAD) {
            return verdict;
        }
        var doubt =
                " In doubt: the comparison at "
                        + location(mismatches.getFirst())
                        + " never matches.";
        return Sentence.caution(verdict.openingWords(), verdict.text() + doubt);
    }

    /// Applies [#qualify(Sentence)] to the verdicts of a report.
    public ReportDocument qualify(ReportDocument report) {
        var verdicts = Values.map(report.conclusion(), it -> qualify(it));
        return new ReportDocument(report.body(), report.warnings(), verdicts);
    }

    /// Returns the qualified report, with these warnings before its own.
    public ReportDocument addTo(ReportDocument report) {
        var added = Values.map(texts(), it -> Sentence.caution("Warning: ", it + "."));
        var warnings = Values.concat(added, report.warnings());
        return qualify(new ReportDocument(report.body(), warnings, report.conclusion()));
    }

    private static String describe(Diagnostic warning) {
        var message = warning.message().replaceAll("\\s*\\R\\s*", " ").replaceFirst("\\.$", "");
        return location(warning) + ": " + message;
    }

    private static String location(Diagnostic warning) {
        var file = warning.file().replaceFirst(".*[/\\\\]", "");
        return warning.line() > 0 ? file + ":" + warning.line() : file;
    }
}
