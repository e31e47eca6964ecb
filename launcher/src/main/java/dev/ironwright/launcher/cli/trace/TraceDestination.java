package dev.ironwright.launcher.cli.trace;

import com.google.gson.JsonObject;

import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.StoredPaths;

import java.io.IOException;
import java.util.Optional;

/// The destination of a counterexample, as specified by `--trace`.
public sealed interface TraceDestination {

    /// The trace is not saved, because `--trace` was not given.
    record NotSaved() implements TraceDestination {}

    /// The trace is written to standard output, and all other text to standard error.
    record StandardOutput() implements TraceDestination {}

    record ToFile(OutputFile file) implements TraceDestination {}

    /// Reads `--trace`, and validates the path before a long search starts.
    static TraceDestination of(ParsedOptions options) {
        return options.stringValue("--trace")
                .map(fileName -> of(fileName, options))
                .orElseGet(NotSaved::new);
    }

    private static TraceDestination of(String fileName, ParsedOptions options) {
        return fileName.equals("-")
                ? new StandardOutput()
                : new ToFile(OutputFile.of("--trace", fileName, options));
    }

    /// Returns a sibling file for an additional trace. Standard output receives only the first
    /// trace.
    ///
    /// @param nameSuffix the suffix of the file name, such as the violated claim
    default TraceDestination sibling(String nameSuffix) {
        return this instanceof ToFile(var file) && !file.isDevice()
                ? new ToFile(file.sibling(nameSuffix))
                : new NotSaved();
    }

    default boolean isStandardOutput() {
        return this instanceof StandardOutput;
    }

    /// Rejects `--trace -` if the output format also needs standard output.
    default void rejectStdoutConflict(OutputFormat format) {
        if (isStandardOutput() && format.isCiReport()) {
            throw CommandFailure.usageError(
                    "--trace - and the CI report cannot both use standard output",
                    "Write the trace to a file.");
        }
        if (isStandardOutput() && format == OutputFormat.JSON) {
            throw CommandFailure.usageError(
                    "--trace - and --format json cannot both use standard output",
                    "Omit --trace: the JSON result includes the trace under"
                            + " the key \"trace\".");
        }
    }

    /// The result of writing a trace: an exit code and an optional message for the user.
    record WriteResult(ExitCode exitCode, Optional<String> userMessage) {}

    /// Writes the trace, if there is one.
    default WriteResult write(Optional<JsonObject> trace, Console console) {
        return switch (this) {
            case NotSaved() -> new WriteResult(ExitCode.OK, Optional.empty());
            case StandardOutput() when trace.isEmpty() -> success("There is no trace to print.");
            case StandardOutput() -> {
                console.out().print(ItfFile.formatTrace(trace.get()));
                yield new WriteResult(ExitCode.OK, Optional.empty());
            }
            case ToFile(var file) when trace.isEmpty() ->
                    success(
                            "There is no trace to write, so %s is unchanged."
                                    .formatted(file.path()));
            case ToFile(var file) -> write(file, trace.get());
        };
    }

    private static WriteResult write(OutputFile file, JsonObject trace) {
        var path = file.path();
        try {
            file.write(ItfFile.formatWithChecksum(new StoredPaths(path).relativize(trace)));
            return success(
                    "The trace is in %s; ./ironwright trace %s replays it."
                            .formatted(path, Shell.current().quote(path)));
        } catch (IOException e) {
            var userMessage =
                    "The trace could not be written to %s: %s"
                            .formatted(path, CommandFailure.messageOf(e));
            return new WriteResult(ExitCode.SYSTEM, Optional.of(userMessage));
        }
    }

    private static WriteResult success(String userMessage) {
        return new WriteResult(ExitCode.OK, Optional.of(userMessage));
    }
}
