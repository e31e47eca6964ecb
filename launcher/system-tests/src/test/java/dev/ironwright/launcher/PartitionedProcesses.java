package dev.ironwright.launcher;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterConfiguration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Three server processes with Redis listeners, whose links to each other can be cut.
final class PartitionedProcesses implements AutoCloseable {

    static final int SERVERS = 3;

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final GeneratedServers generated;
    private final Path folder;
    private final Process[] processes = new Process[SERVERS];
    private final List<ServerSocket> relays = new ArrayList<>();
    private final int firstPort = findFreePorts();
    private int isolatedServer = -1;

    PartitionedProcesses(GeneratedServers generated, Path folder, List<String> settings)
            throws IOException {
        this.generated = generated;
        this.folder = folder;
        for (int from = 0; from < SERVERS; from++) {
            var lines = new ArrayList<>(List.of("data = data", "redis = " + redisPort(0)));
            lines.addAll(settings);
            for (int to = 0; to < SERVERS; to++) {
                int port = from == to ? firstPort + to : openRelay(from, to);
                lines.add("host." + name(to) + " = 127.0.0.1:" + port);
            }
            Files.write(folder.resolve(from + ".conf"), lines);
        }
    }

    private static int findFreePorts() {
        int first = 16_000;
        for (int port = first; port < first + 2 * SERVERS; port++) {
            try {
                new ServerSocket(port, 1, LOOPBACK).close();
            } catch (IOException _) {
                first = port + 1;
            }
        }
        return first;
    }

    private String name(int server) {
        return generated.code().serverRoles().getFirst() + server;
    }

    int redisPort(int server) {
        return firstPort + SERVERS + server;
    }

    ClusterConfiguration configuration() throws BadConfigurationException, IOException {
        return ClusterConfiguration.read(folder.resolve("0.conf"), generated.code());
    }

    void start(int... servers) throws IOException {
        for (int server : servers) {
            var command = new ArrayList<>(generated.command());
            command.add(1, "-XX:TieredStopAtLevel=1");
            var file = folder.resolve(server + ".conf").toString();
            command.addAll(
                    List.of("--host", name(server), "--config", file, "--ends-with-input", "true"));
            processes[server] =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve(server + ".txt").toFile())
                            .start();
        }
    }

    void kill(int... servers) {
        for (int server : servers) {
            if (processes[server] != null) {
                processes[server].destroyForcibly().onExit().join();
            }
        }
    }

    String output() throws IOException {
        var output = new StringBuilder();
        for (int server = 0; server < SERVERS; server++) {
            output.append(Files.readString(folder.resolve(server + ".txt")));
        }
        return output.toString();
    }

    /// Holds back all bytes between this server and the others, as TCP does in a partition.
    synchronized void isolate(int server) {
        isolatedServer = server;
        notifyAll();
    }

    void heal() {
        isolate(-1);
    }

    private synchronized void awaitLink(int from, int to) throws InterruptedException {
        while (isolatedServer == from || isolatedServer == to) {
            wait();
        }
    }

    private int openRelay(int from, int to) throws IOException {
        var relay = new ServerSocket(0, 50, LOOPBACK);
        relays.add(relay);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    var source = relay.accept();
                    Thread.startVirtualThread(() -> connect(source, from, to));
                }
            } catch (IOException _) {
                // The relay was closed.
            }
        });
        return relay.getLocalPort();
    }

    private void connect(Socket source, int from, int to) {
        try (source;
                var target = new Socket(LOOPBACK, firstPort + to)) {
            Thread.startVirtualThread(() -> copy(target, source, to, from));
            copy(source, target, from, to);
        } catch (IOException _) {
            // The server is down.
        }
    }

    private void copy(Socket source, Socket target, int from, int to) {
        try (source;
                target) {
            target.setTcpNoDelay(true);
            var buffer = new byte[1 << 14];
            var input = source.getInputStream();
            for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                awaitLink(from, to);
                target.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // One of the servers closed the connection.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        kill(0, 1, 2);
        heal();
        for (var relay : relays) {
            relay.close();
        }
    }
}
