package dev.ironwright.launcher.cli.trace;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;

import java.io.IOException;
import java.util.Optional;

/// The destination of a counterexample, as specified by `--trace`.
public sealed interface TraceFile {

    /// The trace is not saved, because `--trace` was not given.
    record None() implements TraceFile {}

    /// The trace is written to standard output, and all other text to standard error.
    record StandardOutput() implements TraceFile {}

    record At(OutputFile file) implements TraceFile {}

    /// Reads `--trace`, and validates the path before a long search starts.
    static TraceFile of(ParsedOptions options) {
        return options.text("--trace").map(name -> of(name, options)).orElseGet(None::new);
    }

    private static TraceFile of(String name, ParsedOptions options) {
        return name.equals("-")
                ? new StandardOutput()
                : new At(OutputFile.of("--trace", name, options));
    }

    /// Returns a sibling file for an additional trace. Standard output receives only the first
    /// trace.
    ///
    /// @param name the suffix of the file name, such as the violated claim
    default TraceFile sibling(String name) {
        return this instanceof At(var file) && !file.isDevice()
                ? new At(file.sibling(name))
                : new None();
    }

    default boolean isStandardOutput() {
        return this instanceof StandardOutput;
    }

    /// Rejects `--trace -` if the output format also needs standard output.
    default void rejectStdoutConflict(Format format) {
        if (isStandardOutput() && format.isReport()) {
            throw Failure.refused(
                    "--trace - and the CI report cannot both use standard output",
                    "Write the trace to a file.");
        }
        if (isStandardOutput() && format == Format.JSON) {
            throw Failure.refused(
                    "--trace - and --format json cannot both use standard output",
                    "Omit --trace: the JSON result includes the trace under"
                            + " the key \"trace\".");
        }
    }

    /// The result of writing a trace: an exit code and an optional message for the user.
    record Written(ExitCode exit, Optional<String> note) {}

    /// Writes the trace, if there is one.
    default Written write(Optional<JsonObject> trace, Console console) {
        return switch (this) {
            case None() -> new Written(ExitCode.OK, Optional.empty());
            case StandardOutput() when trace.isEmpty() -> success("There is no trace to print.");
            case StandardOutput() -> {
                console.out().print(ItfFile.text(trace.get()));
                yield new Written(ExitCode.OK, Optional.empty());
            }
            case At(var file) when trace.isEmpty() ->
                    success(
                            "There is no trace to write, so %s is unchanged."
                                    .formatted(file.path()));
            case At(var file) -> write(file, trace.get());
        };
    }

    private static Written write(OutputFile file, JsonObject trace) {
        var path = file.path();
        try {
            file.write(ItfFile.sealed(trace));
            return success(
                    "The trace is in %s; ./ironwright trace %s replays it.".formatted(path, path));
        } catch (IOException e) {
            var note =
                    "The trace could not be written to %s: %s".formatted(path, Failure.message(e));
            return new Written(ExitCode.SYSTEM, Optional.of(note));
        }
    }

    private static Written success(String note) {
        return new Written(ExitCode.OK, Optional.of(note));
    }
}
