package dev.ironwright.explorer.checkpoint;

import java.io.File;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adjusts the paths of a saved command after its checkpoint was moved or copied.
///
/// A path relative to the checkpoint takes precedence, so a copied project uses its own files.
///
/// @param from the folder in which the checkpoint was written
/// @param to the folder in which it is now
record Relocation(Path from, Path to) {

    private static final String FOLDER = "folder";

    /// Records the checkpoint's location in its manifest.
    static Manifest mark(Manifest manifest, Path folder) {
        var subject = new LinkedHashMap<>(manifest.subject());
        subject.put(FOLDER, folder.toAbsolutePath().normalize().toString());
        return new Manifest(subject, manifest.request(), manifest.position(), manifest.counts());
    }

    /// Returns the manifest with paths that are valid for the checkpoint's current location.
    static Manifest apply(Manifest manifest, Path folder) {
        var arguments = manifest.request();
        if (arguments.isEmpty() || !folder.getFileSystem().equals(FileSystems.getDefault())) {
            return manifest;
        }
        var to = folder.toAbsolutePath().normalize();
        var from = asAbsolutePath(manifest.subject().getOrDefault(FOLDER, ""));
        var relocatedPaths =
                new ArrayList<>(
                        from.map(it -> new Relocation(it, to).relocateArguments(arguments))
                                .orElse(arguments));
        var model = withoutVariant(relocatedPaths.getFirst());
        var variant = relocatedPaths.getFirst().substring(model.length());
        asAbsolutePath(model)
                .filter(Files::notExists)
                .flatMap(missingPath -> findNear(to, missingPath))
                .ifPresent(found -> relocatedPaths.set(0, found + variant));
        return new Manifest(
                manifest.subject(), relocatedPaths, manifest.position(), manifest.counts());
    }

    /// Looks for a moved file near the checkpoint folder. Tries ever shorter suffixes of the
    /// file's old path, relative to the folder's parent and grandparent. This is needed for
    /// checkpoints of version 0.1.0, which did not record their own location.
    private static Optional<Path> findNear(Path folder, Path missingPath) {
        int nameCount = missingPath.getNameCount();
        for (int first = 0; first < nameCount; first++) {
            for (var ancestor : List.of("..", "../..")) {
                var path =
                        folder.resolve(ancestor)
                                .resolve(missingPath.subpath(first, nameCount))
                                .normalize();
                if (Files.exists(path)) {
                    return Optional.of(path);
                }
            }
        }
        return Optional.empty();
    }

    private List<String> relocateArguments(List<String> savedArguments) {
        var arguments = new ArrayList<>(savedArguments);
        var model = withoutVariant(savedArguments.getFirst());
        arguments.set(
                0,
                relocate(model, Relocation::hasSources)
                        + savedArguments.getFirst().substring(model.length()));
        boolean projectMoved = !arguments.equals(savedArguments);
        for (int i = 2; i < savedArguments.size(); i++) {
            var value = savedArguments.get(i);
            switch (savedArguments.get(i - 1)) {
                case "--class-path" -> arguments.set(i, relocateClassPath(value));
                case "--trace", "--scenario" -> {
                    if (projectMoved
                            || asAbsolutePath(value).filter(Relocation::parentExists).isEmpty()) {
                        arguments.set(i, relocate(value, Relocation::parentExists));
                    }
                }
                default -> {}
            }
        }
        return arguments;
    }

    private String relocateClassPath(String entries) {
        return Stream.of(entries.split(File.pathSeparator))
                .map(entry ->
                        relocate(
                                entry,
                                entry.endsWith("*") ? Relocation::parentExists : Files::exists))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private String relocate(String path, Predicate<Path> isUsable) {
        return asAbsolutePath(path)
                .filter(old -> old.startsWith(from.getRoot()))
                .map(old -> to.resolve(from.relativize(old)).normalize())
                .filter(isUsable)
                .map(Path::toString)
                .orElse(path);
    }

    /// Returns true if the path is an existing file, or a folder that contains Java sources.
    /// Mere existence is too weak a test for a folder: the path may name the checkpoint's
    /// parent folder, which always exists.
    private static boolean hasSources(Path model) {
        var sources =
                model.toFile().list((_, name) -> name.endsWith(".java") || name.equals("src"));
        return sources == null ? Files.exists(model) : sources.length > 0;
    }

    private static boolean parentExists(Path file) {
        return Files.isDirectory(file.resolveSibling(""));
    }

    private static String withoutVariant(String model) {
        return model.replaceFirst(":[^:/\\\\]*$", "");
    }

    private static Optional<Path> asAbsolutePath(String path) {
        try {
            return Optional.of(Path.of(path)).filter(Path::isAbsolute);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
