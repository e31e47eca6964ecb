package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// An error or warning at a location in a model's source.
///
/// @param line the 1-based line, or 0 for the whole file
/// @param column the 1-based column, or 0 for the whole line
public record Problem(Severity severity, String file, int line, int column, String message) {

    /// The severity of a diagnostic.
    public enum Severity {
        /// The model cannot be run.
        ERROR,
        WARNING
    }

    static Problem of(Severity severity, Diagnostic diagnostic) {
        return new Problem(
                severity,
                diagnostic.file(),
                diagnostic.line(),
                diagnostic.column(),
                diagnostic.message());
    }

    static List<Problem> warnings(Loaded model) {
        return model.warnings().stream().map(each -> of(Severity.WARNING, each)).toList();
    }

    /// Locates a model error at its reported line, or else at its class declaration.
    static Problem of(Mistake error, List<SourceFile> files) {
        var type = error.site().type();
        var topLevelClass = type.substring(type.lastIndexOf('.') + 1).replaceAll("\\$.*", "");
        var file =
                files.stream()
                        .filter(each -> fileName(each.name()).equals(topLevelClass + ".java"))
                        .findFirst()
                        .or(() -> files.stream().findFirst());
        var line =
                error.site().line() > 0
                        ? error.site().line()
                        : file.map(each -> declarationLine(each, type)).orElse(0);
        return new Problem(
                Severity.ERROR,
                file.map(SourceFile::name).orElse(topLevelClass + ".java"),
                line,
                0,
                error.what() + ". " + error.usualCause());
    }

    /// Returns the 1-based line that declares the class with this binary name, or 0 if not
    /// found.
    private static int declarationLine(SourceFile file, String type) {
        var simpleName = type.substring(Math.max(type.lastIndexOf('$'), type.lastIndexOf('.')) + 1);
        var declarationPattern =
                Pattern.compile(
                        "\\b(?:record|class|interface|enum)\\s+"
                                + Pattern.quote(simpleName)
                                + "\\b");
        var lines = file.lines();
        return IntStream.range(0, lines.size())
                        .filter(i -> declarationPattern.matcher(lines.get(i)).find())
                        .findFirst()
                        .orElse(-1)
                + 1;
    }

    /// Returns this problem, moved to the first line of a span.
    Problem at(Span span) {
        return new Problem(severity, span.file().name(), span.firstLine(), 0, message);
    }

    /// Returns the location, such as `Paxos.java:12:5`, omitting unknown parts.
    public String location() {
        var location = new StringBuilder(fileName(file));
        Optional.of(line).filter(n -> n > 0).ifPresent(n -> location.append(':').append(n));
        Optional.of(column).filter(n -> n > 0).ifPresent(n -> location.append(':').append(n));
        return location.toString();
    }

    static String fileName(String path) {
        var name = Path.of(path).getFileName();
        return name == null ? path : name.toString();
    }
}
