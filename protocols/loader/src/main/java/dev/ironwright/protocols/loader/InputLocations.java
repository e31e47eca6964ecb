package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.source.FileVersion;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The absolute paths at which the loader looks for a model's files. They need not exist.
///
/// @param modelPath the model's file, folder or jar
/// @param sourceFolders the folders that the loader searches for more sources
/// @param libraries the jars and class folders
record InputLocations(Path modelPath, Set<Path> sourceFolders, List<Path> libraries) {

    /// Files that a check may write into a class folder, and that must not start another one.
    private static final Pattern OUTPUT_FILE = Pattern.compile("\\.(itf\\.json|scenario|log)$");

    /// Returns all files that may be inputs, and the subfolders that may be new packages.
    Map<Path, FileVersion> scan() {
        var files = scanLibraries();
        addFiles(modelPath, Integer.MAX_VALUE, InputLocations::isSourceOrVariant, files);
        for (var folder : sourceFolders) {
            addFiles(folder, 1, it -> isSourceOrVariant(it) || Files.isDirectory(it), files);
        }
        return files;
    }

    /// Returns the jars, and the classes and resources in class folders.
    Map<Path, FileVersion> scanLibraries() {
        var files = new HashMap<Path, FileVersion>();
        for (var library : libraries) {
            boolean hasUnrelatedFiles =
                    modelPath.startsWith(library)
                            || Path.of("").toAbsolutePath().startsWith(library);
            Predicate<Path> isInput =
                    hasUnrelatedFiles
                            ? file -> file.toString().endsWith(".class")
                            : file -> !OUTPUT_FILE.matcher(file.toString()).find();
            addFiles(library, Integer.MAX_VALUE, isInput, files);
        }
        return files;
    }

    private static boolean isSourceOrVariant(Path file) {
        var name = String.valueOf(file.getFileName());
        return SourceReader.isSource(name) || SourceReader.isVariant(name);
    }

    private static boolean isHidden(Path path) {
        return String.valueOf(path.getFileName()).startsWith(".");
    }

    private static void addFiles(
            Path root, int depth, Predicate<Path> filter, Map<Path, FileVersion> files) {
        var visitor =
                new SimpleFileVisitor<Path>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path folder, BasicFileAttributes attributes) {
                        return isHidden(folder) && !folder.equals(root)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (file.equals(root) || !isHidden(file) && filter.test(file)) {
                            files.computeIfAbsent(file, FileVersion::of);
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
}
