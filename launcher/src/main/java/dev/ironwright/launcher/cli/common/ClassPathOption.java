package dev.ironwright.launcher.cli.common;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.internal.FileNames;

import picocli.CommandLine.Model.OptionSpec;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/// The `--class-path` option, with the syntax of `java --class-path`.
public final class ClassPathOption {

    public static final String NAME = "--class-path";

    /// The commands that load a user's model.
    public static final Set<String> SUPPORTING_COMMANDS =
            Set.of(
                    "window",
                    "list",
                    "check",
                    "resume",
                    "liveness",
                    "simulate",
                    "estimate",
                    "mutate",
                    "induct",
                    "infer",
                    "prove",
                    "trace",
                    "states",
                    "reduce",
                    "scenario",
                    "generate",
                    "run",
                    "cluster",
                    "conform");

    private ClassPathOption() {}

    public static OptionSpec optionSpec() {
        return OptionSpecs.valueOption(
                NAME, "PATH", "jars and class folders that the model uses, as for java");
    }

    /// Returns the entries as absolute paths, with wildcards expanded.
    public static List<Path> parseEntries(ParsedOptions options) {
        var entries = new ArrayList<Path>();
        for (var entry : splitEntries(options)) {
            try {
                for (var path : expandWildcard(entry)) {
                    if (!Files.isDirectory(path)) {
                        new ZipFile(path.toFile()).close();
                    }
                    entries.add(path.toAbsolutePath().normalize());
                }
            } catch (IOException | InvalidPathException _) {
                throw CommandFailure.usageError(
                        "a class path entry is not a readable jar or folder: " + entry,
                        "Check the entries of --class-path, which are separated by '%s'."
                                .formatted(File.pathSeparator));
            }
        }
        return entries;
    }

    /// Like [#parseEntries], but accepts entries that are missing or partly written.
    public static List<Path> listEntries(ParsedOptions options) {
        var entries = new ArrayList<Path>();
        for (var entry : splitEntries(options)) {
            try {
                expandWildcard(entry).forEach(it -> entries.add(it.toAbsolutePath().normalize()));
            } catch (IOException | UncheckedIOException _) {
                // A build has removed the folder, so the wildcard matches no jar.
            }
        }
        return entries;
    }

    private static Iterable<String> splitEntries(ParsedOptions options) {
        return Splitter.on(File.pathSeparatorChar)
                .omitEmptyStrings()
                .split(options.stringValue(NAME).orElse(""));
    }

    /// Returns the option's value in a form that is independent of the working directory.
    public static String absoluteClassPath(ParsedOptions options) {
        return parseEntries(options).stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<Path> expandWildcard(String entry) throws IOException {
        if (!entry.endsWith("*")) {
            return List.of(Path.of(entry));
        }
        try (var files = Files.list(Path.of(entry.substring(0, entry.length() - 1)))) {
            return files.filter(file -> FileNames.hasExtension(file.toString(), ".jar"))
                    .sorted()
                    .toList();
        }
    }
}
