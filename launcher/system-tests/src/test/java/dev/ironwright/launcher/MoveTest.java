package dev.ironwright.launcher;

import static dev.ironwright.launcher.Ledgers.FIRST;
import static dev.ironwright.launcher.Ledgers.FIRST_AND_SECOND;
import static dev.ironwright.launcher.Ledgers.SECOND;
import static dev.ironwright.launcher.ModelVersions.assertContains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// Moves running services to other servers, and restores backups with another number of servers.
@Tag("extended")
class MoveTest {
    @TempDir private Path folder;

    private static void assertFails(String reason, ServiceCluster cluster, String... command) {
        assertContains(
                reason, assertThrows(IOException.class, () -> cluster.run(command)).getMessage());
    }

    private static long termOfLeader(ServiceCluster cluster) throws Exception {
        var term = new AtomicLong();
        OperatedCluster.await(
                "a leader",
                () -> {
                    for (int i = 0; i < cluster.size; i++) {
                        var leadership = cluster.node(i).leadership();
                        term.accumulateAndGet(
                                leadership.isLeader() ? leadership.term() : 0, Math::max);
                    }
                    return term.get() > 0;
                });
        return term.get();
    }

    @Test
    void serviceMovesTwiceAndItsClientsFollow() throws Exception {
        try (var three = new ServiceCluster(folder, "three", 3)) {
            three.startAll(FIRST.get());
            try (var client = FIRST.get().connect(three.file);
                    var five =
                            new ServiceCluster(
                                    folder,
                                    "five",
                                    5,
                                    "predecessor = three.conf",
                                    "cluster = larger")) {
                assertEquals(0, client.submit(1L));
                long firstTerm = termOfLeader(three);
                five.startAll(FIRST_AND_SECOND.get());
                assertContains("The servers wait for the command move.", five.run("status"));

                assertContains("The service has moved", three.run("move", five.file.toString()));
                assertEquals(1, client.submit(2L));
                assertEquals(2, three.node(1).submit(3L));
                assertContains("The service has moved", three.run("move", five.file.toString()));
                assertContains("The service has moved", three.run("status"));
                long secondTerm = termOfLeader(five);
                assertTrue(secondTerm > firstTerm);

                three.startAll(FIRST.get());
                assertEquals(3, three.node(0).submit(4L), "a restarted server is still sealed");
                assertFalse(three.node(0).health().isServing());
                three.stopAll();
                Files.delete(three.file);
                five.start(4, FIRST_AND_SECOND.get());
                five.run("upgrade");

                try (var one = new ServiceCluster(folder, "one", 1, "predecessor = five.conf")) {
                    one.startAll(SECOND.get());
                    five.node(3).moveTo(one.file);
                    five.stopAll();
                    assertEquals(4, client.submit(5L));
                    assertTrue(termOfLeader(one) > secondTerm);
                    one.startAll(SECOND.get());
                    assertEquals(5, client.submit(6L));
                }
            }
        }
    }

    @Test
    void mistakesLeaveTheServiceWhereItIs() throws Exception {
        try (var three = new ServiceCluster(folder, "three", 3);
                var unrelated = new ServiceCluster(folder, "unrelated", 1);
                var misled =
                        new ServiceCluster(folder, "misled", 1, "predecessor = unrelated.conf");
                var two = new ServiceCluster(folder, "two", 2, "predecessor = three.conf")) {
            three.startAll(FIRST.get());
            assertEquals(0, three.node(0).submit(1L));
            assertThrows(
                    IllegalArgumentException.class, () -> three.run("move", three.file.toString()));
            unrelated.startAll(FIRST.get());
            assertFails("do not wait for a move", three, "move", unrelated.file.toString());
            misled.startAll(FIRST.get());
            assertFails("has another predecessor", three, "move", misled.file.toString());
            Files.writeString(
                    folder.resolve("shared.conf"),
                    Files.readString(two.file).replace("data = two", "data = three"));
            assertContains(
                    "name another folder",
                    assertThrows(
                                    IOException.class,
                                    () ->
                                            FIRST.get()
                                                    .start(
                                                            folder.resolve("shared.conf"),
                                                            "replica0"))
                            .getMessage());
            two.start(0, SECOND.get());
            assertFails("needs every new server", three, "move", two.file.toString());
            assertFails("waits for a move", two, "create");
            two.start(1, FIRST.get());
            assertFails(
                    "a trial of the move failed at the new replica0",
                    three,
                    "move",
                    two.file.toString());
            assertEquals(1, three.node(0).submit(2L));

            two.start(0, FIRST.get());
            three.stop(1);
            three.run("move", two.file.toString());
            assertEquals(2, two.node(0).submit(3L));
            assertFails("has already moved", three, "move", misled.file.toString());
        }
    }

