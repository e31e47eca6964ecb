package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.SourceFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Detects changes to a model's dependencies outside the editor, such as jars and variant
/// files.
///
/// @param contents a hash of each file's size and modification time, or 0 if it is unreadable
record DependencyFiles(Map<Path, Integer> contents) {

    static final DependencyFiles NOTHING = new DependencyFiles(Map.of());

    DependencyFiles {
        contents = Map.copyOf(contents);
    }

    /// @param edited what the editor has, which is not looked at here
    /// @param sources what the model was compiled from
    static DependencyFiles of(String spec, List<FileSnapshot> edited, List<SourceFile> sources) {
        int colon = spec.lastIndexOf(':');
        var named = path(spec).or(() -> path(spec.substring(0, Math.max(colon, 0))));
        if (named.isEmpty()) {
            return NOTHING;
        }
        var bug =
                colon < 0
                        ? Optional.<Path>empty()
                        : path(
                                spec.substring(0, colon).replaceFirst("\\.java$", "")
                                        + "."
                                        + spec.substring(colon + 1)
                                        + ".variant");
        var known = edited.stream().map(FileSnapshot::name).toList();
        var files =
                Stream.of(
                                named.stream(),
                                bug.stream(),
                                sources.stream().flatMap(file -> path(file.name()).stream()))
                        .flatMap(all -> all)
                        .filter(file -> Files.isRegularFile(file) && !known.contains("" + file))
                        .distinct()
                        .toList();
        return new DependencyFiles(contents(files));
    }

    private static Optional<Path> path(String name) {
        try {
            return Optional.of(Path.of(name)).filter(path -> !name.isEmpty() && Files.exists(path));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /// The same files, as they are now.
    DependencyFiles now() {
        return new DependencyFiles(contents(List.copyOf(contents.keySet())));
    }

    private static Map<Path, Integer> contents(List<Path> files) {
        var contents = new LinkedHashMap<Path, Integer>();
        for (var file : files) {
            contents.put(file, content(file));
        }
        return contents;
    }

    private static int content(Path file) {
        try {
            return Objects.hash(Files.size(file), Files.getLastModifiedTime(file));
        } catch (IOException _) {
            return 0;
        }
    }
}
