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
/// @param stamps a hash of each file's size and modification time, or 0 if it is unreadable
record DependencyFiles(Map<Path, Integer> stamps) {

    static final DependencyFiles NOTHING = new DependencyFiles(Map.of());

    DependencyFiles {
        stamps = Map.copyOf(stamps);
    }

    /// @param editedFiles the files open in the editor, which are not watched here
    /// @param sources the files that the model was compiled from
    static DependencyFiles of(
            String modelNameOrPath, List<FileSnapshot> editedFiles, List<SourceFile> sources) {
        int colon = modelNameOrPath.lastIndexOf(':');
        var modelFile =
                path(modelNameOrPath)
                        .or(() -> path(modelNameOrPath.substring(0, Math.max(colon, 0))));
        if (modelFile.isEmpty()) {
            return NOTHING;
        }
        var variantFile =
                colon < 0
                        ? Optional.<Path>empty()
                        : path(
                                modelNameOrPath.substring(0, colon).replaceFirst("\\.java$", "")
                                        + "."
                                        + modelNameOrPath.substring(colon + 1)
                                        + ".variant");
        var editedNames = editedFiles.stream().map(FileSnapshot::name).toList();
        var files =
                Stream.of(
                                modelFile.stream(),
                                variantFile.stream(),
                                sources.stream().flatMap(file -> path(file.name()).stream()))
                        .flatMap(paths -> paths)
                        .filter(file ->
                                Files.isRegularFile(file) && !editedNames.contains("" + file))
                        .distinct()
                        .toList();
        return new DependencyFiles(stamps(files));
    }

    private static Optional<Path> path(String name) {
        try {
            return Optional.of(Path.of(name)).filter(path -> !name.isEmpty() && Files.exists(path));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /// Returns the current stamps of the same files.
    DependencyFiles refreshed() {
        return new DependencyFiles(stamps(List.copyOf(stamps.keySet())));
    }

    private static Map<Path, Integer> stamps(List<Path> files) {
        var stamps = new LinkedHashMap<Path, Integer>();
        for (var file : files) {
            stamps.put(file, stamp(file));
        }
        return stamps;
    }

    private static int stamp(Path file) {
        try {
            return Objects.hash(Files.size(file), Files.getLastModifiedTime(file));
        } catch (IOException _) {
            return 0;
        }
    }
}
