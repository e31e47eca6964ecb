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
/// @param classes the class files by binary name, excluding libraries that Ironwright provides
/// @param sources the Java files in the jar, if any
public record Jar(Map<String, byte[]> classes, List<SourceFile> sources) {

    /// The packages that Ironwright provides. A jar's copies are ignored, because they would
    /// be incompatible with Ironwright's own classes.
    private static final List<String> PROVIDED_PACKAGES =
            List.of(
                    "dev.ironwright.protocols.",
                    "com.google.common.",
                    "org.jspecify.",
                    "org.pcollections.");

    public static Jar read(Path file) {
        return withRoot(
                file,
                root ->
                        new Jar(
                                classes(root),
                                SourceReader.below(root, SourceReader::isSource).stream()
                                        .filter(path -> !path.startsWith("/META-INF"))
                                        .map(path -> SourceReader.read(path, nameIn(root, path)))
                                        .toList()));
    }

    /// Opens a jar as a file system, and applies `reader` to its root folder.
    static <T> T withRoot(Path jar, Function<Path, T> reader) {
        try (var files = FileSystems.newFileSystem(jar)) {
            return reader.apply(files.getPath("/"));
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
    static Map<String, byte[]> classes(Path root) {
        var classes = new HashMap<String, byte[]>();
        for (var path : SourceReader.below(root, Jar::isClass)) {
            var file = nameIn(root, path);
            var name = file.substring(0, file.length() - ".class".length()).replace('/', '.');
            if (PROVIDED_PACKAGES.stream().noneMatch(name::startsWith)) {
                classes.put(name, bytes(path));
            }
        }
        return classes;
    }

    /// Returns true for a class file, except `module-info.class` and the version-specific
    /// classes under `META-INF`.
    private static boolean isClass(Path path) {
        return path.toString().endsWith(".class")
                && !path.endsWith("module-info.class")
                && !path.startsWith("/META-INF");
    }

    private static String nameIn(Path root, Path path) {
        return root.relativize(path).toString().replace(root.getFileSystem().getSeparator(), "/");
    }

    private static byte[] bytes(Path path) {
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
