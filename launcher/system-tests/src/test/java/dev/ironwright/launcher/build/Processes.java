package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/// Runs the programs that the packaging tests need.
final class Processes {

    static final Path ROOT = Path.of(System.getProperty("tests.root"));

    private Processes() {}

    /// Asserts that a command succeeds, and returns its output.
    static String run(Path folder, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment()
                .keySet()
                .removeAll(List.of("JAVA_HOME", "JAVA_TOOL_OPTIONS", "GITHUB_REF_TYPE"));
        // Packages under test must not leave caches in the home folder.
        builder.environment().put("IRONWRIGHT_START_CACHE", "off");
        builder.environment().putAll(environment);
        var process = builder.redirectErrorStream(true).start();
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            var output = String.join("\n", out.lines().toList());
            assertEquals(0, process.waitFor(), output);
            return output;
        }
    }

    /// Asserts that Maven printed no warning about a project.
    static void assertNoMavenWarnings(String output) {
        // Maven also warns if a mirror of Maven Central refuses the optional list of its prefixes.
        var warnings =
                output.lines()
                        .filter(it -> it.contains("[WARNING]"))
                        .filter(it -> !it.contains("/.meta/prefixes.txt from/to central "))
                        .toList();
        assertEquals(List.of(), warnings, output);
    }

    /// Copies the sources into a folder. A build in [#ROOT] would replace the developer's own.
    static Path copyCheckout(Path folder) throws IOException {
        var checkout = folder.resolve("checkout");
        copy(ROOT, checkout);
        return checkout;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        if (Files.isDirectory(from)) {
            for (var name : from.toFile().list()) {
                if (!name.equals("target") && !name.equals(".git")) {
                    copy(from.resolve(name), to.resolve(name));
                }
            }
        }
    }

    /// Returns the names of the files in and below a folder.
    static List<String> fileNames(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
