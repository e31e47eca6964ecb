package dev.ironwright.workbench.services;

import dev.ironwright.invariants.conform.StepLogs;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.StepLog;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A read-only cluster that was started externally and is observed through its step logs.
final class ExternalCluster implements ServerCluster {

    private final StepLogFollower logFollower;

    private ExternalCluster(StepLogFollower logFollower) {
        this.logFollower = logFollower;
    }

    /// @throws dev.ironwright.invariants.conform.UnreadableLogException when there are no logs
    static ServerCluster open(Loaded loadedModel, Instance instance, Path stepLogFolder)
            throws IOException {
        int hostCount = StepLogs.countLogs(stepLogFolder, StepLog.ENDING);
        var logFollower = new StepLogFollower(loadedModel, instance, stepLogFolder, hostCount);
        logFollower.start();
        return new ExternalCluster(logFollower);
    }

    @Override
    public List<ServerStatus> serverStatuses() {
        return List.of();
    }

    @Override
    public void killServer(String serverName) {
        throw new IllegalArgumentException(
                "Cannot control the externally started server" + serverName);
    }

    @Override
    public void restartServer(String serverName) {
        killServer(serverName);
    }

    @Override
    public boolean servesClients() {
        return false;
    }

    @Override
    public CompletableFuture<String> sendRequest(String request) {
        return CompletableFuture.failedFuture(
                new IOException("Cannot send requests to externally started servers"));
    }

    @Override
    public void setLoad(int clientCount, String request) {
        // External servers cannot be sent requests.
    }

    @Override
    public TrafficStatistics trafficSinceLastCall() {
        return new TrafficStatistics(0, 0, 0);
    }

    @Override
    public Optional<ConformanceProgress> conformanceProgress() throws IOException {
        return logFollower.progressSnapshot();
    }

    @Override
    public void close() {
        logFollower.close();
    }
}
