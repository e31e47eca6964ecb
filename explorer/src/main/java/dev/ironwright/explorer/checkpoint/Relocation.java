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
        var words = manifest.request();
        if (words.isEmpty() || !folder.getFileSystem().equals(FileSystems.getDefault())) {
            return manifest;
        }
        var to = folder.toAbsolutePath().normalize();
        var from = absolute(manifest.subject().getOrDefault(FOLDER, ""));
        var moved =
                new ArrayList<>(from.map(it -> new Relocation(it, to).words(words)).orElse(words));
        var model = withoutVariant(moved.getFirst());
        var variant = moved.getFirst().substring(model.length());
        absolute(model)
                .filter(Files::notExists)
                .flatMap(missing -> findNear(to, missing))
                .ifPresent(found -> moved.set(0, found + variant));
        return new Manifest(manifest.subject(), moved, manifest.position(), manifest.counts());
    }

    /// Looks for a path's longest suffix next to the checkpoint. Version 0.1.0 saved no folder.
    private static Optional<Path> findNear(Path folder, Path missing) {
        int names = missing.getNameCount();
        for (int first = 0; first < names; first++) {
            for (var up : List.of("..", "../..")) {
                var path = folder.resolve(up).resolve(missing.subpath(first, names)).normalize();
                if (Files.exists(path)) {
                    return Optional.of(path);
                }
            }
        }
        return Optional.empty();
    }

    private List<String> words(List<String> saved) {
        var words = new ArrayList<>(saved);
        var model = withoutVariant(saved.getFirst());
        words.set(
                0,
                move(model, Relocation::hasSources) + saved.getFirst().substring(model.length()));
        boolean projectMoved = !words.equals(saved);
        for (int i = 2; i < saved.size(); i++) {
            var value = saved.get(i);
            switch (saved.get(i - 1)) {
                case "--class-path" -> words.set(i, classPath(value));
                case "--trace", "--scenario" -> {
                    if (projectMoved || absolute(value).filter(Relocation::hasFolder).isEmpty()) {
                        words.set(i, move(value, Relocation::hasFolder));
                    }
                }
                default -> {}
            }
        }
        return words;
    }

    private String classPath(String entries) {
        return Stream.of(entries.split(File.pathSeparator))
                .map(entry ->
                        move(entry, entry.endsWith("*") ? Relocation::hasFolder : Files::exists))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private String move(String path, Predicate<Path> usable) {
        return absolute(path)
                .filter(old -> old.startsWith(from.getRoot()))
                .map(old -> to.resolve(from.relativize(old)).normalize())
                .filter(usable)
                .map(Path::toString)
                .orElse(path);
    }

    /// A model's folder may be the checkpoint's parent, which exists wherever that is moved.
    private static boolean hasSources(Path model) {
        var sources =
                model.toFile().list((_, name) -> name.endsWith(".java") || name.equals("src"));
        return sources == null ? Files.exists(model) : sources.length > 0;
    }

    private static boolean hasFolder(Path file) {
        return Files.isDirectory(file.resolveSibling(""));
    }

    private static String withoutVariant(String model) {
        return model.replaceFirst(":[^:/\\\\]*$", "");
    }

    private static Optional<Path> absolute(String path) {
        try {
            return Optional.of(Path.of(path)).filter(Path::isAbsolute);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
