package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RunningServer;
import dev.ironwright.runtime.internal.config.StoreQuota;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// Tests the quota of the key-value services on real data directories.
@Tag("integration")
class StoreQuotaTest {

    @TempDir private Path folder;

    private static Map<String, String> settings(HostCode code, long quota) {
        var parameters = new HashMap<>(code.parameters());
        parameters.replace("application", "key_value");
        parameters.put("maxStoreBytes", "" + quota);
        return parameters;
    }

    @ParameterizedTest
    @CsvSource({"iron-rsl, %d=%s, %d", "raft-service, put %d %s, get %d", "iron-kv, %d=%s, %d"})
    void storeAboveItsQuotaOpensAndCanOnlyShrink(String service, String put, String get)
            throws IOException {
        var code = GeneratedSamples.code(service);
        var value = "x".repeat(70);
        try (var cluster = new SteppedCluster(folder, code, 3)) {
            cluster.start(code, settings(code, 20 * 200));
            for (int key = 10; key < 35; key++) {
                assertEquals(key >= 30, cluster.ask(put.formatted(key, value)).startsWith("!OOM"));
            }
            cluster.kill();
            cluster.start(code, settings(code, 100));
            assertEquals(value, cluster.ask(get.formatted(29)));
            assertTrue(cluster.ask(put.formatted(29, value + "x")).startsWith("!OOM"));
            cluster.ask(put.formatted(29, "short"));
            cluster.kill();
            cluster.start(code, settings(code, 0));
            assertEquals("short", cluster.ask(get.formatted(29)));
            assertNotEquals(value, cluster.ask(get.formatted(30)));
            assertFalse(cluster.ask(put.formatted(30, value)).startsWith("!OOM"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void followersWithALowerQuotaKeepAcknowledgedWrites(Service service) throws IOException {
        var code = service.servers().code();
        try (var cluster = new SteppedCluster(folder, code, 3)) {
            cluster.start(code, settings(code, 1000));
            cluster.ask(service.get("k"));
            cluster.stop(1);
            cluster.stop(2);
            cluster.start(code, settings(code, 1));
            assertEquals(service.nothing(), cluster.ask(service.put("k", "v")));
            cluster.stop(0);
            assertEquals("v", cluster.ask(service.get("k")));
            assertTrue(cluster.ask(service.put("other", "v")).startsWith("!OOM"));
        }
    }

    @Tag("extended")
    @Test
    void defaultQuotaFitsSmallHeapsAndAStateTransfer() throws IOException {
        var code = GeneratedSamples.code("raft-service");
        Map.of(123L, 4L, 247L, 16L, 2048L, 128L, 8192L, 128L, Long.MAX_VALUE >> 20, 128L)
                .forEach((heapMiB, quotaMiB) ->
                        assertEquals(
                                "" + (quotaMiB << 20),
                                StoreQuota.resolve(code, Map.of(), heapMiB << 20)
                                        .get("maxStoreBytes")));
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"raft-service, bufferBytes", "iron-rsl, maxLogBytes", "iron-rsl, maxQueueBytes"})
    void defaultLimitOfTheLogFollowsTheHeap(String service, String name) throws IOException {
        var code = GeneratedSamples.code(service);
        assertEquals("" + (2 << 20), StoreQuota.resolve(code, Map.of(), 247 << 20).get(name));
        assertEquals(
                code.parameters().get(name),
                StoreQuota.resolve(code, Map.of(), 8L << 30).get(name));
        assertEquals(
                "9000000", StoreQuota.resolve(code, Map.of(name, "9000000"), 247 << 20).get(name));
    }

    /// Code without `quotaCountsBytes` wrote this archive with a quota of 1,000, and was killed. Each
    /// journal admits the keys 10 to 13 with 100 Japanese characters each, and rejects key 14.
    @ParameterizedTest
    @CsvSource({"iron-rsl, %d=%s, %d", "raft-service, put %d %s, get %d", "iron-kv, %d=%s, %d"})
    void releasedJournalCountsCharactersAndNewWritesCountBytes(
            String service, String put, String get) throws Exception {
        ServerRecoveryTest.extractArchive("quota-in-characters.zip", folder);
        var code = GeneratedSamples.code(service);
        var value = "東".repeat(100);
        try (var cluster = new SteppedCluster(folder.resolve(service), code, 3, 8)) {
            cluster.run(10_000); // Advances the clock beyond the journals' time.
            for (int start = 0; start < 2; start++) {
                cluster.start(code, settings(code, 4 * 430 + 429));
                assertEquals(value, cluster.ask(get.formatted(13)));
                assertNotEquals(value, cluster.ask(get.formatted(14)));
                assertTrue(cluster.ask(put.formatted(14, value)).startsWith("!OOM"));
                assertFalse(cluster.ask(put.formatted(14, "東".repeat(99))).startsWith("!OOM"));
                cluster.kill();
            }
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"iron-rsl, %d=%s", "raft-service, put %d %s", "iron-kv, %d=%s"})
    void storeThatFillsWhileRunningIsReportedInTheLogAndMetrics(String service, String put)
            throws Exception {
        var code = GeneratedSamples.code(service);
        var log = new CopyOnWriteArrayList<String>();
        var configuration = new OperatedCluster(folder, code, 1, settings(code, 900)).configuration;
        try (var server =
                        RunningServer.start(
                                code, configuration.servers().getFirst(), configuration, log::add);
                var client = Client.connect(code, configuration);
                var http = HttpClient.newHttpClient()) {
            var uri =
                    URI.create(
                            "http://127.0.0.1:%s/metrics"
                                    .formatted(server.statusPort().orElseThrow()));
            var request = HttpRequest.newBuilder(uri).build();
            for (int key = 10; key < 13; key++) {
                client.ask(put.formatted(key, "東".repeat(100)).getBytes(UTF_8)).get();
                var metrics = http.send(request, BodyHandlers.ofString()).body().lines().toList();
                assertTrue(
                        metrics.contains("ironwright_store_bytes " + (key == 10 ? 430 : 860)),
                        metrics::toString);
                assertTrue(metrics.contains("ironwright_store_quota_bytes 900"));
                assertTrue(metrics.contains("ironwright_store_nearly_full " + (key == 10 ? 0 : 1)));
                assertEquals(key < 12, metrics.contains("ironwright_store_rejections_total 0"));
            }
            for (var problem : List.of("nearly full", "too full for some writes")) {
                OperatedCluster.await(
                        problem, () -> log.toString().contains(problem + ": it holds 860 bytes"));
            }
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"iron-rsl, %d=%s, 3931", "raft-service, put %d %s, 3931", "iron-kv, %d=%s, 3928"})
    void fullStoreIsReportedAtStartUpAndInHealth(String service, String put, long size)
            throws Exception {
        var code = GeneratedSamples.code(service);
        try (var cluster = new OperatedCluster(folder, code, 1, settings(code, 0))) {
            cluster.start(0);
            try (var client = Client.connect(code, cluster.configuration)) {
                for (int key = 10; key < 30; key++) {
                    // IronKV stores numbers separately, and does not count their characters.
                    var value = key == 10 ? "7" : "x".repeat(70);
                    client.ask(put.formatted(key, value).getBytes(UTF_8)).get();
                }
            }
        }
        for (long quota : List.of(100L, size, 2 * size, 0L)) {
            var log = new CopyOnWriteArrayList<String>();
            var configuration =
                    new OperatedCluster(folder, code, 1, settings(code, quota)).configuration;
            try (var server =
                            RunningServer.start(
                                    code,
                                    configuration.servers().getFirst(),
                                    configuration,
                                    log::add);
                    var http = HttpClient.newHttpClient()) {
                var warning = "holds %s bytes and its quota is %s bytes".formatted(size, quota);
                assertEquals(
                        quota > 0 && quota <= size,
                        log.toString().contains(warning),
                        log::toString);
                var uri =
                        URI.create(
                                "http://127.0.0.1:%s/health"
                                        .formatted(server.statusPort().orElseThrow()));
                var request = HttpRequest.newBuilder(uri).build();
                var fields = "\"storeBytes\":%s,\"maxStoreBytes\":%s}".formatted(size, quota);
                OperatedCluster.await(
                        fields,
                        () -> http.send(request, BodyHandlers.ofString()).body().contains(fields));
            }
        }
    }

    @Tag("extended")
    @Test
    void lockRecipeSurvivesDelayedCommandsUnlikeSetNx() {
        var model =
                Path.of(System.getProperty("tests.root"), "samples/recipes/RedisLock.java")
                        .toString();
        assertEquals(0, Run.of("check", model).exit());
        assertEquals(
                0, Run.of("check", model + ":set-nx", "--expect", "violated:NeverOrphaned").exit());
    }
}
