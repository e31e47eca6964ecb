package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.KeyValueClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Runs the key-value services with large values and a large state.
@Tag("long")
@Timeout(600)
class LargeStateTest {

    private static final byte[] KEY = {'k'};

    @TempDir private Path folder;

    private OperatedCluster start(String service, HostCode code) throws Exception {
        var parameters =
                service.equals("iron-rsl")
                        ? Map.of("application", "key_value", "maxRequestSize", "9000000")
                        : Map.<String, String>of();
        var cluster = new OperatedCluster(folder, code, 3, parameters);
        cluster.start(0, 1, 2);
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"iron-rsl", "raft-service", "iron-kv"})
    void concurrentLargeReadsAllSucceed(String service) throws Exception {
        var code = GeneratedSamples.code(service);
        var value = "x".repeat(8_000_000).getBytes(UTF_8);
        try (var cluster = start(service, code);
                var writer = Client.connect(code, cluster.configuration);
                var reader = Client.connect(code, cluster.configuration)) {
            new KeyValueClient(writer).set(KEY, value).get();
            var store = new KeyValueClient(reader);
            for (var read : IntStream.range(0, 12).mapToObj(_ -> store.get(KEY)).toList()) {
                assertArrayEquals(value, read.get().orElseThrow());
            }
            for (int server = 0; server < 3; server++) {
                var closed =
                        status(cluster, server)
                                .getAsJsonObject("network")
                                .getAsJsonObject("closed");
                assertFalse(closed.has("tooSlow"), closed.toString());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"iron-rsl", "raft-service"})
    void leaderSurvivesTheReturnOfAFollowerToALargeState(String service) throws Exception {
        var code = GeneratedSamples.code(service);
        try (var cluster = start(service, code);
                var client = Client.connect(code, cluster.configuration)) {
            var store = new KeyValueClient(client);
            store.set(KEY, KEY).get();
            int follower = (cluster.leader() + 2) % 3;
            cluster.stop(follower);
            var value = "x".repeat(500_000).getBytes(UTF_8);
            for (int i = 0; i < 200; i++) {
                store.set(("key" + i).getBytes(UTF_8), value).get();
            }
            int leader = cluster.leader();
            var term = term(cluster, leader);
            long applied = applied(cluster, leader);

            cluster.start(follower);
            OperatedCluster.await(
                    "the follower to catch up",
                    () -> {
                        store.set(KEY, KEY).get();
                        return applied(cluster, follower) > applied + 20 && isDrained(cluster);
                    });

            long chunkCount = 0;
            for (int server = 0; server < 3; server++) {
                chunkCount +=
                        status(cluster, server)
                                .getAsJsonObject("counters")
                                .get("chunksSent")
                                .getAsLong();
            }
            assertEquals(term, term(cluster, leader));
            // A copy of the state has 96 chunks. In IronRSL, both peers may send one.
            assertTrue(chunkCount > 50 && chunkCount < 300, chunkCount + " chunks");
        }
    }

    private static boolean isDrained(OperatedCluster cluster) throws IOException {
        for (int server = 0; server < 3; server++) {
            for (var bytes :
                    status(cluster, server).getAsJsonObject("queuedBytes").asMap().values()) {
                if (bytes.getAsLong() > 100_000) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Returns Raft's term or IronRSL's ballot.
    private static String term(OperatedCluster cluster, int server) throws IOException {
        return findInState(cluster, server, "(\"term\":\"\\d+|maxBal\\W\\D*\\d+\\D+\\d+)");
    }

    private static long applied(OperatedCluster cluster, int server) throws IOException {
        return status(cluster, server).get("appliedIndex").getAsLong();
    }

    private static String findInState(OperatedCluster cluster, int server, String pattern)
            throws IOException {
        var state = status(cluster, server).get("state").toString();
        var matcher = Pattern.compile(pattern).matcher(state);
        assertTrue(matcher.find(), state);
        return matcher.group(1);
    }

    /// Returns a server's status, and asks again for as long as the server is too busy to answer.
    private static JsonObject status(OperatedCluster cluster, int server) throws IOException {
        int port = Objects.requireNonNull(cluster.running.get(server)).statusPort().orElseThrow();
        var url = URI.create("http://127.0.0.1:" + port + "/status.json").toURL();
        long end = System.nanoTime() + OperatedCluster.PATIENCE.toNanos();
        var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
        while (connection.getResponseCode() == HTTP_UNAVAILABLE && System.nanoTime() < end) {
            connection.disconnect();
            connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
        }
        try (var in = connection.getInputStream()) {
            return JsonParser.parseString(new String(in.readAllBytes(), UTF_8)).getAsJsonObject();
        }
    }
}
