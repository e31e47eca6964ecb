package dev.ironwright.workbench.source;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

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
/// @param changeHashesByFile a hash of each file's size and modification time, or 0 if it is
///     unreadable
record DependencyFiles(Map<Path, Integer> changeHashesByFile) {

    static final DependencyFiles NONE = new DependencyFiles(Map.of());

    DependencyFiles {
        changeHashesByFile = Map.copyOf(changeHashesByFile);
    }

    /// @param editedFiles the files open in the editor, which are not watched here
    /// @param sources the files that the model was compiled from
    static DependencyFiles of(
            String modelNameOrPath, List<FileSnapshot> editedFiles, List<SourceFile> sources) {
        int colonIndex = modelNameOrPath.lastIndexOf(':');
        var modelFile =
                existingPath(modelNameOrPath)
                        .or(() ->
                                existingPath(
                                        modelNameOrPath.substring(0, Math.max(colonIndex, 0))));
        if (modelFile.isEmpty()) {
            return NONE;
        }
        var variantFiles =
                colonIndex < 0
                        ? Stream.<Path>empty()
                        : variantFiles(modelFile.get(), modelNameOrPath.substring(colonIndex + 1));
        var editedNames = editedFiles.stream().map(FileSnapshot::fileName).toList();
        var watchedFiles =
                Stream.of(
                                modelFile.stream(),
                                variantFiles,
                                sources.stream()
                                        .flatMap(file -> existingPath(file.name()).stream()))
                        .flatMap(pathStream -> pathStream)
                        .filter(file ->
                                Files.isRegularFile(file) && !editedNames.contains("" + file))
                        .distinct()
                        .toList();
        return new DependencyFiles(computeChangeHashes(watchedFiles));
    }

    /// Returns the files next to a model's file that define one of its variants.
    private static Stream<Path> variantFiles(Path modelFile, String variantName) {
        var modelName =
                FileNames.withoutExtension(String.valueOf(modelFile.getFileName()), ".java");
        var siblingNames = modelFile.toAbsolutePath().resolveSibling("").toFile().list();
        return Stream.ofNullable(siblingNames)
                .flatMap(Stream::of)
                .filter(name -> name.startsWith(modelName + "."))
                .filter(name -> SourceReader.isVariantNamed(name, variantName))
                .map(modelFile::resolveSibling);
    }

    private static Optional<Path> existingPath(String name) {
        try {
            return Optional.of(Path.of(name)).filter(path -> !name.isEmpty() && Files.exists(path));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /// Returns the current stamps of the same files.
    DependencyFiles withCurrentHashes() {
        return new DependencyFiles(computeChangeHashes(List.copyOf(changeHashesByFile.keySet())));
    }

    private static Map<Path, Integer> computeChangeHashes(List<Path> files) {
        var changeHashesByFile = new LinkedHashMap<Path, Integer>();
        for (var file : files) {
            changeHashesByFile.put(file, changeHash(file));
        }
        return changeHashesByFile;
    }

    private static int changeHash(Path file) {
        try {
            return Objects.hash(Files.size(file), Files.getLastModifiedTime(file));
        } catch (IOException _) {
            return 0;
        }
    }
}
