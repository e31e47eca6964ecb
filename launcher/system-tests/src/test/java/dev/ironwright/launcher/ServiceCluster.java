package dev.ironwright.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.ClusterCommands;
import dev.ironwright.runtime.service.ReplicatedService;
import dev.ironwright.runtime.service.ServiceNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Embedded nodes of a [ledger][Ledgers] on free loopback ports, each of which may have other code.
final class ServiceCluster implements AutoCloseable {
    final Path file;
    final int size;
    private final Map<Integer, ServiceNode<?, Long, Long>> nodes = new TreeMap<>();

    /// @param name names the configuration file and the data folder
    ServiceCluster(Path folder, String name, int size, String... settings) throws IOException {
        this.size = size;
        var lines = new ArrayList<>(List.of(settings));
        lines.add("data = " + name);
        int port = OperatedCluster.freePorts(size);
        for (int i = 0; i < size; i++) {
            lines.add("host.replica%s = 127.0.0.1:%s".formatted(i, port + i));
        }
        file = Files.write(folder.resolve(name + ".conf"), lines);
    }

    ServiceNode<?, Long, Long> node(int index) {
        return Objects.requireNonNull(nodes.get(index));
    }

    /// Starts a node, after stopping it if it runs.
    void start(int index, ReplicatedService<?, Long, Long> service) throws Exception {
        stop(index);
        nodes.put(index, service.start(file, "replica" + index, _ -> {}));
    }

    /// Starts or restarts one node after the other.
    void startAll(ReplicatedService<?, Long, Long> service) throws Exception {
        for (int i = 0; i < size; i++) {
            start(i, service);
        }
    }

    void stop(int index) throws IOException {
        var node = nodes.remove(index);
        if (node != null) {
            node.close();
        }
    }

    /// Runs a cluster command with the jar that has the first two machines.
    String run(String... arguments) throws Exception {
        var out = new ByteArrayOutputStream();
        var commandLine =
                Stream.concat(Stream.of(arguments), Stream.of("--config", file.toString()))
                        .toList();
        var _ =
                ClusterCommands.run(
                        TypedServices.codeOf(Ledgers.FIRST_AND_SECOND.get()),
                        commandLine,
                        new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8).strip();
    }

    void awaitHealthy() throws Exception {
        OperatedCluster.await(
                "a healthy cluster",
                () -> run("status", "--format=json").contains("\"healthy\":true"));
    }

    @Override
    public void close() throws IOException {
        stopAll();
    }

    void stopAll() throws IOException {
        for (int i = 0; i < size; i++) {
            stop(i);
        }
    }
}
