package dev.ironwright.protocols.loader;

import com.google.common.collect.Maps;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Detects when a file of a model is saved, added or removed. Not thread-safe, and for internal
/// use; this class is not public API.
///
/// It compares file attributes by name, which works on every file system and with editors that
/// save by renaming.
public final class ModelFileChanges {
    private final String modelName;
    private final Path modelPath;
    private final boolean hasVariant;

    /// The files and folder trees that are read whole.
    private final List<Path> roots = new ArrayList<>();

    /// The folders that have had a source of the model.
    private final Set<Path> sourceFolders = new HashSet<>();

    private Map<Path, Stamp> nearbyFiles;
    private Map<Path, Stamp> modelFiles;
    private boolean isSaveInProgress;

    private record Stamp(long size, FileTime modified, @Nullable Object fileKey) {}

    private ModelFileChanges(
            String modelName, Path path, boolean hasVariant, List<Path> classPath) {
        this.modelName = modelName;
        this.hasVariant = hasVariant;
        modelPath = absolute(path);
        roots.add(modelPath);
        classPath.forEach(entry -> roots.add(absolute(entry)));
        if (!Files.isDirectory(modelPath)) {
            sourceFolders.add(modelPath.resolveSibling(""));
        }
        nearbyFiles = Map.of();
        modelFiles = findModelFiles();
    }

    /// Starts from the current files of a model. Returns empty for a built-in model.
    ///
    /// @throws LoadException if there is no such model
    public static Optional<ModelFileChanges> of(String modelName, List<Path> classPath) {
        return switch (ModelName.parse(modelName, Library.builtIn())) {
            case ModelName.BuiltIn _ -> Optional.empty();
            case ModelName.JavaFile(var path, var variant) ->
                    Optional.of(
                            new ModelFileChanges(modelName, path, variant.isPresent(), classPath));
            case ModelName.Folder(var path, var variant) ->
                    Optional.of(
                            new ModelFileChanges(modelName, path, variant.isPresent(), classPath));
            case ModelName.JarFile(var path) ->
                    Optional.of(new ModelFileChanges(modelName, path, false, classPath));
        };
    }

    /// Returns true once for each change, as soon as two calls in a row have seen the same files.
    public boolean poll() {
        var files = scan();
        if (!files.equals(nearbyFiles)) {
            nearbyFiles = files;
            isSaveInProgress = true;
            return false;
        }
        if (!isSaveInProgress) {
            return false;
        }
        isSaveInProgress = false;
        var earlierFiles = modelFiles;
        modelFiles = findModelFiles();
        return !modelFiles.equals(earlierFiles);
    }

    private Map<Path, Stamp> findModelFiles() {
        try {
            var sources =
                    Loader.sources(modelName).files().stream()
                            .map(file -> absolute(Path.of(file.name())))
                            .collect(Collectors.toSet());
            sources.forEach(file -> sourceFolders.add(file.resolveSibling("")));
            return Maps.filterKeys(
                    scan(), file -> sources.contains(file) || !hasExtension(file, ".java"));
        } catch (LoadException | UncheckedIOException _) {
            return scan(); // Any of these files may be the one to repair.
        }
    }

    private Map<Path, Stamp> scan() {
        var files = new HashMap<Path, Stamp>();
        for (var root : roots) {
            var extension = root.equals(modelPath) ? ".java" : ".class";
            addFiles(root, Integer.MAX_VALUE, extension, files);
        }
        sourceFolders.forEach(folder -> addFiles(folder, 1, ".java", files));
        return files;
    }

    private void addFiles(Path root, int depth, String extension, Map<Path, Stamp> files) {
        var visitor =
                new SimpleFileVisitor<Path>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path folder, BasicFileAttributes attributes) {
                        boolean isHidden = String.valueOf(folder.getFileName()).startsWith(".");
                        return isHidden && !folder.equals(root)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (attributes.isRegularFile()
                                && (file.equals(root)
                                        || hasExtension(file, extension)
                                        || hasVariant && hasExtension(file, ".variant"))) {
                            files.put(
                                    file,
                                    new Stamp(
                                            attributes.size(),
                                            attributes.lastModifiedTime(),
                                            attributes.fileKey()));
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                };
        try {
            Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), depth, visitor);
        } catch (IOException _) {
            // A folder has just been removed. The next scan will differ from this one.
        }
    }

    private static boolean hasExtension(Path file, String extension) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(extension);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
