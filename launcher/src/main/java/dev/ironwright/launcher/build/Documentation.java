package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The course and the manual, with the pages and models that they refer to. A package has them at
/// the same paths as a checkout, so that their links and commands work in both.
public final class Documentation {

    private Documentation() {}

    /// Returns the files, relative to the root of a checkout or package.
    public static List<Path> files(Path root) throws IOException {
        var files = new ArrayList<>(List.of(Path.of("samples", "README.md")));
        for (var folder : List.of("course", "docs", "samples/replacement")) {
            files.addAll(below(root, folder, _ -> true));
        }
        files.addAll(below(root, "samples/src/main/java", file -> file.endsWith("README.md")));
        return files;
    }

    private static List<Path> below(Path root, String folder, Predicate<Path> wanted)
            throws IOException {
        try (var files = Files.walk(root.resolve(folder))) {
            return files.filter(Files::isRegularFile)
                    .filter(wanted)
                    .map(root::relativize)
                    .sorted()
                    .toList();
        }
    }
}
