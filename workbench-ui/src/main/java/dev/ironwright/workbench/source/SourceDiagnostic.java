package dev.ironwright.workbench.source;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.EditedSources;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.MissingMessageInterface;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An error or warning at a location in a model's source.
///
/// @param line the 1-based line, or 0 for the whole file
/// @param column the 1-based column, or 0 for the whole line
public record SourceDiagnostic(
        Severity severity, String filePath, int line, int column, String message) {

    /// Matches the compiler's messages about an unknown, capitalized name.
    private static final Pattern MISSING_CLASS_MESSAGE =
            Pattern.compile(
                    "^cannot find symbol\\s+symbol:\\s+(class|variable) \\p{Lu}(?![\\p{Lu}\\d_]*_)"
                            + "|^package \\p{Lu}\\w* does not exist");

    /// The severity of a diagnostic.
    public enum Severity {
        /// The model cannot be run.
        ERROR,
        WARNING
    }

    static SourceDiagnostic of(Severity severity, Diagnostic diagnostic) {
        return new SourceDiagnostic(
                severity,
                diagnostic.file(),
                diagnostic.line(),
                diagnostic.column(),
                diagnostic.message());
    }

    static List<SourceDiagnostic> allOf(EditedSources compilation) {
        return Stream.concat(
                        compilation.errors().stream().map(error -> of(Severity.ERROR, error)),
                        compilation.warnings().stream()
                                .map(warning -> of(Severity.WARNING, warning)))
                .toList();
    }

    static List<SourceDiagnostic> warningsOf(Loaded loadedModel) {
        return loadedModel.warnings().stream()
                .map(warning -> of(Severity.WARNING, warning))
                .toList();
    }

    /// Locates a model error at its reported line, or else at its class declaration.
    static SourceDiagnostic of(Mistake error, List<SourceFile> files) {
        var binaryClassName = error.site().type();
        var topLevelClass =
                binaryClassName
                        .substring(binaryClassName.lastIndexOf('.') + 1)
                        .replaceAll("\\$.*", "");
        var file =
                files.stream()
                        .filter(sourceFile ->
                                FileNames.isSourceOf(fileName(sourceFile.name()), topLevelClass))
                        .findFirst()
                        .or(() -> files.stream().findFirst());
        var line =
                error.site().line() > 0
                        ? error.site().line()
                        : file.map(sourceFile -> declarationLine(sourceFile, binaryClassName))
                                .orElse(0);
        return new SourceDiagnostic(
                Severity.ERROR,
                file.map(SourceFile::name).orElse(topLevelClass + ".java"),
                line,
                0,
                error.what() + ". " + error.usualCause());
    }

    /// Returns the 1-based line that declares the class with this binary name, or 0 if not
    /// found.
    private static int declarationLine(SourceFile file, String binaryClassName) {
        var simpleName =
                binaryClassName.substring(
                        Math.max(binaryClassName.lastIndexOf('$'), binaryClassName.lastIndexOf('.'))
                                + 1);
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

    /// Returns the name of the quick fix that may apply to this error.
    Optional<String> quickFixName() {
        if (message.contains("does not override abstract method")) {
            return Optional.of("Implement");
        }
        if (message.endsWith(MissingMessageInterface.PROBLEM)) {
            return Optional.of("Implement Message");
        }
        boolean needsImport =
                MISSING_CLASS_MESSAGE.matcher(message).find()
                        || message.contains("hint: Add `import static");
        return needsImport ? Optional.of("Import") : Optional.empty();
    }

    /// Returns this problem, moved to the first line of a span.
    SourceDiagnostic movedTo(Span span) {
        return new SourceDiagnostic(severity, span.file().name(), span.firstLine(), 0, message);
    }

    /// Returns the location, such as `Paxos.java:12:5`, omitting unknown parts.
    public String locationText() {
        var location = new StringBuilder(fileName(filePath));
        Optional.of(line)
                .filter(positionNumber -> positionNumber > 0)
                .ifPresent(positionNumber -> location.append(':').append(positionNumber));
        Optional.of(column)
                .filter(positionNumber -> positionNumber > 0)
                .ifPresent(positionNumber -> location.append(':').append(positionNumber));
        return location.toString();
    }

    static String fileName(String path) {
        var name = Path.of(path).getFileName();
        return name == null ? path : name.toString();
    }
}
