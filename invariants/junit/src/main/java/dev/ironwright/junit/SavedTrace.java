package dev.ironwright.junit;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.options.CommandLineBuilder;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Saves the trace of a failed test, and finds the command that shows it.
///
/// The command line cannot rebuild every model that a test can, such as a nested class or a
/// configured object. The replay is therefore tried here, and `--no-replay` is added if it fails.
///
/// @param modelName the model's command-line name, including its variant
record SavedTrace(String modelName, JsonObject trace) {

    private static final Path TRACE_FOLDER = Path.of("target", "ironwright");

    /// The number of traces written under each name. Two tests may violate the same claim
    /// with different bounds.
    private static final Map<String, Integer> TRACE_COUNTS_BY_NAME = new ConcurrentHashMap<>();

    /// Writes the trace to a new file named after the title, and returns the lines that locate it.
    List<String> save(String title) {
        var name = FileNames.portable(title);
        int number = TRACE_COUNTS_BY_NAME.merge(name, 1, Integer::sum);
        var file = TRACE_FOLDER.resolve(name + (number == 1 ? "" : "-" + number) + ".itf.json");
        try {
            return write(file);
        } catch (IOException e) {
            return List.of(
                    "The trace could not be written to %s: %s".formatted(file, e.getMessage()));
        }
    }

    /// Writes the trace, and returns the lines for the failure message. The command has absolute
    /// paths, because a build may run in another folder than its tests.
    List<String> write(Path file) throws IOException {
        var modelArgument = ModelPlace.in(Path.of(""), modelName);
        var libraries = modelArgument.flatMap(this::librariesForReplay);
        var traceToSave = trace.deepCopy();
        if (libraries.isPresent() && !libraries.get().isEmpty()) {
            var classPathEntries = new JsonArray();
            libraries.get().forEach(entry -> classPathEntries.add(entry.toString()));
            traceToSave.getAsJsonObject("#meta").add("classPath", classPathEntries);
        }
        var absolutePath = file.toAbsolutePath();
        Files.createDirectories(absolutePath.getParent());
        Files.writeString(absolutePath, ItfFile.formatWithChecksum(traceToSave));
        var command =
                new CommandLineBuilder("trace")
                        .addArgument(withForwardSlashes(absolutePath.toString()))
                        .addArgument(
                                libraries.isPresent()
                                        ? withForwardSlashes(modelArgument.orElseThrow())
                                        : "--no-replay");
        return List.of(
                "The trace is in %s; %s:"
                        .formatted(
                                file,
                                libraries.isPresent()
                                        ? "to replay it"
                                        : "only the test can build this model, but to print it"),
                "  " + command.formatWithProgramName("ironwright"));
    }

    /// Finds a class path on which the command line can replay the trace. Tries an empty class
    /// path first, then the test's own. Returns an empty `Optional` if neither works.
    private Optional<List<Path>> librariesForReplay(String modelArgument) {
        return Stream.of(List.<Path>of(), testClassPath())
                .filter(libraries -> canReplay(modelArgument, libraries))
                .findFirst();
    }

    private boolean canReplay(String modelArgument, List<Path> libraries) {
        var file = ItfFile.read(ItfFile.formatTrace(trace));
        try {
            var instance = file.instantiate(Loader.load(modelArgument, libraries).model());
            return new ItfReplay(instance).replay(file.trace())
                    instanceof ItfReplay.ReplayResult.Accepted;
        } catch (LoadException | MistakeException | IllegalArgumentException _) {
            return false;
        }
    }

    private static List<Path> testClassPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .flatMap(entry -> FileNames.toPath(entry).stream())
                .map(entry -> entry.toAbsolutePath().normalize())
                .filter(Files::exists)
                .toList();
    }

    /// Converts a path to forward slashes, which every Windows shell accepts without quotes.
    private static String withForwardSlashes(String path) {
        return path.replace(File.separatorChar, '/');
    }
}
