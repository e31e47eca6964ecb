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
    interface Starter {

        /// Starts as many servers as the model has within its bounds.
        ///
        /// @throws Exception when the protocol cannot run, with a message for people
        ServerCluster start(Loaded model, Instance instance) throws Exception;

        /// Follows servers of the model that others run, by the logs that they write into a folder.
        ///
        /// @throws Exception when there are none, with a message for people
        default ServerCluster follow(Loaded model, Instance instance, Path folder)
                throws Exception {
            return LoggedCluster.open(model, instance, folder);
        }
    }

    /// The status of one server process.
    ///
    /// @param responsive whether the server responds to status requests
    /// @param megabytes its resident memory, or 0 if unknown
    /// @param lastOutput its last output before it exited
    record Server(
            String name, boolean running, boolean responsive, long megabytes, String lastOutput) {}

    /// Throughput and latency as measured by the clients.
    record Traffic(long requestsPerSecond, double p50Millis, double p99Millis) {}

    /// All servers, in order.
    List<Server> servers();

    /// Ends a server at once, as a loss of power would.
    void stop(String server) throws Exception;

    /// Starts a server again.
    void start(String server) throws Exception;

    /// False when the protocol has no clients.
    boolean servesClients();

    /// Asks the servers once.
    CompletableFuture<String> send(String request);

    /// Keeps so many clients asking this, one request after the other; with 0 they stop.
    void setLoad(int clients, String request);

    /// What was seen since the last call.
    Traffic traffic();

    /// The steps of the servers, as far as they were followed through the model; empty until every
    /// server has begun.
    ///
    /// @throws Exception when they cannot be followed, with a message for people
    Optional<FollowedSteps> conformance() throws Exception;

    /// Ends all servers.
    @Override
    void close();
}
