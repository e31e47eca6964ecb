package dev.ironwright.workbench.services;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.runtime.simulation.BusyActions;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs a model's generated servers in a temporary folder, reusing cached builds.
final class LocalServerCluster implements ServerCluster {

    private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long BACKOFF_MILLIS = 50;
    private static final int BYTES_PER_MEGABYTE = 1_000_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private final Path tempFolder;
    private final ServerProcesses processes;
    private final Optional<Client> client;
    private final StepLogFollower logFollower;
    private final Optional<String> warning;

    /// A shutdown hook that stops the servers.
    private final Thread shutdownHook;

    private final Object loadLock = new Object();
    private Histogram latencyHistogram = new Histogram(MAX_LATENCY_NANOS, 2);
    private long intervalStartNanos = System.nanoTime();
    private volatile int targetClientCount;
    private volatile String loadRequest = "";
    private int activeClientCount;

    private LocalServerCluster(
            Path tempFolder,
            ServerProcesses processes,
            Optional<Client> client,
            StepLogFollower logFollower,
            Optional<String> warning) {
        this.warning = warning;
        this.tempFolder = tempFolder;
        this.processes = processes;
        shutdownHook = new Thread(processes::close, "cluster-shutdown");
        this.client = client;
        this.logFollower = logFollower;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    static ServerCluster start(Loaded loadedModel, Instance instance) throws Exception {
        var tempFolder = Files.createTempDirectory("ironwright-cluster");
        try {
            var generatedServers =
                    GeneratedServers.cached(loadedModel, GeneratedServers.cache(System.getenv()));
            var hostCode = generatedServers.code();
            var processes =
                    ServerProcesses.start(
                            hostCode,
                            generatedServers.command(),
                            tempFolder,
                            new ServerProcesses.Setting(
                                    hostCountsByRole(instance),
                                    Map.of(),
                                    true,
                                    Optional.of(tempFolder.resolve("steps")),
                                    false));
            try {
                var client = connectClient(hostCode, processes);
                var configuration = processes.configuration();
                var logFollower =
                        new StepLogFollower(
                                loadedModel,
                                instance,
                                configuration.log().orElseThrow(),
                                configuration.servers().size());
                var warnings = new ArrayList<>(ServerTrial.modelWarnings(hostCode, instance));
                BusyActions.warning(hostCode, configuration.servers(), configuration.parameters())
                        .ifPresent(warnings::add);
                var warning = warnings.stream().reduce((first, next) -> first + "\n" + next);
                logFollower.start();
                return new LocalServerCluster(tempFolder, processes, client, logFollower, warning);
            } catch (IOException | RuntimeException e) {
                processes.close();
                throw e;
            }
        } catch (Exception e) {
            deleteFolder(tempFolder);
            throw e;
        }
    }

    private static Map<String, Integer> hostCountsByRole(Instance instance) {
        return instance.setup().roles().stream()
                .collect(Collectors.toMap(Setup.Role::name, Setup.Role::hosts));
    }

    private static Optional<Client> connectClient(HostCode hostCode, ServerProcesses processes)
            throws IOException {
        var configuration = processes.configuration();
        try {
            var _ =
                    hostCode.session(
                            new HostName("client", 0),
                            configuration.servers(),
                            configuration.parameters());
        } catch (UnsupportedOperationException e) {
            return Optional.empty();
        }
        return Optional.of(Client.connect(hostCode, configuration));
    }

    @Override
    public Optional<String> warning() {
        return warning;
    }

    @Override
    public List<ServerStatus> serverStatuses() {
        return processes.configuration().servers().stream().map(this::serverStatus).toList();
    }

    private ServerStatus serverStatus(HostName host) {
        var isRunning = processes.isRunning(host);
        var status = processes.status(host);
        return new ServerStatus(
                host.toString(),
                isRunning,
                status.isPresent(),
                status.map(LocalServerCluster::residentMegabytes).orElse(0L),
                isRunning ? "" : lastOutput(host),
                status.map(fields -> fields.get("problem"))
                        .map(JsonElement::getAsString)
                        .orElse(""),
                status.map(fields -> fields.get("leader"))
                        .filter(JsonElement::getAsBoolean)
                        .isPresent());
    }

    private static long residentMegabytes(JsonObject status) {
        var residentBytes = status.getAsJsonObject("process").get("residentBytes");
        return residentBytes == null ? 0 : residentBytes.getAsLong() / BYTES_PER_MEGABYTE;
    }

    private String lastOutput(HostName host) {
        try {
            return String.join("\n", processes.lastLines(host, 3));
        } catch (IOException e) {
            return "";
        }
    }

    private HostName hostNamed(String serverName) {
        return processes.configuration().servers().stream()
                .filter(host -> host.toString().equals(serverName))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void killServer(String serverName) throws InterruptedException {
        processes.kill(hostNamed(serverName));
    }

    @Override
    public void restartServer(String serverName) throws IOException {
        processes.start(hostNamed(serverName));
    }

    @Override
    public boolean servesClients() {
        return client.isPresent();
    }

    @Override
    public CompletableFuture<String> sendRequest(String requestText) {
        return client.orElseThrow()
                .ask(requestText.getBytes(StandardCharsets.UTF_8))
                .thenApply(response -> new String(response, StandardCharsets.UTF_8));
    }

    @Override
    public void setLoad(int clientCount, String requestText) {
        loadRequest = requestText;
        targetClientCount = clientCount;
        synchronized (loadLock) {
            for (; activeClientCount < clientCount; activeClientCount++) {
                sendWhenCaughtUp();
            }
        }
    }

    /// Sends the load generator's next request. Postpones it while checking the servers' logs
    /// against the model lags behind, because unchecked logs could otherwise fill the disk.
    private void sendWhenCaughtUp() {
        if (logFollower.isLagging()) {
            CompletableFuture.delayedExecutor(BACKOFF_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(this::sendNextOrStopClient);
            return;
        }
        sendLoadRequest();
    }

    private void sendNextOrStopClient() {
        synchronized (loadLock) {
            if (activeClientCount > targetClientCount) {
                activeClientCount--;
                return;
            }
        }
        sendWhenCaughtUp();
    }

    private void sendLoadRequest() {
        long startNanos = System.nanoTime();
        var _ =
                sendRequest(loadRequest)
                        .whenComplete((_, failure) -> onResponse(startNanos, failure == null));
    }

    private void onResponse(long startNanos, boolean succeeded) {
        synchronized (loadLock) {
            if (succeeded) {
                latencyHistogram.recordValue(
                        Math.min(System.nanoTime() - startNanos, MAX_LATENCY_NANOS));
            }
            if (!succeeded) {
                activeClientCount--;
                return;
            }
        }
        sendNextOrStopClient();
    }

    @Override
    public TrafficStatistics trafficSinceLastCall() {
        synchronized (loadLock) {
            long nowNanos = System.nanoTime();
            var recordedLatencies = latencyHistogram;
            var intervalNanos = Math.max(1, nowNanos - intervalStartNanos);
            latencyHistogram = new Histogram(MAX_LATENCY_NANOS, 2);
            intervalStartNanos = nowNanos;
            return new TrafficStatistics(
                    recordedLatencies.getTotalCount() * TimeUnit.SECONDS.toNanos(1) / intervalNanos,
                    recordedLatencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                    recordedLatencies.getValueAtPercentile(99) / NANOS_PER_MILLI);
        }
    }

    @Override
    public Optional<ConformanceProgress> conformanceProgress() throws IOException {
        return logFollower.progressSnapshot();
    }

    @Override
    public void close() {
        targetClientCount = 0;
        client.ifPresent(Client::close);
        processes.close();
        logFollower.close();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
        }
        deleteFolder(tempFolder);
    }

    /// Deletes the cluster's temporary folder. A failure is logged and otherwise ignored.
    private static void deleteFolder(Path tempFolder) {
        try {
            MoreFiles.deleteRecursively(tempFolder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            System.getLogger(LocalServerCluster.class.getName())
                    .log(System.Logger.Level.DEBUG, "Could not delete " + tempFolder, e);
        }
    }
}
