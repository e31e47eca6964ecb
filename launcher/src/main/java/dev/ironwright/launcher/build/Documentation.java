package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The course and the manual, with the pages and models that they refer to. A package has them at
/// the same paths as a checkout, so that their links and commands work in both.
public final class Documentation {

    private static final Pattern RELATIVE_LINK_PATTERN =
            Pattern.compile("]\\(([\\w./-]+)(#[^)\\s]*)?\\)");

    private Documentation() {}

    /// Returns the files, relative to the root of a checkout or package.
    public static List<Path> documentationFiles(Path root) throws IOException {
        var files = new ArrayList<>(List.of(Path.of("samples", "README.md")));
        for (var folder : List.of("course", "docs", "samples/recipes", "samples/replacement")) {
            files.addAll(filesUnder(root, folder, _ -> true));
        }
        files.addAll(filesUnder(root, "samples/src/main/java", file -> file.endsWith("README.md")));
        for (int i = 0; i < files.size(); i++) {
            linkedFiles(root, files.get(i)).stream()
                    .filter(it -> !files.contains(it))
                    .forEach(files::add);
        }
        return files;
    }

    /// Returns the files that a page links to, including those in linked folders.
    private static List<Path> linkedFiles(Path root, Path pageFile) throws IOException {
        var files = new ArrayList<Path>();
        if (pageFile.toString().endsWith(".md")) {
            var text =
                    new String(Files.readAllBytes(root.resolve(pageFile)), StandardCharsets.UTF_8);
            for (var linkMatch : RELATIVE_LINK_PATTERN.matcher(text).results().toList()) {
                var linkTarget = pageFile.resolveSibling(linkMatch.group(1)).normalize();
                if (!linkTarget.isAbsolute()
                        && !linkTarget.startsWith("..")
                        && !linkTarget.toString().isEmpty()
                        && Files.exists(root.resolve(linkTarget))) {
                    files.addAll(filesUnder(root, linkTarget.toString(), _ -> true));
                }
            }
        }
        return files;
    }

    private static List<Path> filesUnder(Path root, String folder, Predicate<Path> filter)
            throws IOException {
        try (var files = Files.walk(root.resolve(folder))) {
            return files.filter(Files::isRegularFile)
                    .filter(filter)
                    .map(root::relativize)
                    .sorted()
                    .toList();
        }
    }
}
