package dev.ironwright.launcher;

import static dev.ironwright.launcher.Ledgers.FIRST;
import static dev.ironwright.launcher.Ledgers.FIRST_AND_SECOND;
import static dev.ironwright.launcher.Ledgers.SECOND;
import static dev.ironwright.launcher.Ledgers.THIRD;
import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.assertRejectedWithoutChanges;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.internal.machine.MachineVersions;
import dev.ironwright.runtime.service.CommandFailedException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pcollections.TreePVector;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Replaces the machine of a running service with a log entry.
@Tag("extended")
class RollingUpgradeTest {
    @TempDir private Path folder;
    private ServiceCluster cluster;

    @BeforeEach
    void startFirstVersion() throws Exception {
        cluster = new ServiceCluster(folder, "three", 3);
        cluster.startAll(FIRST.get());
        assertEquals(0, cluster.node(0).submit(1L));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private void awaitMachine(int index, Object expected) throws Exception {
        OperatedCluster.await(
                "the state " + expected, () -> cluster.node(index).machine().equals(expected));
    }

    private static LedgerMachines.Second second(Long... tenths) {
        return new LedgerMachines.Second(TreePVector.from(List.of(tenths)));
    }

    private void assertFails(String reason, String... command) {
        assertContains(
                reason, assertThrows(IOException.class, () -> cluster.run(command)).getMessage());
    }

    @Test
    void replicasRestartOneAtATimeThroughThreeVersions() throws Exception {
        try (var oldClient = FIRST.get().connect(cluster.file)) {
            assertThrows(IllegalArgumentException.class, cluster.node(0)::upgrade);
            cluster.start(0, FIRST_AND_SECOND.get());
            assertEquals(1, cluster.node(0).submit(2L));
            awaitMachine(0, second(10L, 20L));
            assertContains(
                    "Machine of replica0: %s".formatted(LedgerMachines.First.class.getName()),
                    cluster.run("status"));
            assertFails("but replica1 has no next machine, replica2 has", "upgrade");
            cluster.start(0, FIRST.get());
            assertEquals(2, oldClient.submit(3L));

            cluster.startAll(FIRST_AND_SECOND.get());
            assertContains(
                    "The service runs " + LedgerMachines.Second.class.getName(),
                    cluster.run("upgrade"));
            assertEquals(cluster.run("upgrade"), cluster.run("upgrade"));
            assertEquals(3, oldClient.submit(4L));

            cluster.start(0, SECOND.get());
            cluster.start(1, THIRD.get().upgradingFrom(SECOND.get()));
            assertEquals(4, oldClient.submit(5L));
            awaitMachine(0, second(10L, 20L, 30L, 40L, 50L));
            cluster.awaitHealthy();

            cluster.startAll(THIRD.get().upgradingFrom(SECOND.get()));
            cluster.node(2).upgrade();
            assertContains(
                    "the command has version 1",
                    assertThrows(CommandFailedException.class, () -> oldClient.submit(6L))
                            .getMessage());
            assertEquals(5, cluster.node(1).submit(65L));
            awaitMachine(
                    0, new LedgerMachines.Third(second(10L, 20L, 30L, 40L, 50L, 65L).tenths()));
        }
    }

    @Test
    void upgradedDataRejectsTheOldJarAndSupportsTheOtherProcedures() throws Exception {
        cluster.startAll(FIRST_AND_SECOND.get());
        cluster.run("upgrade");
        cluster.stop(2);
        assertRejectedWithoutChanges(
                "which this jar lacks",
                folder.resolve("three/replica2"),
                () -> cluster.start(2, FIRST.get()));

        cluster.start(0, SECOND.get());
        Files.move(folder.resolve("three/replica2"), folder.resolve("lost"));
        OperatedCluster.await(
                "a serving majority",
                () -> cluster.run("status").split("no link to replica2 *\\R", -1).length == 3);
        cluster.run("replace", "replica2");
        cluster.start(2, SECOND.get());
        assertEquals(1, cluster.node(2).submit(2L));
        for (int i = 0; i < 3; i++) {
            awaitMachine(i, second(10L, 20L));
        }

        cluster.stopAll();
        cluster.startAll(THIRD.get());
        assertEquals(2, cluster.node(0).submit(35L));
        awaitMachine(1, new LedgerMachines.Third(second(10L, 20L, 35L).tenths()));
    }

    @Test
    void jarWithoutThePreviousMachineStartsOnlyOnceAllPeersHaveStopped() throws Exception {
        cluster.start(1, FIRST_AND_SECOND.get());
        for (int i = 0; i < 3; i++) {
            awaitMachine(i, i == 1 ? second(10L) : cluster.node(0).machine());
        }
        cluster.stop(2);
        assertRejectedWithoutChanges(
                "the previous one still runs on replica0, replica1. The data is unchanged",
                folder.resolve("three/replica2"),
                () -> cluster.start(2, SECOND.get()));

        cluster.start(2, FIRST.get());
        cluster.awaitHealthy();
        cluster.stopAll();
        cluster.startAll(SECOND.get());
        assertEquals(1, cluster.node(2).submit(2L));
        awaitMachine(2, second(10L, 20L));
    }

    @Test
    void mistakesChangeNothing() throws Exception {
        cluster.stop(2);
        assertRejectedWithoutChanges(
                "is not the one that wrote the data directory",
                folder.resolve("three/replica2"),
                () -> cluster.start(2, THIRD.get().upgradingFrom(SECOND.get())));
        assertFails("an upgrade needs every server", "upgrade");
        assertThrows(IllegalArgumentException.class, () -> FIRST.get().upgradingFrom(FIRST.get()));
        assertThrows(
                IllegalArgumentException.class,
                () -> THIRD.get().upgradingFrom(FIRST_AND_SECOND.get()));

        var unmigrated =
                TypedServices.serviceOf(new LedgerMachines.Unmigrated(TreePVector.empty()))
                        .upgradingFrom(FIRST.get());
        cluster.start(2, unmigrated);
        cluster.startAll(unmigrated);
        assertFails("but replica0 has " + LedgerMachines.Unmigrated.class.getName(), "upgrade");
        assertContains(
                "Correct its method migrate",
                assertThrows(IOException.class, cluster.node(0)::upgrade).getMessage());
        cluster.startAll(FIRST.get());

        var code = TypedServices.codeOf(FIRST.get());
        try (var client = Client.connect(code, ClusterConfiguration.read(cluster.file, code))) {
            var request = MachineVersions.upgradeRequest("a", "b").getBytes(UTF_8);
            assertThrows(
                    RequestFailedException.class,
                    () -> client.ask(request, OperatedCluster.PATIENCE));
        }
        assertEquals(1, cluster.node(0).submit(2L));
    }

    @Test
    void textMachineReadsWhatItsPredecessorSaves() throws Exception {
        var source =
                """
                public record Tally(long sum) implements ironrsl.StateMachine {
                    public Tally() { this(0); }
                    public Applied apply(String request) {
                        long next = sum + FACTOR * Long.parseLong(request);
                        return new Applied(new Tally(next), "" + next);
                    }
                    public String save() { return "" + sum; }
                    public Tally restore(String saved) { return new Tally(Long.parseLong(saved)); }
                }
                """;
        var first =
                TypedServices.compileTextual(
                        "Tally", source.replace("FACTOR", "1"), folder.resolve("first"));
        var second =
                TypedServices.compileTextual(
                        "Tally", source.replace("FACTOR", "10"), folder.resolve("second"));
        var file = new ServiceCluster(folder, "text", 1).file;
        try (var node = second.upgradingFrom(first).start(file, "replica0", _ -> {})) {
            assertEquals("2", node.submit("2"));
            node.upgrade();
            assertEquals("32", node.submit("3"));
        }
        try (var node = second.start(file, "replica0", _ -> {})) {
            assertEquals("42", node.submit("1"));
        }
    }
}
