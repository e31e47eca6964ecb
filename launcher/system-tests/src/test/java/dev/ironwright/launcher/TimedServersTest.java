package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.runtime.simulation.BusyActions;
import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Simulation;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Tests the timers of the tutorial's model on a virtual clock.
@Tag("integration")
class TimedServersTest {

    private static final List<HostName> NODES =
            IntStream.range(0, 3).mapToObj(i -> new HostName("node", i)).toList();

    @TempDir private static Path cache;
    @TempDir private Path folder;

    private GeneratedServers compile(String source) throws IOException {
        return GeneratedServers.cached(
                Loader.load(Files.writeString(folder.resolve("Failover.java"), source).toString()),
                cache);
    }

    private HostCode timedCode() throws IOException {
        return compile(FailoverTutorialTest.correctedSource()).code();
    }

    private static String untimedSource() throws IOException {
        return FailoverTutorialTest.correctedSource()
                .replaceAll("@Triggered\\([^)]*\\)", "@Triggered(Trigger.MANUAL)");
    }

    @Tag("extended")
    @Test
    void idleClusterKeepsItsLeaderAndReplacesAStoppedOne() throws IOException {
        var code = timedCode();
        try (var cluster = new SteppedCluster(folder, code, 3)) {
            cluster.start(code, Map.of());
            assertEquals(List.of("0", "0", "0"), cluster.field("term"));
            cluster.run(1000);
            var terms = cluster.field("term");
            cluster.run(3000);
            assertEquals(terms, cluster.field("term"));
            cluster.stop(cluster.field("role").indexOf("LEADER"));
            cluster.run(1000);
            assertEquals(1, Collections.frequency(cluster.field("role"), "LEADER"));
        }
    }

    @Tag("long")
    @Test
    void journalsReplayAfterTimersAreAddedOrRemoved() throws IOException {
        var timed = timedCode();
        var untimed = compile(untimedSource()).code();
        assertEquals(timed.codeDigest(), untimed.codeDigest());
        try (var cluster = new SteppedCluster(folder, timed, 3)) {
            cluster.start(timed, Map.of());
            cluster.run(300);
            cluster.kill();
            cluster.start(untimed, Map.of());
            cluster.kill();
            cluster.start(timed, Map.of());
            assertTrue(
                    cluster.field("term").stream().allMatch(term -> Integer.parseInt(term) > 100));
        }
    }

    @Test
    void simulatedServersRecoverElectALeaderAndConform() throws IOException {
        var code =
                compile(
                                FailoverTutorialTest.correctedSource()
                                        .replace("restartedBy", "millis = 150, restartedBy"))
                        .code();
        for (int i = 0; i < 100; i++) {
            long seed = Seeds.of(i);
            var logs = i < 5 ? Optional.of(folder.resolve("steps" + i)) : Optional.<Path>empty();
            var plan =
                    new Simulation.Plan(
                            code, NODES, Map.of(), Simulation.Clients.NONE, 1 << 20, logs);
            new Simulation(seed, plan, Faults.random(new SplittableRandom(seed)))
                    .run(it ->
                            it.servers().stream()
                                            .filter(host ->
                                                    host.replicaView().orElseThrow().isLeader())
                                            .count()
                                    == 1);
            if (logs.isPresent()) {
                var run =
                        Run.of(
                                "conform",
                                logs.get().toString(),
                                folder.resolve("Failover.java").toString());
                assertEquals(0, run.exit(), run::toString);
            }
        }
    }

    @Tag("extended")
    @Test
    void timerThatOnlyANameSelectsIsNamedInAWarning() throws IOException {
        var source =
                FailoverTutorialTest.correctedSource().replace("@Triggered(Trigger.PERIODIC)", "");
        var file = Files.writeString(folder.resolve("Failover.java"), source).toString();
        var generate =
                Run.of(
                        "generate",
                        file,
                        "--out",
                        folder.resolve("out").toString(),
                        "--max-depth",
                        "2");
        var run = Run.of("run", file, "--local", "1", "--in-memory", "--for", "1s");
        for (var output : List.of(generate.out(), run.err())) {
            assertTrue(
                    output.contains("SendHeartbeat has a timer only because of its name"), output);
            assertTrue(output.contains("@Triggered(Trigger.PERIODIC)"), output);
            assertFalse(output.contains("StartElection has a timer"), output);
        }
        var sample = GeneratedSamples.code("raft-election");
        assertFalse(ServerTrial.describeTimers(sample).isEmpty());
        assertEquals(
                List.of(), ServerTrial.timerWarnings(sample, Loader.load("raft-election").model()));
    }

    @Tag("extended")
    @Test
    @Timeout(600)
    void busyServersAreNamedInAWarningAndStillRespond() throws Exception {
        assertEquals(Optional.empty(), BusyActions.warning(timedCode(), NODES, Map.of()));
        var generated = compile(untimedSource());
        assertTrue(
                BusyActions.warning(generated.code(), NODES, Map.of())
                        .orElseThrow()
                        .contains("StartElection"));
        var first = NODES.getFirst();
        var earlierProcesses = ProcessHandle.current().children().toList();
        var servers =
                ServerProcesses.start(
                        generated.code(),
                        generated.command(),
                        folder,
                        ServerProcesses.Setting.of(generated.code(), 2, Map.of()));
        try (servers) {
            while (!servers.lastLines(first, 20).toString().contains("busy: ")
                    || servers.status(first).isEmpty()) {
                Thread.sleep(100);
            }
            terminateServers(earlierProcesses);
        }
        assertTrue(servers.lastLines(first, 5).toString().contains("shut down"));
    }

    /// Unlike [ServerProcesses#close], this waits however long the snapshot of a backlog takes.
    private static void terminateServers(List<ProcessHandle> earlierProcesses) throws Exception {
        var processes =
                ProcessHandle.current()
                        .children()
                        .filter(it -> !earlierProcesses.contains(it))
                        .toList();
        assertEquals(2, processes.size());
        processes.forEach(ProcessHandle::destroy);
        for (var process : processes) {
            process.onExit().get();
        }
    }

    @Tag("extended")
    @Test
    void configurationSetsKnownTimersOnly() throws Exception {
        var code = timedCode();
        var file = folder.resolve("cluster.conf");
        var host = "host.node0 = 127.0.0.1:7400\n";
        var configuration =
                ClusterConfiguration.read(
                        Files.writeString(file, host + "timer.StartElection = 300 ms"), code);
        assertEquals(Map.of("StartElection", Duration.ofMillis(300)), configuration.timers());
        for (var line :
                List.of(
                        "timer.GrantVote = 1s",
                        "timer.StartElection = 0ms",
                        "timer.StartElection = 300")) {
            var error =
                    assertThrows(
                            BadConfigurationException.class,
                            () ->
                                    ClusterConfiguration.read(
                                            Files.writeString(file, host + line), code));
            assertTrue(error.getMessage().contains("cluster.conf:2: "), error::getMessage);
        }
    }

    @Tag("extended")
    @Test
    void timerSettingsOnAnActionWithoutATimerAreRejected() throws IOException {
        var source =
                FailoverTutorialTest.correctedSource().replace("Trigger.TIMEOUT", "Trigger.MANUAL");
        assertTrue(
                assertThrows(GenerationException.class, () -> compile(source))
                        .getMessage()
                        .contains("StartElection has no timer"));
    }
}
