package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RunningServer;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Compares each key-value service with a map, through the Redis protocol. Each character of a
/// string represents one byte.
@Tag("integration")
class RedisServicesTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String CITY = "Zürich 東京 💀";
    private static final List<String> WORDS =
            List.of(
                    "",
                    "5",
                    "05",
                    "-7",
                    "2147483647",
                    "a=b",
                    "a%3Db",
                    "a b\r\n\0",
                    "nothing",
                    "-",
                    "\377Ga",
                    "\303",
                    "\251",
                    "\355\262\200",
                    "\300\200",
                    "\364\220\200\200",
                    bytes(CITY) + "\200");

    @TempDir private Path folder;

    private final Random random = Seeds.random(1);
    private final Map<String, String> expected = new HashMap<>();
    private final List<RunningServer> servers = new ArrayList<>();
    private HostCode code;
    private ClusterConfiguration configuration;

    @Test
    void ironRslStoresBinaryValuesThroughTheRedisProtocol() throws Exception {
        code = GeneratedSamples.code("iron-rsl");
        var error = assertThrows(BadConfigurationException.class, () -> configure(""));
        assertTrue(error.getMessage().endsWith("use set.application = key_value"));
        exercise("set.application = key_value", "9=", "9");
        exerciseLibraries();
    }

    @Tag("extended")
    @Test
    void raftServiceStoresBinaryValuesThroughTheRedisProtocol() throws Exception {
        code = GeneratedSamples.code("raft-service");
        exercise("set.electionTimeout = 400", "put 9 ", "get 9");
        exerciseLibraries();
    }

    @Tag("extended")
    @Test
    void ironKvKeepsBinaryValuesWhenAKeyRangeMovesToAnotherHost() throws Exception {
        code = GeneratedSamples.code("iron-kv");
        exercise("", "9=", "9");
        assertEquals("host1 has [9, 9000)", ask("move 9 9000 host1"));
        compareWithMap();
        assertEquals("12", ask("9=12"));
        assertEquals(bulk("12"), exchange("GET 9\n"));
        var replies = exchange("SET 8 1\nMULTI\nINCR 8\nINCR 9\nEXEC\nMSET 8 0 9 0\n");
        assertTrue(replies.matches("(\\+.*\r\n){4}(-CROSSSLOT.*\r\n){2}"), replies);
        assertEquals(":2\r\n:13\r\n:2\r\n", exchange("INCR 8\nINCR 9\nDEL 8 9 10\n"));
    }

    @Tag("extended")
    @Test
    void ironKvServesAClientWithStaleRoutesWhileTheFirstHostIsDown() throws Exception {
        code = GeneratedSamples.code("iron-kv");
        configure("");
        restart();
        var timeout = Duration.ofMinutes(1);
        try (var client = Client.connect(code, configuration)) {
            assertEquals("1", new String(client.ask("5=1".getBytes(UTF_8), timeout), UTF_8));
            assertEquals("host2 has [0, 9)", ask("move 0 9 host2"));
            servers.removeFirst().close();
            long deadline = System.nanoTime() + timeout.toNanos();
            while (!client.problems().containsKey(configuration.servers().getFirst())) {
                assertTrue(System.nanoTime() < deadline, "the connection stays open");
                Thread.sleep(1);
            }
            assertEquals("2", new String(client.ask("5=2".getBytes(UTF_8), timeout), UTF_8));
        }
        assertEquals("2", ask("5"));
    }

    private void exercise(String settings, String put, String get) throws Exception {
        configure(settings);
        restart();
        compareWithMap();
        ask(put + CITY);
        assertEquals(bulk(bytes(CITY)) + "+OK\r\n", exchange("GET 9\nset 9 'a b'\r\n"));
        restart();
        assertEquals("a b", ask(get));
        compareWithMap();
    }

    private void exerciseLibraries() {
        int port = configuration.redisPort(configuration.servers().getLast());
        RedisLibraries.assertJedisWorks(port);
        RedisLibraries.assertLettuceWorks(port);
    }

    private void compareWithMap() throws IOException {
        var commands = new StringBuilder();
        var replies = new StringBuilder();
        for (int step = 0; step < 100; step++) {
            var key = step < WORDS.size() ? WORDS.get(step) : word();
            commands.append("*2\r\n" + bulk("GET") + bulk(key));
            replies.append(expected.containsKey(key) ? bulk(expected.get(key)) : "$-1\r\n");
            if (random.nextInt(4) == 0) {
                commands.append("*3\r\n" + bulk("DEL") + bulk(key) + bulk(key));
                replies.append(expected.remove(key) == null ? ":0\r\n" : ":1\r\n");
            } else {
                var noise = new byte[step == 20 ? 200_000 : 300];
                random.nextBytes(noise);
                expected.put(key, step % 5 == 0 ? new String(noise, ISO_8859_1) : word());
                commands.append("*3\r\n" + bulk("SET") + bulk(key) + bulk(expected.get(key)));
                replies.append("+OK\r\n");
                if (step % 4 == 0) {
                    var value = word();
                    var previous = bulk(expected.put(key, value));
                    commands.append("*6\r\n" + bulk("SET") + bulk(key) + bulk(value));
                    commands.append(bulk("IFEQ") + previous + bulk("GET"));
                    replies.append(previous);
                }
            }
        }
        // Compares arrays, so that a failure does not print every value.
        assertArrayEquals(
                replies.toString().split("\r\n", -1),
                exchange(commands.toString()).split("\r\n", -1));
    }

    @Tag("extended")
    @Test
    void fullStoreRejectsWholeCommandsUntilAKeyIsDeleted() throws Exception {
        code = GeneratedSamples.code("raft-service");
        configure("set.maxStoreBytes = 300");
        restart();
        var replies =
                exchange("SET a 1\nMSET b 1 c 1\nEXISTS b\nINCR b\nSET c 1\nDEL a\nSET c 1\n");
        assertEquals("+OK -OOM :0 :1 -OOM :1 +OK ", replies.replaceAll("( .*)?\r\n", " "));
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppingServerAnswersItsCommandOrReportsAnUnknownOutcome(boolean hasQuorum)
            throws Exception {
        code = GeneratedSamples.code("raft-service");
        configure("");
        restart();
        try (var socket =
                new Socket(LOOPBACK, configuration.redisPort(configuration.servers().getFirst()))) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            socket.getOutputStream().write("INCR n\n".getBytes(UTF_8));
            assertEquals(":1", in.readLine());
            while (!hasQuorum && servers.size() > 1) {
                servers.removeLast().close();
            }
            // The reply to PING is flushed after INCR has started.
            socket.getOutputStream().write("PING\nINCR n\n".getBytes(UTF_8));
            assertEquals("+PONG", in.readLine());
            servers.removeFirst().close();
            var reply = in.readLine();
            assertTrue(
                    hasQuorum ? reply.equals(":2") : reply.contains("may still take effect"),
                    reply);
        }
    }

    private String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static String bulk(String value) {
        return "$" + value.length() + "\r\n" + value + "\r\n";
    }

    private String exchange(String commands) throws IOException {
        int port = configuration.redisPort(configuration.servers().get(random.nextInt(3)));
        try (var socket = new Socket(LOOPBACK, port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(commands.getBytes(ISO_8859_1));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private String ask(String request) throws Exception {
        try (var client = Client.connect(code, configuration)) {
            return new String(client.ask(request.getBytes(UTF_8), Duration.ofMinutes(1)), UTF_8);
        }
    }

    private void configure(String settings) throws Exception {
        int first = 15_000;
        for (int port = first; port < first + 6; port++) {
            try {
                new ServerSocket(port, 1, LOOPBACK).close();
            } catch (IOException _) {
                first = port + 1;
            }
        }
        var lines = new ArrayList<>(List.of(settings, "data = data", "redis = " + (first + 3)));
        for (int i = 0; i < 3; i++) {
            lines.add("host." + code.serverRoles().getFirst() + i + " = 127.0.0.1:" + (first + i));
        }
        configuration =
                ClusterConfiguration.read(Files.write(folder.resolve("cluster.conf"), lines), code);
    }

    private void restart() throws IOException {
        stop();
        for (var name : configuration.servers()) {
            servers.add(RunningServer.start(code, name, configuration, _ -> {}));
        }
    }

    @AfterEach
    void stop() throws IOException {
        while (!servers.isEmpty()) {
            servers.removeLast().close();
        }
    }
}
