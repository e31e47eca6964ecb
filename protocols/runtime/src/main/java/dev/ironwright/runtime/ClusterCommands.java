package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;

import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.machine.ServiceText;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                    new Syntax("status", "", "shows whether the cluster serves, and roles and lag"),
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
                    new Syntax("create", "", "starts a new cluster although servers are missing"),
                    new Syntax(
                            "upgrade", "", "switches a running service to its next state machine"),
                    new Syntax(
                            "move",
                            "FILE",
                            "moves a running service to the servers that FILE lists"),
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
                            "--wait",
                            "TIME",
                            "restore: the longest lease (default: from the model)"),
                    new Syntax(
                            "--from", "SERVER", "backup: gives all replicas the state of this one"),
                    new Syntax(
                            "--config",
                            "FILE",
                            "the cluster's configuration (default: cluster.conf)"),
                    new Syntax(
                            "--timeout", "TIME", "how long to wait for a response (default: 30s)"),
                    new Syntax("--for", "TIME", "bench: how long to measure (default: 10s)"),
                    new Syntax("--clients", "N", "bench: concurrent connections (default: 1)"),
                    new Syntax("--format", "FORMAT", "text or json"));

    private final HostCode hostCode;
    private final ClusterArguments arguments;
    private final ClusterConfiguration configuration;
    private final ClusterBackups clusterData;
    private final Duration timeout;
    private final PrintStream out;

    private ClusterCommands(HostCode hostCode, ClusterArguments arguments, PrintStream out)
            throws BadConfigurationException {
        this.hostCode = hostCode;
        this.arguments = arguments;
        this.out = out;
        timeout = arguments.durationOption("--timeout", "30s");
        configuration = ClusterConfiguration.read(arguments.configFile(), hostCode);
        clusterData = new ClusterBackups(hostCode, configuration);
    }

    /// Runs a command line.
    ///
    /// @return false if `status` found a problem
    /// @throws IllegalArgumentException if the arguments are invalid or the operation is not
    ///     allowed
    /// @throws IOException if the operation failed
    public static boolean run(HostCode hostCode, List<String> commandLine, PrintStream out)
            throws BadConfigurationException, IOException, InterruptedException {
        try {
            return new ClusterCommands(hostCode, ClusterArguments.parse(commandLine), out)
                    .executeCommand();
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
            while (cause.getCause() != null && !(cause instanceof IllegalArgumentException)) {
                cause = cause.getCause();
            }
            if (cause instanceof IllegalArgumentException
                    || cause instanceof UnsupportedOperationException) {
                throw new IllegalArgumentException(cause.getMessage(), e);
            }
            throw new IOException(cause.getMessage(), e);
        }
    }

    private boolean executeCommand()
            throws BadConfigurationException, IOException, InterruptedException, TimeoutException {
        var requestText = String.join(" ", arguments.operands());
        switch (arguments.command()) {
            case "request" -> {
                return executeRequest(requestText);
            }
            case "bench" -> runBenchmark(requestText);
            case "upgrade" -> upgrade();
            case "move" -> move(Path.of(arguments.operands().getFirst()));
            case "restore" -> {
                var selectedServers = arguments.serverOperands(1, configuration.servers());
                var servers = selectedServers.isEmpty() ? configuration.servers() : selectedServers;
                clusterData.restore(
                        Path.of(arguments.operands().getFirst()),
                        servers,
                        arguments.restoreToken(servers.size() < configuration.servers().size()),
                        arguments.restoreWait());
                printDirectories(
                        servers, "Start the servers once all of them are restored.", Map.of());
            }
            default -> {
                try (var adminClient = AdminClient.connect(configuration, timeout)) {
                    return runAdminCommand(adminClient);
                }
            }
        }
        return true;
    }

    private boolean runAdminCommand(AdminClient adminClient)
            throws IOException, InterruptedException, TimeoutException {

        switch (arguments.command()) {
            case "status" -> {
                var status =
                        new ClusterStatus(
                                configuration, adminClient, StateComparison.of(adminClient));
                printResult(status.toTable(), status.toJsonFields());
                return status.isHealthy();
            }
            case "create" -> createCluster(adminClient);
            case "backup" -> {
                var file = Path.of(arguments.operands().getFirst());
                var source = arguments.backupSource(configuration.servers());
                clusterData.backup(adminClient, file, source);
                var rebuiltServers = toStrings(adminClient.errorsByUnreachableServer.keySet());
                var rebuildNote = rebuildNote(rebuiltServers, source);
                long fileSizeBytes = Files.size(file);
                printResult(
                        "Wrote %s (%s bytes).%s".formatted(file, fileSizeBytes, rebuildNote),
                        Map.of(
                                "file",
                                file.toString(),
                                "bytes",
                                fileSizeBytes,
                                "rebuilt",
                                rebuiltServers));
            }
            case "replace" -> {
                var lostServers = arguments.serverOperands(0, configuration.servers());
                var replaced = clusterData.replaceLostServers(adminClient, lostServers);
                var advice =
                        new ArrayList<>(
                                List.of(
                                        replaced.source()
                                                .map("The state is that of %s."::formatted)
                                                .orElse(
                                                        "The model's method rebuild has computed"
                                                                + " the state.")));
                replaced.states().summary().ifPresent(advice::add);
                advice.add("Start %s now.".formatted(String.join(", ", toStrings(lostServers))));
                printDirectories(
                        lostServers,
                        String.join(" ", advice),
                        replaced.source()
                                .map(it -> Map.<String, Object>of("source", it.toString()))
                                .orElse(Map.of()));
            }
            default ->
                    changeMembers(
                            new ClusterStatus(configuration, adminClient, StateComparison.NONE));
        }
        return true;
    }

    private void upgrade() throws IOException, InterruptedException {
        var upgrade = new Reconfiguration(hostCode, configuration, timeout).upgrade();
        var lagNote =
                upgrade.lagging().isEmpty()
                        ? ""
                        : " These servers need both machines until they have caught up: %s."
                                .formatted(Reconfiguration.names(upgrade.lagging()));
        printResult(
                "The service runs %s.%s".formatted(upgrade.machine(), lagNote),
                Map.of("machine", upgrade.machine(), "lagging", toStrings(upgrade.lagging())));
    }

    private void move(Path file)
            throws BadConfigurationException, IOException, InterruptedException {
        var successor = new Reconfiguration(hostCode, configuration, timeout).moveTo(file);
        printResult(
                "The service has moved to %s. Give every client the host and cluster lines of %s, and then stop the old servers."
                        .formatted(successor, file),
                Map.of(
                        "servers",
                        successor.members().stream()
                                .map(it -> it.host() + ":" + it.port())
                                .toList()));
    }

    private static String rebuildNote(List<String> absentServers, Optional<HostName> source) {
        if (absentServers.isEmpty()) {
            return "";
        }
        var names = String.join(", ", absentServers);
        if (source.isEmpty()) {
            return " Unreachable, and rebuilt from the others: " + names;
        }
        return " Unreachable, and rebuilt from %s: %s. Requests that only those servers had executed may be missing, even if they were acknowledged."
                .formatted(source.get(), names);
    }

    /// Prints the response, and returns false if it is the failure of a service's command.
    private boolean executeRequest(String text)
            throws IOException, InterruptedException, TimeoutException {
        var service = MachineLoader.bindingOf(hostCode.getClass());
        var reply =
                sendRequest(
                        service.map(it -> ServiceText.request(it.commandVersion(), text))
                                .orElse(text));
        var response = service.isPresent() ? ServiceText.unescape(reply) : reply;
        printResult(response, Map.of("response", response));
        return service.isEmpty() || !reply.startsWith(ServiceText.FAILURE_PREFIX);
    }

    /// Asks one server only, so that no partition can create two clusters. The others join it.
    private void createCluster(AdminClient adminClient) throws IOException, InterruptedException {
        var servers = List.copyOf(adminClient.statusByServer.keySet());
        if (servers.isEmpty()) {
            throw new IOException("no server is reachable. Start the available servers first.");
        }
        if (!new ClusterStatus(configuration, adminClient, StateComparison.NONE)
                .hasOnlyWaitingServers()) {
            throw new IOException(
                    "the cluster exists already. Run status to see why a server does not serve.");
        }
        var _ =
                adminClient.ask(
                        servers.subList(0, 1),
                        AdminConnection.newRequest(AdminService.OP_CREATE_CLUSTER).finish());
        var missing = toStrings(adminClient.errorsByUnreachableServer.keySet());
        printResult(
                "Created the cluster. The other servers join it when they start.",
                Map.of("missing", missing));
    }

    private String sendRequest(String requestText)
            throws IOException, InterruptedException, TimeoutException {
        var client = Client.connect(hostCode, configuration);
        try (client) {
            return new String(client.ask(requestText.getBytes(UTF_8), timeout), UTF_8);
        } catch (TimeoutException e) {
            if (client.hasSentRequest()) {
                throw e;
            }
            throw new IOException(
                    e.getMessage()
                            + ". The request was not sent; check that the servers are running.",
                    e);
        }
    }

    private void runBenchmark(String requestText)
            throws IOException, InterruptedException, TimeoutException {
        var duration = arguments.durationOption("--for", "10s");
        var load =
                new Benchmark.Load(
                        arguments.clientCount(), arguments.clientCount(), duration, duration);
        var _ = sendRequest(requestText); // Fails within --timeout if the cluster is down.
        var benchmarkResult =
                Benchmark.run(
                        hostCode, configuration, Workload.fixed(requestText.getBytes(UTF_8)), load);
        out.println(
                arguments.isJsonFormat()
                        ? benchmarkResult.json()
                        : benchmarkResult.text().stripTrailing());
    }

    private void changeMembers(ClusterStatus status)
            throws IOException, InterruptedException, TimeoutException {
        var server = arguments.serverOperands(0, configuration.servers()).getFirst();
        var host = hostCode.start(server, configuration.servers(), configuration.parameters());
        if (host.replicaView().map(ReplicaView::members).orElse(List.of()).isEmpty()) {
            throw new IllegalArgumentException(
                    hostCode.protocol() + " does not support membership changes.");
        }
        var reachableServers = status.adminClient().statusByServer.keySet();
        var members = new TreeSet<>(status.votingMembers());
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
        var response = sendRequest(arguments.command() + " " + server.index());
        if (!response.equals("done")) {
            throw new IOException("the cluster rejected the change: " + response);
        }
        printResult(
                "Members: " + String.join(", ", toStrings(members)),
                Map.of("members", toStrings(members)));
    }

    private void printDirectories(
            List<HostName> servers, String nextStepHint, Map<String, Object> otherFields) {
        var directories = toStrings(clusterData.dataDirectories(servers));
        var fields = new TreeMap<>(otherFields);
        fields.put("directories", directories);
        printResult(
                "Created %s. %s".formatted(String.join(", ", directories), nextStepHint), fields);
    }

    private static List<String> toStrings(Collection<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    private void printResult(String text, Map<String, Object> jsonFields) {
        out.println(arguments.isJsonFormat() ? new Gson().toJson(new TreeMap<>(jsonFields)) : text);
    }
}
