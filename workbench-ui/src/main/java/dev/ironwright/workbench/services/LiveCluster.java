package dev.ironwright.workbench.services;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs a model's generated servers in a temporary folder, reusing cached builds.
final class LiveCluster implements ServerCluster {

    private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long PAUSE_MILLIS = 50;
    private static final int MEGABYTE = 1_000_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private final Path folder;
    private final ServerProcesses processes;
    private final Optional<Client> client;
    private final LogFollower follower;

    /// A shutdown hook that stops the servers.
    private final Thread shutdownHook;

    private final Object loadLock = new Object();
    private Histogram latencies = new Histogram(MAX_LATENCY_NANOS, 2);
    private long intervalStart = System.nanoTime();
    private volatile int targetClients;
    private volatile String request = "";
    private int activeClients;

    private LiveCluster(
            Path folder, ServerProcesses processes, Optional<Client> client, LogFollower follower) {
        this.folder = folder;
        this.processes = processes;
        shutdownHook = new Thread(processes::close, "cluster-shutdown");
        this.client = client;
        this.follower = follower;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    static ServerCluster start(Loaded model, Instance instance) throws Exception {
        var folder = Files.createTempDirectory("ironwright-cluster");
        try {
            var generatedServers =
                    GeneratedServers.cached(model, GeneratedServers.cache(System.getenv()));
            var code = generatedServers.code();
            var processes =
                    ServerProcesses.start(
                            code,
                            generatedServers.command(),
                            folder,
                            new ServerProcesses.Setting(
                                    hosts(instance),
                                    Map.of(),
                                    true,
                                    Optional.of(folder.resolve("steps")),
                                    false));
            try {
                var client = client(code, processes);
                var configuration = processes.configuration();
                var follower =
                        new LogFollower(
                                model,
                                instance,
                                configuration.log().orElseThrow(),
                                configuration.servers().size());
                follower.start();
                return new LiveCluster(folder, processes, client, follower);
            } catch (IOException | RuntimeException e) {
                processes.close();
                throw e;
            }
        } catch (Exception e) {
            delete(folder);
            throw e;
        }
    }

    private static Map<String, Integer> hosts(Instance instance) {
        return instance.setup().roles().stream()
                .collect(Collectors.toMap(Setup.Role::name, Setup.Role::hosts));
    }

    private static Optional<Client> client(HostCode code, ServerProcesses processes)
            throws IOException {
        var configuration = processes.configuration();
        try {
            var _ =
                    code.session(
                            new HostName("client", 0),
                            configuration.servers(),
                            configuration.parameters());
        } catch (UnsupportedOperationException e) {
            return Optional.empty();
        }
        return Optional.of(Client.connect(code, configuration));
    }

    @Override
    public List<Server> servers() {
        return processes.configuration().servers().stream().map(this::server).toList();
    }

    private Server server(HostName host) {
        var isRunning = processes.isRunning(host);
        var status = processes.status(host);
        return new Server(
                host.toString(),
                isRunning,
                status.isPresent(),
                status.map(LiveCluster::megabytes).orElse(0L),
                isRunning ? "" : lastOutput(host));
    }

    private static long megabytes(JsonObject status) {
        var bytes = status.getAsJsonObject("process").get("residentBytes");
        return bytes == null ? 0 : bytes.getAsLong() / MEGABYTE;
    }

    private String lastOutput(HostName host) {
        try {
            return String.join("\n", processes.lastLines(host, 3));
        } catch (IOException e) {
            return "";
        }
    }

    private HostName hostNamed(String server) {
        return processes.configuration().servers().stream()
                .filter(host -> host.toString().equals(server))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void stop(String server) throws InterruptedException {
        processes.kill(hostNamed(server));
    }

    @Override
    public void start(String server) throws IOException {
        processes.start(hostNamed(server));
    }

    @Override
    public boolean servesClients() {
        return client.isPresent();
    }

    @Override
    public CompletableFuture<String> send(String text) {
        return client.orElseThrow()
                .ask(text.getBytes(StandardCharsets.UTF_8))
                .thenApply(response -> new String(response, StandardCharsets.UTF_8));
    }

    @Override
    public void setLoad(int clientCount, String text) {
        request = text;
        targetClients = clientCount;
        synchronized (loadLock) {
            for (; activeClients < clientCount; activeClients++) {
                sendWhenCaughtUp();
            }
        }
    }

    /// Sends a client's next request. Waits first if the conformance checker has fallen behind
    /// the servers, because their unchecked logs could otherwise fill the disk.
    private void sendWhenCaughtUp() {
        if (follower.isLagging()) {
            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(this::sendOrStop);
            return;
        }
        sendNow();
    }

    private void sendOrStop() {
        synchronized (loadLock) {
            if (activeClients > targetClients) {
                activeClients--;
                return;
            }
        }
        sendWhenCaughtUp();
    }

    private void sendNow() {
        long startNanos = System.nanoTime();
        var _ = send(request).whenComplete((_, failure) -> onResponse(startNanos, failure == null));
    }

    private void onResponse(long startNanos, boolean succeeded) {
        synchronized (loadLock) {
            if (succeeded) {
                latencies.recordValue(Math.min(System.nanoTime() - startNanos, MAX_LATENCY_NANOS));
            }
            if (!succeeded) {
                activeClients--;
                return;
            }
        }
        sendOrStop();
    }

    @Override
    public Traffic traffic() {
        synchronized (loadLock) {
            long now = System.nanoTime();
            var recordedLatencies = latencies;
            var nanos = Math.max(1, now - intervalStart);
            latencies = new Histogram(MAX_LATENCY_NANOS, 2);
            intervalStart = now;
            return new Traffic(
                    recordedLatencies.getTotalCount() * TimeUnit.SECONDS.toNanos(1) / nanos,
                    recordedLatencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                    recordedLatencies.getValueAtPercentile(99) / NANOS_PER_MILLI);
        }
    }

    @Override
    public Optional<ConformanceProgress> conformance() throws IOException {
        return follower.snapshot();
    }

    @Override
    public void close() {
        targetClients = 0;
        client.ifPresent(Client::close);
        processes.close();
        follower.close();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
        }
        delete(folder);
    }

    /// Deletes the cluster's temporary folder. A failure is logged and otherwise ignored.
    private static void delete(Path folder) {
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            System.getLogger(LiveCluster.class.getName())
                    .log(System.Logger.Level.DEBUG, "Could not delete " + folder, e);
        }
    }
}
