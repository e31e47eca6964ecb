package dev.ironwright.workbench.services;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A protocol's generated servers, running as local processes. Methods may block, so do not
/// call them on the JavaFX thread.
public interface ServerCluster extends AutoCloseable {

    /// Starts the servers of a model.
    @FunctionalInterface
    interface ClusterStarter {

        /// Starts one server for each host of the instance.
        ///
        /// @throws Exception if the protocol cannot run, with a message for the user
        ServerCluster start(Loaded loadedModel, Instance instance) throws Exception;

        /// Observes externally started servers through their step logs in a folder.
        ///
        /// @throws Exception if there are no logs, with a message for the user
        default ServerCluster followStepLogs(
                Loaded loadedModel, Instance instance, Path stepLogFolder) throws Exception {
            return ExternalCluster.open(loadedModel, instance, stepLogFolder);
        }
    }

    /// The status of one server process.
    ///
    /// @param isResponsive whether the server responds to status requests
    /// @param residentMegabytes its resident memory, or 0 if unknown
    /// @param lastOutput its last output before it exited
    /// @param problem the reason why a responsive server is not serving, or an empty string
    /// @param isLeader whether it leads a responsive majority; always false without `@Replicated`
    record ServerStatus(
            String name,
            boolean isRunning,
            boolean isResponsive,
            long residentMegabytes,
            String lastOutput,
            String problem,
            boolean isLeader) {}

    /// Throughput and latency as measured by the clients.
    record TrafficStatistics(long requestsPerSecond, double p50Millis, double p99Millis) {}

    /// Returns a warning about actions that would run without pause, or whose name suggests a timer
    /// or a fault.
    default Optional<String> warning() {
        return Optional.empty();
    }

    /// All servers, in order.
    List<ServerStatus> serverStatuses();

    /// Kills a server without letting it shut down.
    void killServer(String serverName) throws Exception;

    /// Starts a server again.
    void restartServer(String serverName) throws Exception;

    /// False when the protocol has no clients.
    boolean servesClients();

    /// Sends one request, and returns the future response.
    CompletableFuture<String> sendRequest(String request);

    /// Sets the number of clients that repeat this request in a closed loop. Zero stops the
    /// load.
    void setLoad(int clientCount, String request);

    /// Returns the throughput and latency since the last call.
    TrafficStatistics trafficSinceLastCall();

    /// Returns the progress of conformance checking, or empty until every server has started.
    ///
    /// @throws Exception if the logs cannot be checked, with a message for the user
    Optional<ConformanceProgress> conformanceProgress() throws Exception;

    /// Stops all servers.
    @Override
    void close();
}
