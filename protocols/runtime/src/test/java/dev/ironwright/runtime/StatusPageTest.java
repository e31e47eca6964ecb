package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

final class StatusPageTest {

    private static final EchoCode ECHO = new EchoCode();

    private static String get(int port, String path) throws Exception {
        try (var in =
                URI.create("http://127.0.0.1:%d%s".formatted(port, path)).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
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
}
