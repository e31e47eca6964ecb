package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// The `error` entry of the output. Unknown values are null.
record ErrorJson(
        String kind,
        String message,
        Location location,
        @Nullable String action,
        @Nullable String state,
        @Nullable String usualCause) {

    record Location(@Nullable String file, @Nullable Integer line, @Nullable Integer column)
            implements Json.Section {
        static final Location UNKNOWN = new Location(null, null, null);

        static Location of(Diagnostic diagnostic) {
            return new Location(
                    diagnostic.file(),
                    diagnostic.line() > 0 ? diagnostic.line() : null,
                    diagnostic.column() > 0 ? diagnostic.column() : null);
        }
    }

    /// An element of `errors` for a model that does not compile.
    record CompilerError(Location location, String message, String sourceLine) {
        static CompilerError of(Diagnostic diagnostic) {
            return new CompilerError(
                    Location.of(diagnostic), diagnostic.message(), diagnostic.sourceLine());
        }
    }

    static ErrorJson of(String kind, String message) {
        return new ErrorJson(kind, message, Location.UNKNOWN, null, null, null);
    }

    static ErrorJson of(Diagnostic diagnostic) {
        return new ErrorJson(
                "does-not-compile",
                diagnostic.message(),
                Location.of(diagnostic),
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
        var site = error.site();
        return new ErrorJson(
                Json.label(error.kind()),
                error.what(),
                sources.flatMap(files -> files.locate(site))
                        .map(span -> new Location(span.file().name(), span.firstLine(), null))
                        .orElse(Location.UNKNOWN),
                site.action().orElse(null),
                site.state().orElse(null),
                error.usualCause());
    }
}
