package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// An error of the model or of the command. Unknown values are null.
///
/// @param kind The kind is `refused` for invalid input, `interrupted`, `time`, `system`,
///     `does-not-compile`, or a kind of modelling error, such as `step-threw`.
/// @param message This text states the problem.
/// @param action The error occurred in this action.
/// @param state This text shows the state in which the error occurred.
/// @param usualCause This text gives the usual cause of such an error, or its remedy.
record ErrorJson(
        String kind,
        String message,
        SourceLocation location,
        @Nullable String action,
        @Nullable String state,
        @Nullable String usualCause)
        implements CheckJson.ListedError {

    /// @param file This is the source file, or null if it is unknown.
    /// @param line This is the line, counted from 1, or null if it is unknown.
    /// @param column This is the column, counted from 1, or null if it is unknown.
    record SourceLocation(@Nullable String file, @Nullable Integer line, @Nullable Integer column)
            implements Json.InlinedSection {
        static final SourceLocation UNKNOWN = new SourceLocation(null, null, null);

        static SourceLocation of(Diagnostic diagnostic) {
            return new SourceLocation(
                    diagnostic.file(),
                    diagnostic.line() > 0 ? diagnostic.line() : null,
                    diagnostic.column() > 0 ? diagnostic.column() : null);
        }
    }

    /// An error of the compiler.
    ///
    /// @param message This is the compiler's message.
    /// @param sourceLine This is the text of the line that has the error.
    record CompilerError(SourceLocation location, String message, String sourceLine)
            implements CheckJson.ListedError {
        static CompilerError of(Diagnostic diagnostic) {
            return new CompilerError(
                    SourceLocation.of(diagnostic), diagnostic.message(), diagnostic.sourceLine());
        }
    }

    static ErrorJson of(String kind, String message) {
        return new ErrorJson(kind, message, SourceLocation.UNKNOWN, null, null, null);
    }

    static ErrorJson of(Diagnostic diagnostic) {
        return new ErrorJson(
                "does-not-compile",
                diagnostic.message(),
                SourceLocation.of(diagnostic),
                null,
                null,
                null);
    }

    /// Returns the modelling error that ended a search, if there was one.
    static Optional<ErrorJson> of(Verdict verdict, Sources sources) {
        return verdict instanceof Verdict.Failed(var error, var _)
                ? Optional.of(of(error, Optional.of(sources)))
                : Optional.empty();
    }

    /// @param sources the model's source files, if they were loaded before the error
    static ErrorJson of(Mistake error, Optional<Sources> sources) {
        var errorSite = error.site();
        return new ErrorJson(
                Json.kebabCaseName(error.kind()),
                error.what(),
                sources.flatMap(modelSources -> modelSources.locate(errorSite))
                        .map(span -> new SourceLocation(span.file().name(), span.firstLine(), null))
                        .orElse(SourceLocation.UNKNOWN),
                errorSite.action().orElse(null),
                errorSite.state().orElse(null),
                error.usualCause());
    }
}
