package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/// Follows `docs/exporting.md`, and runs the exported sources as real processes.
@Tag("integration")
class FailoverTutorialTest {

    private static final Path ROOT = Path.of(System.getProperty("tests.root"));
    private static final Path MODEL = ROOT.resolve("samples/tutorial/Failover.java");

    @TempDir private Path folder;

    /// Returns the model with the line that the tutorial corrects.
    static String correctedSource() throws IOException {
        var tutorial = ManualPages.section("exporting", "Tutorial: from a model to a failover");
        var correction =
                tutorial.lines()
                        .filter(line -> line.startsWith("if (term"))
                        .findFirst()
                        .orElseThrow();
        return Files.readString(MODEL).replace(correction.replace("<=", "<"), correction);
    }

    @Test
    void provedModelSurvivesTheLossOfItsLeader() throws Exception {
        assertTrue(Run.of("check", MODEL.toString()).verdict().endsWith("is false after 8 steps."));
        var source = correctedSource();
        var file = Files.writeString(folder.resolve("Failover.java"), source);
        assertTrue(
                Run.of("check", file.toString()).verdict().startsWith("Holds: all 4,841 states"));

        var proof = Run.of("prove", file.toString(), "--save-lemmas");
        assertEquals(0, proof.exit(), proof::toString);

        var project = folder.resolve("failover");
        var export =
                Run.of(
                        "generate",
                        file.toString(),
                        "--out",
                        project.toString(),
                        "--no-lemma-search",
                        "--require",
                        "proved");
        assertEquals(0, export.exit(), export::toString);
        assertTrue(
                export.out()
                        .contains("StartElection waits 1000 to 2000 ms, restarted by FollowLeader"),
                export::out);
        assertFalse(export.out().contains("Warning"), export::out);
        assertTrue(
                Files.readString(project.resolve("README.md"))
                        .contains(
                                "| `OneLeader` | Each term has at most one leader. | **proved**"
                                        + " with nodes >= 1, for all values of terms | yes |"));

        var generated = Generator.generate(Loader.load(file.toString()));
        for (var entry : generated.sources().entrySet()) {
            assertEquals(entry.getValue(), Files.readString(project.resolve(entry.getKey())));
        }
        var servers = GeneratedServers.compile(generated, folder.resolve("classes"));
        assertTimeoutPreemptively(Duration.ofMinutes(15), () -> killTheLeader(servers));
    }

    private void killTheLeader(GeneratedServers generated) throws Exception {
        var setting = ServerProcesses.Setting.of(generated.code(), 3, Map.of());
        try (var servers =
                ServerProcesses.start(generated.code(), generated.command(), folder, setting)) {
            var leader = awaitServer(servers, status -> status.get("leader").getAsBoolean());
            servers.kill(leader);
            assertNotEquals(
                    leader, awaitServer(servers, status -> status.get("leader").getAsBoolean()));
            servers.start(leader);
            awaitServer(
                    servers,
                    status ->
                            status.get("host").getAsString().equals(leader.toString())
                                    && status.get("serving").getAsBoolean()
                                    && status.getAsJsonObject("state").get("term").getAsInt() > 1);
        }
    }

    private static HostName awaitServer(ServerProcesses servers, Predicate<JsonObject> condition)
            throws InterruptedException {
        while (true) {
            for (var server : servers.configuration().servers()) {
                if (servers.status(server).filter(condition).isPresent()) {
                    return server;
                }
            }
            Thread.sleep(50);
        }
    }
}
