package dev.ironwright.protocols.loader;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/// Resolves the model name stored in a trace, scenario or checkpoint independently of the
/// working directory. Built-in names take precedence over paths.
public final class ModelPlace {

    private ModelPlace() {}

    /// Returns a built-in name unchanged, a file name as an absolute path, or empty if the
    /// model does not exist.
    ///
    /// @param folder the base of relative paths
    /// @param spec a name accepted by [Loader#load], with or without a variant
    public static Optional<String> in(Path folder, String spec) {
        if (isBuiltIn(spec)) {
            return Optional.of(spec);
        }
        int colon = spec.lastIndexOf(':');
        return path(folder, spec)
                .or(() ->
                        colon <= 0
                                ? Optional.empty()
                                : path(folder, spec.substring(0, colon))
                                        .map(path -> path + spec.substring(colon)));
    }

    /// Resolves a model named in `file`, first in the working directory and then next to the
    /// file. Returns `spec` unchanged if the model is not found.
    public static String beside(Path file, String spec) {
        var here = Path.of("").toAbsolutePath();
        var folder = here.resolve(file).resolveSibling("");
        var name = spec.substring(Math.max(spec.lastIndexOf('/'), spec.lastIndexOf('\\')) + 1);
        return in(here, spec).isPresent()
                ? spec
                : in(folder, spec).or(() -> in(folder, name)).orElse(spec);
    }

    /// True of the name of a built-in protocol, or of a variant of one.
    public static boolean isBuiltIn(String spec) {
        int colon = spec.lastIndexOf(':');
        var library = Library.builtIn();
        return library.entry(spec).isPresent()
                || colon > 0 && library.entry(spec.substring(0, colon)).isPresent();
    }

    private static Optional<String> path(Path folder, String path) {
        try {
            return Optional.of(folder.resolve(path))
                    .filter(Files::exists)
                    .map(found -> found.toAbsolutePath().normalize().toString());
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
