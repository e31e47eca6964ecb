package dev.ironwright.workbench.services;

import dev.ironwright.invariants.conform.Logs;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.StepLog;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A read-only cluster that was started externally and is observed through its step logs.
final class LoggedCluster implements ServerCluster {

    private final LogFollower follower;

    private LoggedCluster(LogFollower follower) {
        this.follower = follower;
    }

    /// @throws dev.ironwright.invariants.conform.UnreadableLogException when there are no logs
    static ServerCluster open(Loaded model, Instance instance, Path folder) throws IOException {
        int hosts;
        try (var logs = new Logs(folder, StepLog.ENDING)) {
            hosts = logs.hosts();
        }
        var follower = new LogFollower(model, instance, folder, hosts);
        follower.start();
        return new LoggedCluster(follower);
    }

    @Override
    public List<Server> servers() {
        return List.of();
    }

    @Override
    public void stop(String server) {
        throw new IllegalArgumentException("Cannot control the externally started server" + server);
    }

    @Override
    public void start(String server) {
        stop(server);
    }

    @Override
    public boolean servesClients() {
        return false;
    }

    @Override
    public CompletableFuture<String> send(String request) {
        return CompletableFuture.failedFuture(
                new IOException("Cannot send requests to externally started servers"));
    }

    @Override
    public void setLoad(int clients, String request) {
        // External servers cannot be sent requests.
    }

    @Override
    public Traffic traffic() {
        return new Traffic(0, 0, 0);
    }

    @Override
    public Optional<ConformanceProgress> conformance() throws IOException {
        return follower.snapshot();
    }

    @Override
    public void close() {
        follower.close();
    }
}