    private OperatedCluster store(String name, Service service, int size) throws Exception {
        return new OperatedCluster(
                Files.createDirectory(folder.resolve(name)),
                service.servers().code(),
                size,
                service.parameters(500));
    }

    @Test
    void storeMovesUnderLoadAndItsSealedBackupServesAgain() throws Exception {
        var service = Service.IRON_RSL;
        var backup = folder.resolve("sealed.backup").toString();
        try (var three = store("three", service, 3)) {
            three.start(0, 1, 2);
            three.run("request", "city=Zurich");
            try (var five = store("five", service, 5).following(three);
                    var load =
                            new RecordedLoad(
                                    service, service.servers().code(), three.configuration)) {
                five.start(0, 1, 2, 3, 4);
                load.awaitProgress();
                three.run("move", five.file.toString());
                load.awaitProgress();
                three.run("backup", backup);
                three.stopAll();
                load.awaitProgress();
                load.verify();
            }
        }
        try (var restored = store("restored", service, 3)) {
            restored.run("restore", backup);
            restored.start(0, 1, 2);
            assertEquals("Zurich", restored.run("request", "city"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void backupIsRestoredWithAnotherNumberOfServers(Service service) throws Exception {
        var backup = folder.resolve("three.backup").toString();
        try (var three = store("three", service, 3)) {
            three.start(0, 1, 2);
            try (var load =
                    new RecordedLoad(service, service.servers().code(), three.configuration)) {
                load.awaitProgress();
                three.run("request", service.put("city", "Zurich"));
                three.run("backup", backup);
            }
        }
        try (var five = store("five", service, 5)) {
            five.run("restore", backup, "0", "1", "--token", "split");
            five.run("restore", backup, "2", "3", "4", "--token", "split");
            five.start(0, 1, 2, 3, 4);
            assertEquals("Zurich", five.run("request", service.put("city", "Bern")));
            five.awaitHealthy();
            five.stop(five.leader());
            assertEquals("Bern", five.run("request", service.get("city")));
        }
    }

    @Test
    void resizingRejectsABackupThatMayHoldAWriteOnlyInItsLog() throws Exception {
        var backup = folder.resolve("partial.backup").toString();
        var service = Service.RAFT_SERVICE;
        try (var three = store("three", service, 3)) {
            three.start(0, 1, 2);
            three.run("request", service.put("city", "Zurich"));
            three.stop(2);
            OperatedCluster.await(
                    "the lost link",
                    () -> three.run("status").split("no link to server2", -1).length == 3);
            three.run("backup", backup);
        }
        try (var five = store("five", service, 5)) {
            assertContains(
                    "server2 was rebuilt in this backup",
                    assertThrows(IOException.class, () -> five.run("restore", backup))
                            .getMessage());
            assertFalse(Files.exists(five.directory(0)));
        }
    }

    @Test
    void stoppedLeaderIsReplacedBeforeAnyTimeout() throws Exception {
        // The timeout never expires by itself, because no request waits.
        try (var cluster =
                new OperatedCluster(
                        folder,
                        Service.IRON_RSL.servers().code(),
                        3,
                        Map.of("application", "key_value"))) {
            cluster.start(0, 1, 2);
            for (int expected = 1; expected <= 2; expected++) {
                cluster.awaitHealthy();
                int leader = cluster.leader();
                cluster.stop(leader);
                assertEquals((leader + 1) % 3, cluster.leader());
                cluster.start(leader);
            }
        }
    }
}
