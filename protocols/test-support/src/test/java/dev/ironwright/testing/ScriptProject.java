package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary Git repository with copies of some of the build's scripts.
record ScriptProject(Path root) {
    static ScriptProject create(Path root, String... scripts) throws Exception {
        var project = new ScriptProject(root);
        for (var script : scripts) {
            project.write(script, Files.readString(Path.of("../..", script)));
        }
        project.write(".gitignore", "target/\n");
        project.run(0, "git init && chmod +x " + String.join(" ", scripts));
        return project;
    }

    void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /// Runs a shell command, checks its exit status and returns its output.
    String run(int expectedStatus, String command) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", command);
        // In a Git hook, these would select the enclosing repository.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        var process = builder.directory(root.toFile()).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expectedStatus, process.waitFor(), output);
        return output.strip();
    }
}
