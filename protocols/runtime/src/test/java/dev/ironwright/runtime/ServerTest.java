package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests the output and exit status of a server process.
final class ServerTest {

    @TempDir Path folder;

    private Process start(String... options) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(java, "-Xmx64m", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Server.class.getName(), EchoCode.class.getName()));
        command.addAll(List.of(options));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private String configuration(int port) throws IOException {
        var text =
                "host.replica0 = 127.0.0.1:%d\nset.others = 0\ndata = %s\n".formatted(port, folder);
        return Files.writeString(folder.resolve("cluster.conf"), text).toString();
    }

    private static void assertFailsWith(String line, Process process) throws Exception {
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            assertLinesMatch(List.of(line), out.readAllLines());
        }
        assertEquals(2, process.waitFor());
    }

    @Tag("integration")
    @Test
    void terminationSignalShutsServerDownWithStatusZero() throws Exception {
        int port;
        try (var freePortSocket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = freePortSocket.getLocalPort();
        }
        var process = start("--host", "replica0", "--config", configuration(port));
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(out.readLine().matches("\\S+Z INFO  replica0 initialized .* in \\d+ ms"));
            assertEquals("replica0 of echo listens on 127.0.0.1:" + port, out.readLine());
            process.toHandle().destroy();
            assertLinesMatch(List.of("\\S+Z INFO  replica0 shut down"), out.readAllLines());
        }
        assertEquals(0, process.waitFor());
        assertTrue(Files.exists(folder.resolve("replica0")));
    }

    @Tag("integration")
    @Test
    void startFailsWhenAddressIsInUse() throws Exception {
        try (var occupiedSocket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = occupiedSocket.getLocalPort();
            assertFailsWith(
                    "\\S+Z ERROR replica0 cannot start: cannot listen on 127.0.0.1:%d: Address already in use"
                            .formatted(port),
                    start("--host", "replica0", "--config", configuration(port)));
        }
    }

    @Test
    void unknownHostErrorListsConfiguredHosts() throws Exception {
        assertFailsWith(
                "unknown host replica3; use one of [replica0]",
                start("--host", "replica3", "--config", configuration(1)));
    }
}
