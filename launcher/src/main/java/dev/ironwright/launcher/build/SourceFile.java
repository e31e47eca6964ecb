package dev.ironwright.launcher.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An input of the build: a POM, a Java file or a resource.
///
/// @param path the path from the root of the checkout, with slashes
record SourceFile(String path) {

    private static final String MAIN = "/src/main/";
    private static final String JAVA = "java/";
    private static final String RESOURCES = "resources/";

    /// Users' projects in the checkout are outside these folders.
    private static final List<String> TOP_LEVEL_MODULES =
            List.of("explorer", "invariants", "launcher", "protocols", "samples", "workbench-ui");

    /// The window's resources outside its module, and their names in its jar, as in its POM.
    static final Map<String, String> WINDOW_RESOURCES =
            Map.of(
                    "docs",
                    "dev/ironwright/workbench/manual/pages",
                    "samples/tutorial/Failover.java",
                    "dev/ironwright/workbench/tutorial/Failover.java");

    /// Returns all inputs of a checkout's build.
    static List<SourceFile> list(Path root) throws IOException {
        var paths = new ArrayList<>(List.of(root.resolve("pom.xml")));
        var trees = new ArrayList<>(WINDOW_RESOURCES.keySet().stream().map(root::resolve).toList());
        for (var module : modules(root)) {
            paths.add(module.resolve("pom.xml"));
            trees.add(module.resolve("src/main"));
        }
        for (var tree : trees) {
            if (Files.exists(tree)) {
                try (var files = Files.walk(tree, FileVisitOption.FOLLOW_LINKS)) {
                    files.filter(Files::isRegularFile).forEach(paths::add);
                }
            }
        }
        return paths.stream()
                .map(it -> root.relativize(it).toString().replace(File.separatorChar, '/'))
                .filter(it -> !it.startsWith("docs/internals/"))
                .map(SourceFile::new)
                // Editors keep their backups next to the sources.
                .filter(it -> !it.path.endsWith("~") && !it.path.endsWith(".swp"))
                .filter(it -> it.isJava() || !it.isUnder(JAVA))
                .toList();
    }

    /// Returns the folders of all modules.
    static List<Path> modules(Path root) throws IOException {
        var modules = new ArrayList<Path>();
        for (var top : TOP_LEVEL_MODULES.stream().map(root::resolve).toList()) {
            if (Files.isDirectory(top)) {
                try (var folders = Files.walk(top, 1)) {
                    folders.filter(it -> Files.exists(it.resolve("pom.xml"))).forEach(modules::add);
                }
            }
        }
        return modules;
    }

    /// Returns the Java file with the given [#name()].
    static SourceFile java(String module, String name) {
        return new SourceFile(module + MAIN + JAVA + name);
    }

    Path in(Path root) {
        return root.resolve(path);
    }

    /// Returns the folder of the file's module, which is empty for the root POM.
    String module() {
        if (nameInWindow().isPresent()) {
            return "workbench-ui";
        }
        int end = path.contains(MAIN) ? path.indexOf(MAIN) : path.lastIndexOf('/');
        return path.substring(0, Math.max(0, end));
    }

    boolean isJava() {
        return isUnder(JAVA) && path.endsWith(".java");
    }

    boolean isResource() {
        return isUnder(RESOURCES) || nameInWindow().isPresent();
    }

    /// Returns the path of a Java file or a resource within its source folder or its jar.
    String name() {
        int end = path.indexOf('/', module().length() + MAIN.length());
        return nameInWindow().orElse(path.substring(end + 1));
    }

    private Optional<String> nameInWindow() {
        return WINDOW_RESOURCES.keySet().stream()
                .filter(path::startsWith)
                .findFirst()
                .map(prefix -> WINDOW_RESOURCES.get(prefix) + path.substring(prefix.length()));
    }

    private boolean isUnder(String sourceFolder) {
        return path.startsWith(module() + MAIN + sourceFolder);
    }
}
