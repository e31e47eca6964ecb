package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Tests starting, querying, killing and restarting server processes.
class ServerProcessesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final HostCode CODE = new EchoCode();
    private static final HostName FIRST = new HostName(CODE.serverRoles().getFirst(), 0);

    @TempDir Path folder;

    @Tag("extended")
    @Test
    void killedServerRespondsAfterRestart() throws Exception {
        try (var servers = start(Map.of());
                var client = Client.connect(CODE, servers.configuration())) {
            assertArrayEquals(bytes("one"), client.ask(bytes("one"), TIMEOUT));
            servers.kill(FIRST);
            assertFalse(servers.isRunning(FIRST));
            assertTrue(servers.status(FIRST).isEmpty());
            servers.start(FIRST);
            assertArrayEquals(bytes("two"), client.ask(bytes("two"), TIMEOUT));
            var status = awaitStatus(servers);
            assertEquals(FIRST.toString(), status.get("host").getAsString());
            var output = servers.lastLines(FIRST, 100);
            assertEquals(2, output.stream().filter(line -> line.contains("listens on")).count());
        }
    }

    @Tag("extended")
    @Test
    void closeShutsServersDownCleanly() throws Exception {
        var servers = start(Map.of());
        try (servers) {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (!servers.lastLines(FIRST, 100).toString().contains("listens on")) {
                assertTrue(System.nanoTime() < deadline, "the server did not start");
                Thread.sleep(20);
            }
        }
        var output = servers.lastLines(FIRST, 100).toString();
        assertTrue(output.contains("shut down"), output);
    }

    /// A server's input closes when its parent process is killed.
    @Tag("extended")
    @Test
    void childServerExitsWhenItsStandardInputCloses() throws Exception {
        try (var servers = start(Map.of())) {
            servers.kill(FIRST);
            var arguments = new ArrayList<>(command());
            arguments.addAll(List.of("--host", FIRST.toString()));
            arguments.addAll(List.of("--config", folder.resolve("cluster.conf").toString()));
            arguments.addAll(List.of(Server.EXIT_ON_EOF_OPTION, "true"));
            var server = new ProcessBuilder(arguments).start();
            try (var out = server.inputReader()) {
                assertTrue(out.readLine().contains("listens on"));
                server.getOutputStream().close();
                assertEquals(0, server.waitFor());
            } finally {
                server.destroyForcibly();
            }
        }
    }

    @Test
    void startRejectsUnknownParameter() {
        var rejection =
                assertThrows(BadConfigurationException.class, () -> start(Map.of("nonsense", "1")));
        assertTrue(rejection.getMessage().contains("nonsense"), rejection::getMessage);
    }

    private ServerProcesses start(Map<String, String> parameters)
            throws IOException, BadConfigurationException {
        return ServerProcesses.start(
                CODE, command(), folder, ServerProcesses.Setting.of(CODE, 3, parameters));
    }

    private static List<String> command() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Server.class.getName(),
                EchoCode.class.getName());
    }

    private static JsonObject awaitStatus(ServerProcesses servers) throws Exception {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (servers.status(FIRST).isEmpty() && System.nanoTime() < end) {
            Thread.sleep(20);
        }
        return servers.status(FIRST).orElseThrow();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
