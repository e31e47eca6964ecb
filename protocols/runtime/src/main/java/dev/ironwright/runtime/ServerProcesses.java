package dev.ironwright.runtime;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Runs a local cluster as child processes on loopback. Each server can be killed and
/// restarted, and all exit with this process.
public final class ServerProcesses implements AutoCloseable {

    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 32_000;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final List<String> command;
    private final Path folder;
    private final ClusterConfiguration configuration;
    private final Map<HostName, Process> processes = new HashMap<>();

    private ServerProcesses(List<String> command, Path folder, ClusterConfiguration configuration) {
        this.command = List.copyOf(command);
        this.folder = folder;
        this.configuration = configuration;
    }

    /// The settings of a local cluster.
    ///
    /// @param servers the number of servers of each role
    /// @param parameters overrides of the protocol's default parameters
    /// @param onDisk whether servers persist their state
    /// @param log the directory for each server's [StepLog]; empty to disable step logging
    /// @param udp whether servers exchange small frames over UDP
    public record Setting(
            Map<String, Integer> servers,
            Map<String, String> parameters,
            boolean onDisk,
            Optional<Path> log,
            boolean udp) {

        /// Creates settings without UDP or step logs.
        public Setting(
                Map<String, Integer> servers, Map<String, String> parameters, boolean onDisk) {
            this(servers, parameters, onDisk, Optional.empty(), false);
        }

        /// Returns settings for `firstRoleCount` durable servers of the first role and one of
        /// every other role.
        public static Setting of(
                HostCode code, int firstRoleCount, Map<String, String> parameters) {
            var servers = new HashMap<String, Integer>();
            code.serverRoles().forEach(role -> servers.put(role, 1));
            servers.put(code.serverRoles().getFirst(), firstRoleCount);
            return new Setting(servers, parameters, true);
        }
    }

    /// Starts all servers.
    ///
    /// @param command the server command, to which `--host NAME --config FILE` is appended
    /// @param folder receives the configuration and the servers' output and data
    /// @throws BadConfigurationException if the settings are invalid for the protocol
    /// @throws IOException if a process cannot be started
    public static ServerProcesses start(
            HostCode code, List<String> command, Path folder, Setting setting)
            throws BadConfigurationException, IOException {
        return start(code, command, folder, configurationText(code, folder, setting, false));
    }

    /// Starts all servers of a key-value service, each with a Redis listener on a free port.
    public static ServerProcesses startWithRedis(
            HostCode code, List<String> command, Path folder, Setting setting)
            throws BadConfigurationException, IOException {
        return start(code, command, folder, configurationText(code, folder, setting, true));
    }

    private static ServerProcesses start(
            HostCode code, List<String> command, Path folder, String lines)
            throws BadConfigurationException, IOException {
        Files.createDirectories(folder);
        var file = folder.resolve("cluster.conf");
        Files.writeString(file, lines);
        var cluster = new ServerProcesses(command, folder, ClusterConfiguration.read(file, code));
        try {
            for (var server : cluster.configuration.servers()) {
                cluster.start(server);
            }
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private static String configurationText(
            HostCode code, Path folder, Setting setting, boolean redis) throws IOException {
        int hosts = setting.servers().values().stream().mapToInt(Integer::intValue).sum();
        int port = freePorts((redis ? 3 : 2) * hosts);
        var lines = new ArrayList<String>();
        lines.add("status = " + (port + hosts));
        if (redis) {
            lines.add("redis = " + (port + 2 * hosts));
        }
        if (setting.onDisk()) {
            lines.add("data = \"%s\"".formatted(folder.resolve("data").toAbsolutePath()));
        }
        if (setting.udp()) {
            lines.add("transport = udp");
        }
        setting.log().ifPresent(log -> lines.add("log = \"%s\"".formatted(log.toAbsolutePath())));
        for (var role : code.serverRoles()) {
            for (int index = 0; index < setting.servers().getOrDefault(role, 0); index++) {
                lines.add("host.%s%d = 127.0.0.1:%d".formatted(role, index, port++));
            }
        }
        setting.parameters()
                .forEach((name, value) -> lines.add("set.%s = %s".formatted(name, value)));
        return String.join("\n", lines) + "\n";
    }

    /// Finds consecutive free ports below the ephemeral range, and returns the first.
    private static int freePorts(int count) throws IOException {
        int start =
                FIRST_PORT + (int) (ProcessHandle.current().pid() * 64 % (LAST_PORT - FIRST_PORT));
        for (int portsTried = 0; portsTried < LAST_PORT - FIRST_PORT; portsTried += count) {
            int firstPort =
                    FIRST_PORT + (start - FIRST_PORT + portsTried) % (LAST_PORT - FIRST_PORT);
            if (areFree(firstPort, count)) {
                return firstPort;
            }
        }
        throw new IOException(
                "not enough consecutive ports are free between %d and %d; stop unused servers"
                        .formatted(FIRST_PORT, LAST_PORT));
    }

    private static boolean areFree(int firstPort, int count) {
        for (int port = firstPort; port < firstPort + count; port++) {
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                    var _ = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
                socket.setReuseAddress(true);
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    /// Returns the configuration with which clients can connect.
    public ClusterConfiguration configuration() {
        return configuration;
    }

    /// Starts a server unless it is already running.
    public synchronized void start(HostName server) throws IOException {
        if (isRunning(server)) {
            return;
        }
        var arguments = new ArrayList<>(command);
        arguments.addAll(
                List.of(
                        "--host",
                        server.toString(),
                        "--config",
                        folder.resolve("cluster.conf").toString(),
                        Server.ENDS_WITH_INPUT,
                        "true"));
        processes.put(
                server,
                new ProcessBuilder(arguments)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(output(server).toFile()))
                        .start());
    }

    /// Kills a server without a clean shutdown.
    public synchronized void kill(HostName server) throws InterruptedException {
        var process = processes.get(server);
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    public synchronized boolean isRunning(HostName server) {
        var process = processes.get(server);
        return process != null && process.isAlive();
    }

    /// Fetches a server's `/status.json`, or returns empty if it does not respond.
    public Optional<JsonObject> status(HostName server) {
        if (!isRunning(server)) {
            return Optional.empty();
        }
        var page = "http://127.0.0.1:%d/status.json".formatted(configuration.statusPort(server));
        try {
            var connection = URI.create(page).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (var in = connection.getInputStream()) {
                var text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                return Optional.of(JsonParser.parseString(text).getAsJsonObject());
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Returns the last lines of a server's output, which may explain why it exited.
    public List<String> lastLines(HostName server, int count) throws IOException {
        var file = output(server);
        if (!Files.exists(file)) {
            return List.of();
        }
        // Omit stack frames.
        var lines =
                Files.readAllLines(file).stream().filter(line -> !line.startsWith("\t")).toList();
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    private Path output(HostName server) {
        return folder.resolve(server + ".txt");
    }

    /// Shuts all servers down, and kills those still running after five seconds.
    @Override
    public synchronized void close() {
        processes.values().forEach(Process::destroy);
        long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        for (var process : processes.values()) {
            try {
                if (!process.waitFor(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
