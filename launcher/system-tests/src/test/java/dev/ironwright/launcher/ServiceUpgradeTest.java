package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.assertRejectedWithoutChanges;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.launcher.PriceMachines.Cents;
import dev.ironwright.launcher.PriceMachines.Dated;
import dev.ironwright.launcher.PriceMachines.Dollars;
import dev.ironwright.launcher.PriceMachines.Faulty;
import dev.ironwright.launcher.PriceMachines.Tagged;
import dev.ironwright.runtime.RunningServer;
import dev.ironwright.runtime.internal.machine.MachineBinding;
import dev.ironwright.runtime.internal.session.ClientIndexes;
import dev.ironwright.runtime.service.TypedMachine;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.FutureTask;

/// Upgrades a typed service, rolls it back, and inspects it as an operator would.
@Tag("extended")
class ServiceUpgradeTest {

    private static final Dollars DOLLARS = new Dollars(0);
    private static final Cents CENTS = new Cents(0);
    private static final Tagged TAGGED = new Tagged(0, TreePSet.empty());
    private static final Faulty FAULTY = new Faulty(TreePMap.empty());

    @TempDir private Path folder;

    private SteppedCluster startWithPrice(int size) throws IOException {
        var cluster = new SteppedCluster(folder, TypedServices.codeOf(DOLLARS), size);
        restart(cluster, DOLLARS);
        assertEquals("7", cluster.ask("7"));
        cluster.run(50);
        return cluster;
    }

    private static void restart(SteppedCluster cluster, TypedMachine<?, ?, ?> machine)
            throws IOException {
        cluster.stop();
        cluster.start(TypedServices.codeOf(machine), TypedServices.PARAMETERS);
    }

    private void assertRejected(
            String reason, SteppedCluster cluster, TypedMachine<?, ?, ?> machine)
            throws IOException {
        cluster.stop();
        assertRejectedWithoutChanges(reason, folder, () -> restart(cluster, machine));
    }

    private void createInEachDirectory(String name) throws IOException {
        try (var directories = Files.list(folder)) {
            for (var directory : directories.toList()) {
                Files.createFile(directory.resolve(name));
            }
        }
    }

    @Test
    void versionedMigrationRunsOnceAndCanBeUndoneUntilTheNextRequest() throws IOException {
        try (var cluster = startWithPrice(3)) {
            restart(cluster, CENTS);
            restart(cluster, CENTS);
            assertEquals("{\"price\":700}", cluster.savedMachine(2));
            assertRejected("create the empty file undo-upgrade", cluster, DOLLARS);
            createInEachDirectory("undo-upgrade");
            restart(cluster, DOLLARS);
            assertEquals("8", cluster.ask("1"));
            cluster.run(50);

            restart(cluster, CENTS);
            assertEquals("805", cluster.ask("5"));
            assertRejected("reads only versions up to 1", cluster, DOLLARS);
            assertRejected("do not undo the upgrade on any server", cluster, DOLLARS);
            createInEachDirectory("undo-upgrade");
            assertRejected("could lose acknowledged writes", cluster, DOLLARS);
            createInEachDirectory("force-undo");
            restart(cluster, DOLLARS);
            assertEquals("8", cluster.ask("0"));
        }
    }

    @Test
    void nondeterministicMigrationIsExplainedAndUndone() throws IOException {
        try (var cluster = startWithPrice(3)) {
            restart(cluster, new Dated(0, 0));
            assertContains("the migration is not deterministic", cluster.reports());
            cluster.stop();
            createInEachDirectory("undo-upgrade");
            restart(cluster, DOLLARS);
            assertEquals("7", cluster.ask("0"));
        }
    }

    @Test
    void previousCodeReadsAStateWhoseNewCollectionIsEmpty() throws IOException {
        try (var cluster = startWithPrice(3)) {
            cluster.stop(1);
            cluster.start(TypedServices.codeOf(TAGGED), TypedServices.PARAMETERS);
            restart(cluster, DOLLARS);
            cluster.stop(2);
            assertEquals("8", cluster.ask("1"), "the rolled back replica is accepted again");
            restart(cluster, DOLLARS);
            cluster.run(500);

            restart(cluster, TAGGED);
            assertEquals("9", cluster.ask("1"));
            cluster.run(50);
            restart(cluster, DOLLARS);
            assertEquals("9", cluster.ask("0"));
        }
    }

    @Test
    void replicaThatMissedOnlyAnElectionIsAccepted() throws IOException {
        try (var cluster = startWithPrice(3)) {
            cluster.stop(0);
            cluster.switchClient(TypedServices.codeOf(DOLLARS), ClientIndexes.random(1, true));
            assertEquals("", cluster.ask(MachineBinding.NO_OP));
            restart(cluster, CENTS);
            cluster.stop(1);
            cluster.switchClient(TypedServices.codeOf(CENTS), 8);
            assertEquals("701", cluster.ask("1"));
        }
    }

    @Test
    void forcedStartIsLoggedAndDoesNotMatchLaterUpgrades() throws IOException {
        try (var cluster = startWithPrice(3)) {
            cluster.stop(0);
            Files.createFile(folder.resolve("replica0/force-recovery"));
            restart(cluster, DOLLARS);
            assertContains("this start was forced", cluster.reports());

            cluster.stop();
            cluster.startWithout(0, TypedServices.codeOf(TAGGED), TypedServices.PARAMETERS);
            assertEquals("8", cluster.ask("1"));
            cluster.run(50);
            restart(cluster, DOLLARS);
            assertContains("replica0 is rejected: it was upgraded at another", cluster.reports());
        }
    }

