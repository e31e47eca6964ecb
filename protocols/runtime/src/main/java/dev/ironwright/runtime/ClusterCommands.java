package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;

/// The commands that operate a cluster, shared by `ironwright cluster` and generated jars.
public final class ClusterCommands {

    /// A command or an option, as the help lists it.
    public record Syntax(String name, String arguments, String description) {
        /// Returns its line of the help.
        public String help() {
            return "  %-26s%s".formatted(name + " " + arguments, description);
        }
    }

    /// The available commands.
    public static final List<Syntax> COMMANDS =
            List.of(
                    new Syntax("request", "TEXT...", "sends a request and prints the response"),
                    new Syntax("status", "", "shows each server's role and connections"),
                    new Syntax(
                            "bench",
                            "TEXT...",
                            "repeats a request; reports throughput and latency"),
                    new Syntax("backup", "FILE", "saves a consistent copy of the running cluster"),
                    new Syntax(
                            "restore",
                            "FILE [SERVER...]",
                            "creates data directories from a backup"),
                    new Syntax(
                            "replace",
                            "SERVER...",
                            "rebuilds a lost data directory from the other servers"),
                    new Syntax("add", "SERVER", "makes a server a voting member"),
                    new Syntax("remove", "SERVER", "makes a member a non-voting server"));

    /// The options of the commands.
    public static final List<Syntax> OPTIONS =
            List.of(
                    new Syntax(
                            "--token",
                            "TEXT",
                            "identifies one restore; use the same new text on every machine"),
                    new Syntax(
                            "--config",
                            "FILE",
                            "the cluster's configuration (default: cluster.conf)"),
                    new Syntax(
                            "--timeout", "TIME", "how long to wait for a response (default: 30s)"),
                    new Syntax("--for", "TIME", "bench: how long to measure (default: 10s)"),
                    new Syntax("--clients", "N", "bench: concurrent connections (default: 1)"),
                    new Syntax("--format", "FORMAT", "text or json"));

    private final HostCode code;
    private final ClusterArguments arguments;
    private final ClusterConfiguration configuration;
    private final ClusterData data;
    private final Duration timeout;
    private final PrintStream out;

    private ClusterCommands(HostCode code, ClusterArguments arguments, PrintStream out)
            throws BadConfigurationException {
        this.code = code;
        this.arguments = arguments;
        this.out = out;
        timeout = arguments.time("--timeout", "30s");
        configuration = ClusterConfiguration.read(arguments.config(), code);
        data = new ClusterData(code, configuration);
    }

    /// Runs a command line.
    ///
    /// @return false if `status` found a problem
    /// @throws IllegalArgumentException if the arguments are invalid or the operation is not allowed
    /// @throws IOException if the operation failed
    public static boolean run(HostCode code, List<String> commandLine, PrintStream out)
            throws BadConfigurationException, IOException, InterruptedException {
        try {
            return new ClusterCommands(code, ClusterArguments.parse(commandLine), out).execute();
        } catch (TimeoutException e) {
            throw new IOException(
                    e.getMessage()
                            + ". The request may still take effect; check the cluster's status.",
                    e);
        } catch (FileSystemException e) {
            throw new IOException(
                    "cannot access %s. Check the path and its permissions."
                            .formatted(e.getMessage()),
                    e);
        } catch (UnsupportedOperationException | IllegalStateException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (cause instanceof IllegalArgumentException
                    || cause instanceof UnsupportedOperationException) {
                throw new IllegalArgumentException(cause.getMessage(), e);
            }
            throw new IOException(cause.getMessage(), e);
        }
    }

