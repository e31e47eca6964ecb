package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import dev.ironwright.runtime.ClusterCommands;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RunningServer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A configuration file on free loopback ports, with servers in this JVM and the operator's commands.
final class OperatedCluster implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    final Path file;
    ClusterConfiguration configuration;
    final Map<Integer, RunningServer> running = new HashMap<>();
    private final HostCode code;

    OperatedCluster(Path folder, HostCode code, int size, Map<String, String> parameters)
            throws Exception {
        this.code = code;
        var lines = new ArrayList<>(List.of("data = data"));
        int port = freePorts(2 * size);
        lines.add("status = " + (port + size));
        for (int i = 0; i < size; i++) {

            lines.add(
                    "host.%s%s = 127.0.0.1:%s"
                            .formatted(code.serverRoles().getFirst(), i, port + i));
        }
        parameters.forEach((name, value) -> lines.add("set." + name + " = " + value));
        file = Files.write(folder.resolve("cluster.conf"), lines);
        configuration = ClusterConfiguration.read(file, code);
    }

    /// Makes the servers wait for the service of another cluster.
    OperatedCluster following(OperatedCluster predecessor) throws Exception {
        Files.writeString(
                file, "predecessor = " + predecessor.file + "\n", StandardOpenOption.APPEND);
        configuration = ClusterConfiguration.read(file, code);
        return this;
    }

    static int freePorts(int count) {
        return new Random()
                .ints(100, 12_000, 19_000)
                .filter(first ->
                        IntStream.range(first, first + count).allMatch(OperatedCluster::isFree))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static void await(String description, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            assertTrue(System.nanoTime() < end, "timed out waiting for " + description);
            Thread.sleep(50);
        }
    }

    String name(int index) {
        return configuration.servers().get(index).toString();
    }

    Path directory(int index) {
        return configuration.data().orElseThrow().resolve(name(index));
    }

    void start(int... indexes) throws IOException {
        for (int index : indexes) {
            running.put(
                    index,
                    RunningServer.start(
                            code, configuration.servers().get(index), configuration, _ -> {}));
        }
    }

    void stop(int index) throws IOException {
        var server = running.remove(index);
        if (server != null) {
            server.close();
        }
    }

    /// Stops a server and moves its directory to the returned path.
    Path loseDisk(int index) throws IOException {
        stop(index);
        return Files.move(directory(index), file.resolveSibling("lost" + System.nanoTime()));
    }

    String run(String... arguments) throws Exception {
        var out = new ByteArrayOutputStream();
        var allArguments =
                Stream.concat(Stream.of(arguments), Stream.of("--config", file.toString()))
                        .toList();
        var _ = ClusterCommands.run(code, allArguments, new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8).strip();
    }

    JsonObject status() throws Exception {
        return JsonParser.parseString(run("status", "--format=json")).getAsJsonObject();
    }

    void awaitHealthy() throws Exception {
        await("a healthy cluster", () -> status().get("healthy").getAsBoolean());
    }

    int leader() throws Exception {
        var leaders = new ArrayList<Integer>();
        await(
                "a leader",
                () -> {
                    var rows = run("status").lines().skip(1).toList();
                    return leaders.addAll(
                            IntStream.range(0, rows.size())
                                    .filter(i -> rows.get(i).contains(" leader "))
                                    .boxed()
                                    .toList());
                });
        return leaders.getFirst();
    }

    @Override
    public void close() throws IOException {
        stopAll();
    }

    void stopAll() throws IOException {
        for (var server : running.values()) {
            server.close();
        }
        running.clear();
    }
}
