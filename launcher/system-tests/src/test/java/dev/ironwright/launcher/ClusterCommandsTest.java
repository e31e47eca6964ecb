package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.launcher.json.Schemas;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RunningServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

@Tag("extended")
class ClusterCommandsTest {

    @TempDir private Path folder;

    private static HostCode code(Service service) {
        return GeneratedSamples.code(service == Service.IRON_RSL ? "iron-rsl" : "raft-service");
    }

    private OperatedCluster start(HostCode code, int size, Map<String, String> parameters)
            throws Exception {
        var cluster = new OperatedCluster(folder, code, size, parameters);
        cluster.start(IntStream.range(0, size).toArray());
        cluster.awaitHealthy();
        return cluster;
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    private static void assertRejected(
            String reason, OperatedCluster cluster, String... arguments) {
        assertContains(
                reason, assertThrows(Exception.class, () -> cluster.run(arguments)).toString());
    }

    private static void assertCannotJoin(OperatedCluster cluster, int index) throws Exception {
        cluster.start(index);
        assertContains(
                "replace command",
                cluster.running.get(index).failure().get(2, TimeUnit.MINUTES).toString());
        cluster.stop(index);
    }

    @ParameterizedTest
    @EnumSource
    void replacingEveryDiskUnderLoadLosesNoWrite(Service service) throws Exception {
        var code = code(service);
        try (var cluster = start(code, 3, service.parameters(300));
                var load = new RecordedLoad(service, code, cluster.configuration)) {
            assertRejected("is running", cluster, "replace", "0");
            int leader = cluster.leader();
            for (int i = 0; i < 3; i++) {
                int lostServer = (leader + i) % 3;
                load.awaitProgress();
                var oldDirectory = cluster.loseDisk(lostServer);
                if (i == 1) {
                    assertCannotJoin(cluster, lostServer);
                    assertRejected("contains data", cluster, "replace", cluster.name(lostServer));
                    cluster.loseDisk(lostServer);
                    cluster.run("replace", cluster.name(lostServer));
                    cluster.loseDisk(lostServer);
                    Files.move(oldDirectory, cluster.directory(lostServer));
                    assertCannotJoin(cluster, lostServer);
                    cluster.loseDisk(lostServer);
                }
                cluster.run("replace", cluster.name(lostServer));
                cluster.start(lostServer);
                cluster.awaitHealthy();
            }
            load.awaitProgress();
            load.verify();
        }
    }

    @Test
    void serverThatLostItsDiskIsRejectedEvenByAPeerThatNeverContactedIt() throws Exception {
        try (var cluster = new OperatedCluster(folder, code(Service.IRON_RSL), 3, Map.of())) {
            assertRejected("no server is reachable", cluster, "create");
            cluster.start(0, 1);
            OperatedCluster.await(
                    "a wait",
                    () -> cluster.run("status").contains("new cluster waits for replica2"));
            var status = cluster.run("status");
            assertContains("running: create", status);
            assertFalse(status.contains("no link to replica1"), status);
            var backup = folder.resolve("backup").toString();
            assertRejected("has no data", cluster, "backup", backup, "--from=replica0");
            assertContains("Created", cluster.run("create"));
            assertEquals("1", cluster.run("request", "x"));
            assertRejected("exists already", cluster, "create");
            cluster.loseDisk(1);
            cluster.start(2);
            assertEquals("2", cluster.run("request", "x"));
            cluster.stop(0);
            assertCannotJoin(cluster, 1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBackupOfAMajorityRestoresEveryServer(Service service) throws Exception {
        var backup = folder.resolve("a backup").toString();
        var largeValue = "x".repeat(600_000);
        try (var cluster = start(code(service), 3, service.parameters(300))) {
            cluster.stop(2);
            cluster.run("request", service.put("a", largeValue));
            cluster.run("request", service.put("b", largeValue));
            assertContains(cluster.name(2), cluster.run("backup", backup));
            assertRejected("already exists", cluster, "backup", backup);
            assertRejected("contains data", cluster, "restore", backup);
            cluster.run("request", service.put("b", "later"));
            cluster.loseDisk(1);
            cluster.loseDisk(2);
            assertRejected("needs all other servers", cluster, "replace", "1");
            assertRejected("may lack acknowledged writes", cluster, "replace", "1", "2");
            cluster.loseDisk(0);
            assertRejected("Start a majority", cluster, "backup", backup + "2");
            assertRejected("was not sent", cluster, "request", service.get("b"), "--timeout=50ms");
            assertRejected("needs --token", cluster, "restore", backup, "1");
            cluster.run("restore", backup, "1", "--token=a");
            cluster.run("restore", backup, "2", "--token=a");
            cluster.start(1, 2);
            assertTrue(largeValue.equals(cluster.run("request", service.get("b"))));
            assertCannotJoin(cluster, 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBackupOfTheOnlySurvivorRestoresEveryServer(Service service) throws Exception {
        var backup = folder.resolve("backup").toString();
        try (var cluster = start(code(service), 3, service.parameters(300))) {
            cluster.run("request", service.put("a", "kept"));
            // The leader has executed every acknowledged request.
            int survivor = cluster.leader();
            var lost = IntStream.range(0, 3).filter(it -> it != survivor).toArray();
            cluster.loseDisk(lost[0]);
            cluster.loseDisk(lost[1]);
            var route = "backup FILE --from SERVER";
            assertRejected(route, cluster, "replace", "" + lost[0]);
            OperatedCluster.await(
                    "the lost links", () -> cluster.run("status").contains("no quorum"));
            assertRejected(route, cluster, "replace", "" + lost[0], "" + lost[1]);
            assertRejected(route, cluster, "backup", backup);
            assertContains(
                    "may be missing, even if they were acknowledged",
                    cluster.run("backup", backup, "--from", cluster.name(survivor)));

            cluster.loseDisk(survivor);
            cluster.run("restore", backup);
            cluster.start(lost);
            assertEquals("kept", cluster.run("request", service.get("a")));
            cluster.run("request", service.put("a", "later"));
            cluster.start(survivor);
            cluster.awaitHealthy();
            assertEquals("later", cluster.run("request", service.get("a")));
        }
    }

    @Test
    void serverWithDataFromAnEarlierRestoreStopsWhileTheOthersKeepServing() throws Exception {
        var service = Service.RAFT_SERVICE;
        var backup = folder.resolve("backup").toString();
        try (var cluster = start(code(service), 3, service.parameters(300))) {
            cluster.run("backup", backup);
            for (int i = 0; i < 3; i++) {
                cluster.loseDisk(i);
            }
            cluster.run("restore", backup);
            cluster.start(0, 1, 2);
            cluster.awaitHealthy();
            cluster.run("request", "put x rehearsal");
            cluster.loseDisk(0);
            cluster.loseDisk(1);
            var staleDirectory = cluster.loseDisk(2);
            cluster.run("restore", backup);
            cluster.loseDisk(2);
            Files.move(staleDirectory, cluster.directory(2));
            cluster.start(0, 1);
            cluster.run("request", "put x real");
            cluster.start(2);
            OperatedCluster.await(
                    "a rejection",
                    () -> cluster.run("status").contains("majority is another cluster"));
            var status = cluster.run("status");
            assertContains("keep all directories", status);
            assertEquals(-1, status.indexOf("run: replace"), status);
            assertFalse(cluster.running.get(2).failure().isDone());
            cluster.stop(2);
            assertEquals("real", cluster.run("request", "get x"));
        }
    }

    @Test
    void backupsAreConsistentWhileShardsMove() throws Exception {
        var code = GeneratedSamples.code("iron-kv");
        try (var cluster = start(code, 2, Map.of());
                var threads = Executors.newCachedThreadPool()) {
            cluster.run("request", "5=7");
            var done = new AtomicBoolean();
            var mover =
                    threads.submit(() -> {
                        try (var client = Client.connect(code, cluster.configuration)) {
                            for (int i = 1; !done.get(); i++) {
                                client.ask(
                                        ("move 0 50 host" + i % 2).getBytes(UTF_8),
                                        OperatedCluster.PATIENCE);
                            }
                        }
                        return true;
                    });
            try {
                for (int i = 0; i < 5; i++) {
                    cluster.run("backup", folder.resolve("backup" + i).toString());
                }
            } finally {
                done.set(true);
            }
            mover.get();
            cluster.stop(1);
            assertRejected("incomplete", cluster, "backup", folder.resolve("partial").toString());
            assertRejected("not replicated", cluster, "replace", "1");
            assertRejected("membership", cluster, "add", "1");
            for (int i = 0; i < 5; i++) {
                cluster.loseDisk(0);
                cluster.loseDisk(1);
                cluster.run("restore", folder.resolve("backup" + i).toString());
                cluster.start(0, 1);
                cluster.awaitHealthy();
                assertEquals("7", cluster.run("request", "5"));
            }
        }
    }

    @Test
    void clusterSurvivesMembershipChangeAndReplacingTwoOfFiveServers() throws Exception {
        var service = Service.RAFT_SERVICE;
        try (var cluster = start(code(service), 5, service.parameters(300))) {
            cluster.run("request", "put", "x", "1");
            assertContains("non-voting", cluster.run("status"));
            assertEquals(
                    "Members: server0, server1, server2, server3", cluster.run("add", "server3"));
            cluster.run("add", "4");
            cluster.run("add", "4");
            cluster.loseDisk(0);
            cluster.loseDisk(1);
            assertRejected("no reachable majority", cluster, "remove", "2");
            assertRejected("unreachable", cluster, "add", "0");
            cluster.run("replace", "0", "1");
            cluster.start(0, 1);
            cluster.awaitHealthy();
            cluster.run("remove", "2");
            cluster.run("remove", "3");
            cluster.run("remove", "3");
            for (int i = 2; i < 5; i++) {
                cluster.stop(i);
            }
            assertEquals("1", cluster.run("request", "get x"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void statusReportsLagAndTheLossOfTheQuorum(Service service) throws Exception {
        try (var cluster = start(code(service), 3, service.parameters(300))) {
            int leader = cluster.leader();
            int follower = (leader + 1) % 3;
            cluster.stop(follower);
            cluster.run("request", service.put("a", "1"));
            OperatedCluster.await("lag", () -> lag(cluster, follower) > 0);
            OperatedCluster.await("a quorum", () -> cluster.status().get("serving").getAsBoolean());
            cluster.stop((leader + 2) % 3);
            OperatedCluster.await(
                    "an outage", () -> cluster.run("status").endsWith("No quorum is serving."));
            assertEquals(-1, cluster.run("status").indexOf(" leader "));
            cluster.start(follower);
            OperatedCluster.await("no lag", () -> lag(cluster, follower) == 0);
        }
    }

    private static long lag(OperatedCluster cluster, int index) throws Exception {
        return cluster.status().getAsJsonObject("lag").get(cluster.name(index)).getAsLong();
    }

    @Test
    void respelledParameterMatchesDirectoriesPeersAndBackups() throws Exception {
        var code = code(Service.IRON_RSL);
        assertEquals("7", code.canonicalParameter("maxRequestSize", " +07"));
        var backup = folder.resolve("backup").toString();
        try (var cluster = start(code, 2, Map.of("application", "key_value"))) {
            cluster.run("request", "a=1");
            cluster.run("backup", backup);
            cluster.stop(1);
            var text = Files.readString(cluster.file);
            Files.writeString(cluster.file, text.replace("key_value", "Key_Value"));
            var respelled = ClusterConfiguration.read(cluster.file, code);
            cluster.running.put(
                    1, RunningServer.start(code, respelled.servers().get(1), respelled, _ -> {}));
            cluster.awaitHealthy();
            cluster.loseDisk(0);
            cluster.loseDisk(1);
            Files.writeString(cluster.file, text.replace("key_value", "counter"));
            assertRejected("was written with", cluster, "restore", backup);
            Files.writeString(cluster.file, text.replace("key_value", "KEY_VALUE"));
            cluster.run("restore", backup);
            cluster.start(0, 1);
            assertEquals("1", cluster.run("request", "a"));
        }
    }

    @Test
    void failedRestoreBlocksTheServersUntilItIsRetried() throws Exception {
        var backup = folder.resolve("backup").toString();
        try (var cluster = start(code(Service.IRON_RSL), 3, Map.of())) {
            assertEquals("1", cluster.run("request", "x"));
            cluster.run("backup", backup);
            for (int i = 0; i < 3; i++) {
                cluster.loseDisk(i);
            }
            // The folder is not empty, so that the failed write cannot remove it.
            var obstacle =
                    Files.createDirectories(cluster.directory(1).resolve("identity.new/file"));
            assertRejected("run the command again", cluster, "restore", backup);
            for (int index : new int[] {0, 1, 2}) {
                assertContains(
                        "is incomplete",
                        assertThrows(IOException.class, () -> cluster.start(index)).toString());
            }
            Files.delete(obstacle);
            Files.delete(obstacle.getParent());
            cluster.run("restore", backup);
            cluster.start(0, 1, 2);
            assertEquals("2", cluster.run("request", "x"));
        }
    }

    @Test
    void commandLineAndMetricsReportTheClusterStatus() throws Exception {
        try (var cluster = start(code(Service.IRON_RSL), 3, Map.of())) {
            var config = "--config=" + cluster.file;
            assertEquals("1", Run.of("cluster", "iron-rsl", "request", "x", config).out().strip());
            assertContains(
                    "requestsPerSecond",
                    cluster.run("bench", "x", "--for", "200ms", "--clients", "2"));
            Schemas.assertConforms("cluster", cluster.run("request", "x", "--format", "json"));
            Schemas.assertConforms(
                    "run", cluster.run("bench", "x", "--for", "200ms", "--format", "json"));
            var backup = folder.resolve("json.backup").toString();
            Schemas.assertConforms("cluster", cluster.run("backup", backup, "--format", "json"));
            int port = cluster.running.get(cluster.leader()).statusPort().orElseThrow();
            try (var in =
                    URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
                var metrics = new String(in.readAllBytes(), UTF_8);
                assertContains("\nironwright_is_leader 1\n", metrics);
                assertContains("\nironwright_peer_up{peer=\"replica2\"} 1\n", metrics);
                assertContains("\n# TYPE ironwright_syncs_total counter\n", metrics);
            }
            cluster.stop(2);
            var status = Run.of("cluster", "iron-rsl", "status", config);
            assertEquals(153, status.exit());
            assertContains("unreachable", status.out());
            Schemas.assertConforms(
                    "cluster",
                    Run.of("cluster", "iron-rsl", "status", config, "--format", "json").out());
            assertEquals(151, Run.of("cluster", "iron-rsl", "replace", "9", config).exit());
            assertRejected("takes FILE", cluster, "backup");
            assertRejected("must be a time", cluster, "status", "--timeout", "soon");
        }
    }
}