    private OperatedCluster operate(TypedMachine<?, ?, ?> machine) throws Exception {
        var cluster =
                new OperatedCluster(
                        folder, TypedServices.codeOf(machine), 3, TypedServices.PARAMETERS);
        cluster.start(0, 1, 2);
        return cluster;
    }

    private static void awaitStatus(OperatedCluster cluster, String text) throws Exception {
        OperatedCluster.await(text, () -> cluster.run("status").contains(text));
    }

    @Test
    void statusFindsDifferentStatesAndReplaceDoesNotCopyThem() throws Exception {
        try (var cluster = operate(FAULTY)) {
            cluster.run("request", "0");
            awaitStatus(cluster, "No difference between the states");
            cluster.awaitHealthy();
            cluster.loseDisk(2);
            OperatedCluster.await(
                    "the lost link",
                    () -> cluster.run("status").split("no link to replica2", -1).length == 3);
            assertContains(
                    "The state is that of replica0. No difference",
                    cluster.run("replace", "replica2"));
            cluster.start(2);

            cluster.run("request", "1");
            awaitStatus(cluster, "The states differ");
            assertFalse(cluster.status().get("healthy").getAsBoolean());
            cluster.loseDisk(2);
            awaitStatus(cluster, "The states differ");
            var refusal = assertThrows(IOException.class, () -> cluster.run("replace", "replica2"));
            assertContains("the states of the other servers differ", refusal.getMessage());
            assertFalse(Files.exists(cluster.directory(2)));
        }
    }

    @Test
    void replicasThatAllDifferStopServingUntilOneStateIsRestored() throws Exception {
        var backup = folder.resolve("chosen.backup").toString();
        try (var cluster = operate(FAULTY)) {
            cluster.run("request", "1");
            OperatedCluster.await(
                    "three disputes",
                    () -> cluster.run("status").split("no majority agrees", -1).length == 4);
            assertContains("No quorum is serving.", cluster.run("status"));
            cluster.run("backup", backup, "--from", "replica1");
            for (int i = 0; i < 3; i++) {
                cluster.loseDisk(i);
            }
            cluster.run("restore", backup);
            cluster.start(0, 1, 2);
            assertContains("0", cluster.run("request", "0"));
            cluster.awaitHealthy();
            awaitStatus(cluster, "No difference between the states");
        }
    }

    @Test
    void statusComparesBusyReplicas() throws Exception {
        try (var cluster = operate(DOLLARS)) {
            var load =
                    new FutureTask<>(
                            () -> cluster.run("bench", "1", "--clients", "4", "--for", "1s"));
            var indexes = new HashSet<Long>();
            Thread.ofPlatform().start(load);
            while (!load.isDone() || indexes.isEmpty()) {
                var states = cluster.status().getAsJsonObject("states");
                assertEquals(List.of(), states.getAsJsonArray("differing").asList());
                if (states.getAsJsonObject("digests").size() == 3) {
                    indexes.add(states.get("index").getAsLong());
                }
            }
            assertFalse(load.get().isEmpty());
        }
    }

    @Test
    void statusShowsWhyAReplicaIsRejected() throws Exception {
        try (var cluster = operate(DOLLARS)) {
            cluster.awaitHealthy();
            // A replica with another machine starts only while it can reach no peer.
            for (int i = 0; i < 3; i++) {
                cluster.stop(i);
            }
            var name = cluster.configuration.servers().get(2);
            cluster.running.put(
                    2,
                    RunningServer.start(
                            TypedServices.codeOf(TAGGED), name, cluster.configuration, _ -> {}));
            cluster.start(0, 1);
            awaitStatus(cluster, "replica0 reports that replica2 is rejected: its code is");
            cluster.run("request", "1");
            awaitStatus(cluster, "A serving majority rejects replica2.");
            assertFalse(cluster.run("status").contains("majority rejects replica0"));
        }
    }

    @Test
    void stopNamesAMissingDirectory() throws Exception {
        try (var cluster = operate(DOLLARS)) {
            cluster.run("request", "1");
            cluster.awaitHealthy();
            Files.move(cluster.directory(1), folder.resolve("moved"));
            var failure = assertThrows(IOException.class, () -> cluster.stop(1));
            assertContains("the data directory is missing", failure.getMessage());
        }
    }

    @Test
    void failingSnapshotsAndAMissingDirectoryAreProblems() throws Exception {
        var cluster = operate(FAULTY);
        try {
            cluster.awaitHealthy();
            var moved = Files.move(cluster.directory(1), folder.resolve("moved"));
            awaitStatus(cluster, "replica1 is missing or unreadable");
            Files.move(moved, cluster.directory(1));

            cluster.run("request", "2");
            OperatedCluster.await(
                    "three problems",
                    () -> cluster.run("status").split("snapshots fail", -1).length == 4);
            assertContains("A quorum is serving.", cluster.run("status"));
            assertFalse(cluster.status().get("healthy").getAsBoolean());
            assertContains(
                    "comparator",
                    assertThrows(IOException.class, () -> cluster.stop(0)).getMessage());
        } finally {
            for (var server : cluster.running.values()) {
                assertThrows(IOException.class, server::close);
            }
        }
    }
}
