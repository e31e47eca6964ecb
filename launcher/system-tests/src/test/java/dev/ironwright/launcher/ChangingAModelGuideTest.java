package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GeneratedServers;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Follows `docs/operations.md`, with the application and each client in its own process.
@Tag("extended")
class ChangingAModelGuideTest {

    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final Map<String, List<String>> javaByJar = new HashMap<>();
    private String guide = "";

    @TempDir private Path folder;

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (var process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void applicationKeepsItsDataAndItsClients() throws IOException {
        guide = ManualPages.section("operations", "Changing a running application");
        assertTimeoutPreemptively(Duration.ofMinutes(10), this::followTheGuide);
    }

    private void followTheGuide() throws Exception {
        var source = ModelVersions.todo();
        assertFalse(generate(source).contains("Upgrade"));
        Files.writeString(
                folder.resolve("todo/src/main/java/todo/Board.java"), blocks("java").getFirst());
        BankCluster.writeConfiguration(folder.resolve("todo"), 1);
        build("v1.jar");
        var first = start("v1.jar", "todo.Board");
        assertContains("tasks=1]", request("v1.jar", "Append shopping"));
        awaitLine(first, "[Task[text=shopping]]");

        for (var diff : blocks("diff")) {
            var before = diff.replaceAll("(?m)^\\+.*\n|^.", "");
            source = ModelVersions.edited(source, before, diff.replaceAll("(?m)^-.*\n|^.", ""));
        }
        var report = generate(source, "--keep").replaceAll("\\s+", " ");
        assertContains(blocks("text").getFirst().replaceAll("\\s+", " "), report);
        build("v2.jar");
        assertContains(
                quoted("the server has no request Urgent"), request("v2.jar", "Urgent taxes"));
        first.toHandle().destroy();
        first.waitFor();

        awaitLine(start("v2.jar", "todo.Board"), "[Task[priority=1, text=shopping]]");
        assertContains(quoted("tasks=2]"), request("v2.jar", "Urgent taxes"));
        assertContains("tasks=2]", request("v1.jar", "Count"));
    }

    private List<String> blocks(String language) {
        return ManualPages.codeBlocksIn(guide, language);
    }

    private String quoted(String text) {
        assertContains(text, guide);
        return text;
    }

    private String generate(String source, String... options) throws IOException {
        var model = Files.writeString(folder.resolve("Todo.java"), source);
        var words =
                Stream.concat(
                        Stream.of("generate", "" + model, "--out", "" + folder.resolve("todo")),
                        Stream.of(options));
        var run = Run.of(words.toArray(String[]::new));
        assertEquals(0, run.exit(), run::toString);
        return run.out();
    }

    /// Compiles the exported sources, which stand for the jar that Maven builds.
    private void build(String jar) throws IOException {
        var root = folder.resolve("todo");
        var files = new ArrayList<GeneratedFile>();
        try (var paths = Files.walk(root.resolve("src/main/java"))) {
            for (var path : paths.filter(Files::isRegularFile).toList()) {
                files.add(
                        new GeneratedFile(
                                root.relativize(path).toString().replace('\\', '/'),
                                Files.readString(path)));
            }
        }
        var project = new GeneratedProject("todo", files, Map.of(), Map.of(), Map.of());
        var command = GeneratedServers.compile(project, folder.resolve(jar + ".classes")).command();
        javaByJar.put(jar, command.subList(0, command.indexOf("-cp") + 2));
    }

    private Process start(String jar, String arguments) throws IOException {
        var words = new ArrayList<>(javaByJar.get(jar));
        words.addAll(List.of(arguments.split(" ", -1)));
        processes.add(
                new ProcessBuilder(words)
                        .directory(folder.resolve("todo").toFile())
                        .redirectErrorStream(true)
                        .start());
        return processes.getLast();
    }

    private String request(String jar, String request) throws IOException {
        assertContains("java -jar " + jar + " request " + request, guide);
        return start(jar, "todo.TodoServer request " + request + " --timeout 120s")
                .inputReader()
                .readAllAsString();
    }

    private void awaitLine(Process process, String line) {
        var seen = new ArrayList<String>();
        assertTrue(
                process.inputReader().lines().peek(seen::add).anyMatch(quoted(line)::equals),
                seen::toString);
    }
}
