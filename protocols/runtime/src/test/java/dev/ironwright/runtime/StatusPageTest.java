package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class StatusPageTest {

    private static final EchoCode ECHO = new EchoCode();

    private static String get(int port, String path) throws Exception {
        try (var in =
                URI.create("http://127.0.0.1:%d%s".formatted(port, path)).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static int statusCode(int port, String path) {
        try {
            var url = URI.create("http://127.0.0.1:%d%s".formatted(port, path)).toURL();
            var connection = (HttpURLConnection) url.openConnection();
            connection.setReadTimeout((int) LocalCluster.TIMEOUT.toMillis());
            return connection.getResponseCode();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void unreplicatedServerIsLiveButNotHealthyWithoutItsPeer() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2)) {
            int port = cluster.running(0).statusPort().orElseThrow();
            LocalCluster.await("health", () -> statusCode(port, "/health") == 200);
            cluster.stop(1);
            LocalCluster.await("an outage", () -> statusCode(port, "/health") == 503);
            LocalCluster.await("liveness", () -> statusCode(port, "/health/live") == 200);
            assertTrue(get(port, "/metrics").contains("\nironwright_serving 0\n"));
        }
    }

    @Test
    void stalledConnectionsBlockNoOtherAndAreClosed() throws Exception {
        var sockets = new ArrayList<Socket>();
        try (var page = StatusPage.open(0, "test", () -> Map.of("serving", true))) {
            for (int i = 0; i < 700; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), page.port()));
                sockets.getLast()
                        .getOutputStream()
                        .write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.UTF_8));
                if (i % 100 == 0) {
                    assertEquals(200, statusCode(page.port(), "/health"));
                }
            }
            sockets.getFirst().setSoTimeout((int) LocalCluster.TIMEOUT.toMillis());
            assertEquals(-1, sockets.getFirst().getInputStream().read());
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void statusIsServedAsJsonAndHtml() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2)) {
            int port = cluster.running(0).statusPort().orElseThrow();
            LocalCluster.await(
                    "a connection", () -> cluster.networkStatus(0, "replica1").equals("connected"));
            var json = JsonParser.parseString(get(port, "/status.json")).getAsJsonObject();
            assertEquals("replica0", json.get("host").getAsString());
            assertEquals("0", json.getAsJsonObject("state").get("requests").getAsString());
            assertEquals(0, json.getAsJsonObject("counters").get("clientPackets").getAsLong());
            assertTrue(json.getAsJsonObject("process").get("processorMicros").getAsLong() > 0);
            assertTrue(get(port, "/").contains("<h1>replica0 of echo</h1>"));
        }
    }

    @Test
    void requestWithNonLocalHostHeaderIsForbidden() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2);
                var socket =
                        new Socket(
                                InetAddress.getLoopbackAddress(),
                                cluster.running(0).statusPort().orElseThrow())) {
            var request = "GET /status.json HTTP/1.1\r\nHost: example.org\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var answer = new byte["HTTP/1.1 403".length()];
            assertEquals(
                    answer.length, socket.getInputStream().readNBytes(answer, 0, answer.length));
            assertEquals("HTTP/1.1 403", new String(answer, StandardCharsets.UTF_8));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void publicAddressServesHealthButNoStoredData() throws Exception {
        var address = InetAddress.ofLiteral("127.0.0.2");
        int port;
        try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = probe.getLocalPort();
        }
        try (var _ =
                StatusPage.open(
                        port,
                        Optional.of(address),
                        "test",
                        () -> Map.of("serving", true, "state", Map.of("k", "secret")))) {
            for (var path : List.of("/health", "/metrics", "/", "/status.json")) {
                boolean isPublic = path.equals("/health") || path.equals("/metrics");
                try (var socket = new Socket(address, port)) {
                    var request =
                            "GET %s HTTP/1.0\r\nHost: %s\r\n\r\n"
                                    .formatted(path, isPublic ? "balancer" : "localhost");
                    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                    var response =
                            new String(
                                    socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                    assertTrue(
                            response.startsWith(isPublic ? "HTTP/1.1 200" : "HTTP/1.1 403"),
                            response);
                    assertFalse(response.contains("secret"), response);
                }
            }
            assertTrue(get(port, "/status.json").contains("secret"));
        }
    }
}