    private boolean execute() throws IOException, InterruptedException, TimeoutException {
        var text = String.join(" ", arguments.operands());
        switch (arguments.command()) {
            case "request" -> {
                var response = request(text);
                print(response, Map.of("response", response));
            }
            case "bench" -> bench(text);
            case "restore" -> {
                var selectedServers = arguments.servers(1, configuration.servers());
                var servers = selectedServers.isEmpty() ? configuration.servers() : selectedServers;
                data.restore(
                        Path.of(arguments.operands().getFirst()),
                        servers,
                        arguments.token(servers.size() < configuration.servers().size()));
                printDirectories(servers, "Start the servers once all of them are restored.");
            }
            default -> {
                try (var admin = AdminClient.connect(configuration, timeout)) {
                    return administer(admin);
                }
            }
        }
        return true;
    }

    private boolean administer(AdminClient admin)
            throws IOException, InterruptedException, TimeoutException {
        var status = new ClusterStatus(configuration, admin);
        switch (arguments.command()) {
            case "status" -> {
                print(status.text(), status.json());
                return status.isHealthy();
            }
            case "backup" -> {
                var file = Path.of(arguments.operands().getFirst());
                data.backup(admin, file);
                var rebuiltServers = names(admin.unreachable.keySet());
                var rebuildNote =
                        rebuiltServers.isEmpty()
                                ? ""
                                : " Unreachable, and rebuilt from the others: "
                                        + String.join(", ", rebuiltServers);
                long bytes = Files.size(file);
                print(
                        "Wrote %s (%s bytes).%s".formatted(file, bytes, rebuildNote),
                        Map.of("file", file.toString(), "bytes", bytes, "rebuilt", rebuiltServers));
            }
            case "replace" -> {
                var lostServers = arguments.servers(0, configuration.servers());
                data.replace(admin, lostServers);
                printDirectories(
                        lostServers,
                        "Start %s now.".formatted(String.join(", ", names(lostServers))));
            }
            default -> changeMembers(status);
        }
        return true;
    }

    private String request(String text) throws IOException, InterruptedException, TimeoutException {
        try (var client = Client.connect(code, configuration)) {
            return new String(client.ask(text.getBytes(UTF_8), timeout), UTF_8);
        }
    }

    private void bench(String text) throws IOException, InterruptedException, TimeoutException {
        var time = arguments.time("--for", "10s");
        var load = new Benchmark.Load(arguments.clients(), arguments.clients(), time, time);
        var _ = request(text); // Fails within --timeout if the cluster is down.
        var result = Benchmark.run(code, configuration, Workload.fixed(text.getBytes(UTF_8)), load);
        out.println(arguments.json() ? result.json() : result.text().stripTrailing());
    }

    private void changeMembers(ClusterStatus status)
            throws IOException, InterruptedException, TimeoutException {
        var server = arguments.servers(0, configuration.servers()).getFirst();
        var host = code.start(server, configuration.servers(), configuration.parameters());
        if (host.replicaView().map(ReplicaView::members).orElse(List.of()).isEmpty()) {
            throw new IllegalArgumentException(
                    code.protocol() + " does not support membership changes.");
        }
        var reachableServers = status.admin().statuses.keySet();
        var members = new TreeSet<>(status.members());
        if (arguments.command().equals("remove")) {
            members.remove(server);
        } else if (reachableServers.contains(server)) {
            members.add(server);
        } else {
            throw new IOException(server + " is unreachable. Start it before adding it.");
        }
        if (2 * members.stream().filter(reachableServers::contains).count() <= members.size()) {
            throw new IOException(
                    "the change would leave no reachable majority of members. Start or add a server"
                            + " first.");
        }
        var response = request(arguments.command() + " " + server.index());
        if (!response.equals("done")) {
            throw new IOException("the cluster rejected the change: " + response);
        }
        print("Members: " + String.join(", ", names(members)), Map.of("members", names(members)));
    }

    private void printDirectories(List<HostName> servers, String nextStepHint) {
        var directories = names(servers.stream().map(data::directory).toList());
        print(
                "Created %s. %s".formatted(String.join(", ", directories), nextStepHint),
                Map.of("directories", directories));
    }

    private static List<String> names(Collection<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    private void print(String text, Map<String, Object> json) {
        out.println(arguments.json() ? new Gson().toJson(new TreeMap<>(json)) : text);
    }
}
