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

    /// Returns the line by which a POM names a module.
    static String artifact(String module) {
        return "<artifactId>ironwright-" + module + "</artifactId>\n";
    }

    void commit() throws Exception {
        run(
                0,
                "git add . && git -c user.name=a -c user.email=a@b -c commit.gpgSign=false commit"
                        + " -m a");
    }

    /// Runs a shell command, checks its exit status and returns its output. Programs in
    /// the folder `bin` take precedence.
    String run(int expectedStatus, String command) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH; " + command);
        // These belong to the enclosing Git hook or CI run.
        builder.environment().keySet().removeIf(name -> name.matches("(GIT|GITHUB|CI|TESTS)_.*"));
        var process = builder.directory(root.toFile()).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expectedStatus, process.waitFor(), output);
        return output.strip();
    }
}
