package dev.ironwright.reports.document;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.internal.source.Warning;
import dev.ironwright.reports.Sentence;

import java.util.List;
import java.util.Optional;

/// The loader's warnings about a model, as reports present them.
public record SourceWarnings(List<Warning> warnings) {

    public static SourceWarnings of(Loaded model) {
        return new SourceWarnings(model.sources().warnings());
    }

    /// Returns each warning on one line, without the file's folder or a final period.
    public List<String> texts() {
        return Values.map(warnings, it -> describe(it.diagnostic()));
    }

    /// Returns a doubt for each warning that may make a successful verdict false.
    public List<Doubt> doubts() {
        return warnings.stream().flatMap(it -> doubtOf(it).stream()).toList();
    }

    private static Optional<Doubt> doubtOf(Warning warning) {
        var text = describe(warning.diagnostic()) + ".";
        return switch (warning.kind()) {
            case REMARK -> Optional.empty();
            case OMITTED_DECLARATION ->
                    Optional.of(
                            new Doubt(
                                    Doubt.Kind.UNCHECKED_CLAIM,
                                    "The verdict may not cover every declared action and claim. "
                                            + text));
            case IMPURE_HELPER ->
                    Optional.of(
                            new Doubt(
                                    Doubt.Kind.IMPURE_CODE,
                                    "The model may run nondeterministic code. "
                                            + text
                                            + " Move that code out of the methods that the model"
                                            + " calls."));
            case SUSPECT_COMPARISON ->
                    Optional.of(
                            new Doubt(
                                    Doubt.Kind.VACUOUS,
                                    "A claim may hold only because a comparison fails. " + text));
        };
    }

    /// Returns the warnings about comparisons that may never match.
    public List<Diagnostic> mismatches() {
        return Values.map(
                Values.filter(warnings, it -> it.kind() == Warning.Kind.SUSPECT_COMPARISON),
                Warning::diagnostic);
    }

    /// Returns the report with these warnings before its own.
    public ReportDocument addTo(ReportDocument report) {
        var added = Values.map(texts(), it -> Sentence.caution("Warning: ", it + "."));
        return new ReportDocument(
                report.body(), Values.concat(added, report.warnings()), report.conclusion());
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
