package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.SourceFile;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The contents of a jar that contains a model.
///
/// @param classFiles the class files by binary name, excluding libraries that Ironwright provides
/// @param sources the Java files in the jar, if any
public record Jar(Map<String, byte[]> classFiles, List<SourceFile> sources) {

    /// The packages that Ironwright provides. A jar's copies are ignored, because they would
    /// be incompatible with Ironwright's own classes.
    private static final List<String> PROVIDED_PACKAGES =
            List.of(
                    "dev.ironwright.protocols.",
                    "com.google.common.",
                    "org.jspecify.",
                    "org.pcollections.");

    public static Jar read(Path file) {
        return withRootFolder(
                file,
                root ->
                        new Jar(
                                classFilesUnder(root),
                                SourceReader.listFilesRecursively(root, SourceReader::isSource)
                                        .stream()
                                        .filter(path -> !path.startsWith("/META-INF"))
                                        .map(path ->
                                                SourceReader.read(path, relativeName(root, path)))
                                        .toList()));
    }

    /// Opens a jar as a file system, and applies `rootReader` to its root folder.
    static <T> T withRootFolder(Path jar, Function<Path, T> rootReader) {
        try (var jarFileSystem = FileSystems.newFileSystem(jar)) {
            return rootReader.apply(jarFileSystem.getPath("/"));
        } catch (NoSuchFileException e) {
            throw new LoadException("no such file: " + jar, e);
        } catch (IOException | ProviderNotFoundException e) {
            throw new LoadException(
                    "the jar cannot be read: %s (%s); check that it is a valid jar file"
                            .formatted(jar, e.getMessage()),
                    e);
        }
    }

    /// The class files below the root of a jar or folder, by binary name.
    static Map<String, byte[]> classFilesUnder(Path root) {
        var classFiles = new HashMap<String, byte[]>();
        for (var path : SourceReader.listFilesRecursively(root, Jar::isClassFile)) {
            var relativeName = relativeName(root, path);
            var binaryName =
                    relativeName
                            .substring(0, relativeName.length() - ".class".length())
                            .replace('/', '.');
            if (PROVIDED_PACKAGES.stream().noneMatch(binaryName::startsWith)) {
                classFiles.put(binaryName, readBytes(path));
            }
        }
        return classFiles;
    }

    /// Returns true for a class file, except `module-info.class` and the version-specific
    /// classes under `META-INF`.
    private static boolean isClassFile(Path path) {
        return path.toString().endsWith(".class")
                && !path.endsWith("module-info.class")
                && !path.startsWith("/META-INF");
    }

    private static String relativeName(Path root, Path path) {
        return root.relativize(path).toString().replace(root.getFileSystem().getSeparator(), "/");
    }

    private static byte[] readBytes(Path path) {
        try {
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw new LoadException(
                    "the jar cannot be read at the entry %s (%s); rebuild the jar"
                            .formatted(path, e.getMessage()),
                    e);
        }
    }
}
