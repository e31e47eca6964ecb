package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.analysis.ReachedActionResults;
import dev.ironwright.explorer.equivalence.SlowPath;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// A cause of a slow search.
///
/// @param cause This text states the cause.
/// @param remedy This text states the remedy.
/// @param file This is the source file, or null if it is unknown.
/// @param line This is the line, or null if it is unknown.
record SlowPathJson(String cause, String remedy, @Nullable String file, @Nullable Integer line) {
    /// Returns the slow paths of a search, if it has any.
    static Optional<List<SlowPathJson>> of(Report report, Sources sources) {
        var slowPaths =
                Json.mapToList(ReachedActionResults.slowPathsOf(report), it -> of(it, sources));
        return slowPaths.isEmpty() ? Optional.empty() : Optional.of(slowPaths);
    }

    private static SlowPathJson of(SlowPath slowPath, Sources sources) {
        var span = slowPath.site().flatMap(sources::locate);
        return new SlowPathJson(
                slowPath.cause(),
                slowPath.remedy(),
                span.map(it -> it.file().name()).orElse(null),
                span.map(Span::firstLine).orElse(null));
    }
}
