package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Server processes under load go through kills, a corrupted journal, a lost disk and an upgrade.
/// No acknowledged write is lost, and the history is linearizable.
@Tag("long")
class ClusterLifecycleTest {

    private static final Pattern EXECUTED = Pattern.compile("(?:opsComplete|applied)=(\\d+)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Map<Integer, Process> processes = new HashMap<>();
    private List<String> command = List.of();

    @AfterEach
    void killAll() throws InterruptedException {
        for (int index : processes.keySet()) {
            kill(index);
        }
    }

    @ParameterizedTest
    @EnumSource
    void operatorCommandsLoseNoAcknowledgedWrite(Service service) throws Exception {
        var original = service.servers();
        var upgraded = upgraded(service, original.code().protocol());
        assertNotEquals(original.code().codeDigest(), upgraded.code().codeDigest());
        command = original.command();
        try (var cluster =
                        new OperatedCluster(folder, original.code(), 3, service.parameters(500));
                var load = new RecordedLoad(service, original.code(), cluster.configuration)) {
            startStopped(cluster, load);
            kill(cluster.leader());
            load.awaitProgress();
            startStopped(cluster, load);

            int corrupted = cluster.leader();
            kill(corrupted);
            corruptJournal(cluster.directory(corrupted));
            assertRefusesToRun(cluster, corrupted, 2, "damaged");
            replace(cluster, corrupted);
            killAll(); // The replacement must be on the survivors' disks.
            startStopped(cluster, load);

            upgrade(cluster, load, upgraded);

            int lostServer = (corrupted + 1) % 3;
            kill(lostServer);
            cluster.loseDisk(lostServer);
            assertRefusesToRun(cluster, lostServer, 1, "replace command");
            replace(cluster, lostServer);
            startStopped(cluster, load);

            kill((corrupted + 2) % 3); // Only the two replacements remain.
            load.awaitProgress();
            load.verify();
            var log = Files.readString(folder.resolve("log"));
            for (var event :
                    List.of(
                            "INFO .* became leader",
                            "INFO .* recovered from",
                            "WARN .* is being replaced")) {
                assertTrue(Pattern.compile("Z " + event).matcher(log).find(), event);
            }
        }
    }

    /// Generates servers from the model with one string literal changed, so that they count as
    /// a new version of the code.
    private GeneratedServers upgraded(Service service, String model) throws IOException {
        var text =
                service == Service.IRON_RSL ? "the next slot is not decided" : "is not the leader";
        var loaded = Loader.load(model);
        var edited =
                loaded.sources().files().stream()
                        .map(file ->
                                new SourceFile(
                                        file.name(), file.text().replace(text, text + " yet")))
                        .toList();
        return GeneratedServers.compile(
                Generator.generate(Loader.recompile(loaded.model(), edited)),
                folder.resolve("upgraded"));
    }

    private void upgrade(OperatedCluster cluster, RecordedLoad load, GeneratedServers upgraded)
            throws Exception {
        load.pause();
        OperatedCluster.await(
                "all servers to catch up",
                () -> {
                    var executed =
                            EXECUTED.matcher(cluster.status().toString())
                                    .results()
                                    .map(found -> found.group(1))
                                    .toList();
                    return executed.size() == 3 && Set.copyOf(executed).size() == 1;
                });
        processes.values().forEach(process -> process.toHandle().destroy());
        for (var process : processes.values()) {
            assertEquals(0, exitStatus(process));
        }
        command = upgraded.command();
        load.resume();
        startStopped(cluster, load);
    }

    private static void corruptJournal(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            var journal =
                    files.filter(file -> file.getFileName().toString().matches("journal-\\d+"))
                            .max(Comparator.comparingLong(file -> file.toFile().length()))
                            .orElseThrow();
            var bytes = Files.readAllBytes(journal);
            Arrays.fill(bytes, 512, 1024, (byte) 0);
            Files.write(journal, bytes);
        }
    }

    private void assertRefusesToRun(OperatedCluster cluster, int index, int status, String reason)
            throws Exception {
        assertEquals(status, exitStatus(launch(cluster, index, "--host")));
        var log = Files.readString(folder.resolve("log"));
        assertTrue(
                Pattern.compile("ERROR " + cluster.name(index) + " .*" + reason)
                        .matcher(log)
                        .find(),
                log);
    }

    private void replace(OperatedCluster cluster, int index) throws Exception {
        cluster.loseDisk(index);
        assertEquals(
                0,
                exitStatus(launch(cluster, index, "replace")),
                Files.readString(folder.resolve("log")));
    }

    private void startStopped(OperatedCluster cluster, RecordedLoad load) throws Exception {
        for (int index = 0; index < 3; index++) {
            if (!processes.containsKey(index) || !processes.get(index).isAlive()) {
                launch(cluster, index, "--host");
            }
        }
        cluster.awaitHealthy();
        load.awaitProgress();
    }

    private Process launch(OperatedCluster cluster, int index, String action) throws IOException {
        var arguments = new ArrayList<>(command);
        arguments.add(1, "-XX:TieredStopAtLevel=1");
        arguments.addAll(List.of(action, cluster.name(index), "--config", cluster.file.toString()));
        if (action.equals("--host")) {
            arguments.addAll(List.of("--ends-with-input", "true"));
        }
        var process =
                new ProcessBuilder(arguments)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                        .start();
        processes.put(index, process);
        return process;
    }

    private void kill(int index) throws InterruptedException {
        processes.get(index).destroyForcibly().waitFor();
    }

    private static int exitStatus(Process process) throws InterruptedException {
        assertTrue(process.waitFor(OperatedCluster.PATIENCE));
        return process.exitValue();
    }
}
