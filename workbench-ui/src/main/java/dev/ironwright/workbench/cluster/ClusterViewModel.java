package dev.ironwright.workbench.cluster;

import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.ServerCluster;
import dev.ironwright.workbench.services.ServerCluster.Server;
import dev.ironwright.workbench.services.ServerCluster.Traffic;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Starts and stops a local cluster, sends it requests and polls its servers' status.
public final class ClusterViewModel {

    private static final int MAX_RESPONSES = 200;

    private final ServerCluster.Starter starter;
    private final Threads threads;
    private final StepsViewModel steps;
    private final ReadOnlyObjectWrapper<Phase> phase = new ReadOnlyObjectWrapper<>(Phase.NONE);
    private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper title = new ReadOnlyStringWrapper("");
    private final ReadOnlyObjectWrapper<List<Server>> servers =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Traffic> traffic =
            new ReadOnlyObjectWrapper<>(new Traffic(0, 0, 0));
    private final ReadOnlyObjectWrapper<List<String>> responses =
            new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty request = new SimpleStringProperty("increment");
    private final IntegerProperty clients = new SimpleIntegerProperty();
    private Optional<ServerCluster> cluster = Optional.empty();
    private boolean pollInProgress;

    /// The lifecycle phase of the cluster.
    public enum Phase {
        NONE,
        STARTING,
        RUNNING,
        STOPPING
    }

    public ClusterViewModel(ServerCluster.Starter starter, Threads threads) {
        this.starter = starter;
        this.threads = threads;
        steps = new StepsViewModel(threads);
        clients.subscribe(this::setLoad);
    }

    public ReadOnlyObjectProperty<Phase> phaseProperty() {
        return phase.getReadOnlyProperty();
    }

    /// Why the cluster failed to start, or an empty string.
    public ReadOnlyStringProperty problemProperty() {
        return problem.getReadOnlyProperty();
    }

    /// The model whose servers run.
    public ReadOnlyStringProperty titleProperty() {
        return title.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<Server>> serversProperty() {
        return servers.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<Traffic> trafficProperty() {
        return traffic.getReadOnlyProperty();
    }

    /// The requests that the user sent, with their responses, newest first.
    public ReadOnlyObjectProperty<List<String>> responsesProperty() {
        return responses.getReadOnlyProperty();
    }

    public StringProperty requestProperty() {
        return request;
    }

    /// The number of clients that generate continuous load.
    public IntegerProperty clientsProperty() {
        return clients;
    }

    public StepsViewModel steps() {
        return steps;
    }

    /// True while nothing runs, so that a cluster can be started.
    public BooleanBinding startable() {
        return phase.isEqualTo(Phase.NONE);
    }

    public BooleanBinding running() {
        return phase.isEqualTo(Phase.RUNNING);
    }

    /// True if the servers accept client requests.
    public BooleanBinding acceptsRequests() {
        return Bindings.createBooleanBinding(
                () -> cluster.filter(ServerCluster::servesClients).isPresent(), phase);
    }

    /// Starts the servers of a model.
    public void start(Subject subject) {
        open(subject, () -> starter.start(subject.model(), subject.instance()));
    }

    /// Checks externally started servers against the model, using their step logs in a folder.
    public void follow(Subject subject, Path folder) {
        open(subject, () -> starter.follow(subject.model(), subject.instance(), folder));
    }

    private void open(Subject subject, Threads.Task<ServerCluster> connect) {
        if (phase.get() != Phase.NONE) {
            return;
        }
        problem.set("");
        responses.set(List.of());
        title.set(subject.modelNameOrPath());
        steps.reset(subject);
        phase.set(Phase.STARTING);
        threads.submit(
                connect,
                this::onStarted,
                thrown -> {
                    problem.set(String.valueOf(thrown.getMessage()));
                    phase.set(Phase.NONE);
                });
    }

    private void onStarted(ServerCluster startedCluster) {
        cluster = Optional.of(startedCluster);
        if (phase.get() == Phase.STOPPING) {
            stop();
            return;
        }
        phase.set(Phase.RUNNING);
        poll();
    }

    /// Stops all servers in the background.
    public void stop() {
        if (phase.get() == Phase.NONE) {
            return;
        }
        phase.set(Phase.STOPPING);
        cluster.ifPresent(it ->
                threads.submit(
                        () -> {
                            it.close();
                            return it;
                        },
                        _ -> onStopped()));
    }

    private void onStopped() {
        cluster = Optional.empty();
        servers.set(List.of());
        traffic.set(new Traffic(0, 0, 0));
        clients.set(0);
        phase.set(Phase.NONE);
    }

    /// Stops all servers, and blocks until they have exited.
    public void close() {
        cluster.ifPresent(ServerCluster::close);
        cluster = Optional.empty();
    }

    /// Polls the servers, unless a poll is already in progress.
    public void poll() {
        if (pollInProgress || phase.get() != Phase.RUNNING || cluster.isEmpty()) {
            return;
        }
        pollInProgress = true;
        var polledCluster = cluster.orElseThrow();
        threads.submit(
                polledCluster::conformance,
                conformance ->
                        conformance
                                .filter(_ -> cluster.filter(polledCluster::equals).isPresent())
                                .ifPresent(steps::show),
                steps::fail);
        threads.submit(
                () -> new ClusterStatus(polledCluster.servers(), polledCluster.traffic()),
                status -> {
                    pollInProgress = false;
                    if (phase.get() == Phase.RUNNING) {
                        servers.set(status.servers());
                        traffic.set(status.traffic());
                    }
                },
                thrown -> {
                    pollInProgress = false;
                    threads.failed().accept(thrown);
                });
    }

    private record ClusterStatus(List<Server> servers, Traffic traffic) {}

    /// Stops a server that runs, and starts one that does not.
    public void toggle(Server server) {
        cluster.ifPresent(it ->
                threads.submit(
                        () -> {
                            if (server.running()) {
                                it.stop(server.name());
                            } else {
                                it.start(server.name());
                            }
                            return server;
                        },
                        _ -> poll()));
    }

    /// Sends the request once.
    public void sendRequest() {
        var text = request.get();
        long startNanos = System.nanoTime();
        cluster.filter(ServerCluster::servesClients)
                .ifPresent(it ->
                        threads.submit(
                                () -> it.send(text).get(),
                                response -> logResponse(text, response, startNanos),
                                thrown ->
                                        logResponse(
                                                text,
                                                "request failed: " + thrown.getMessage(),
                                                startNanos)));
    }

    private void logResponse(String text, String response, long startNanos) {
        var lines =
                new ArrayList<>(
                        List.of(formatResponse(text, response, System.nanoTime() - startNanos)));
        responses.get().stream().limit(MAX_RESPONSES).forEach(lines::add);
        responses.set(List.copyOf(lines));
    }

    private static String formatResponse(String text, String response, long nanos) {
        return "%s → %s   %.2f ms".formatted(text, response, nanos / 1e6);
    }

    private void setLoad(Number clientCount) {
        var text = request.get();
        cluster.filter(ServerCluster::servesClients)
                .ifPresent(it ->
                        threads.background()
                                .execute(() -> it.setLoad(clientCount.intValue(), text)));
    }
}
