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

    private static final int MOST_ANSWERS = 200;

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
    private final ReadOnlyObjectWrapper<List<String>> answers =
            new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty request = new SimpleStringProperty("increment");
    private final IntegerProperty clients = new SimpleIntegerProperty();
    private Optional<ServerCluster> cluster = Optional.empty();
    private boolean looking;

    /// The lifecycle phase of the cluster.
    public enum Phase {
        NONE,
        STARTING,
        RUNNING,
        ENDING
    }

    public ClusterViewModel(ServerCluster.Starter starter, Threads threads) {
        this.starter = starter;
        this.threads = threads;
        steps = new StepsViewModel(threads);
        clients.subscribe(this::load);
    }

    public ReadOnlyObjectProperty<Phase> phaseProperty() {
        return phase.getReadOnlyProperty();
    }

    /// Why there is no cluster, when one was wanted.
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

    /// What was asked by hand and answered, the last first.
    public ReadOnlyObjectProperty<List<String>> answersProperty() {
        return answers.getReadOnlyProperty();
    }

    public StringProperty requestProperty() {
        return request;
    }

    /// How many clients ask all the time.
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

    /// True when the servers can be asked something.
    public BooleanBinding askable() {
        return Bindings.createBooleanBinding(
                () -> cluster.filter(ServerCluster::servesClients).isPresent(), phase);
    }

    /// Starts the servers of a model.
    public void start(Subject subject) {
        open(subject, () -> starter.start(subject.model(), subject.instance()));
    }

    /// Follows servers of a model that others run, by the logs that they write into a folder.
    public void follow(Subject subject, Path folder) {
        open(subject, () -> starter.follow(subject.model(), subject.instance(), folder));
    }

    private void open(Subject subject, Threads.Task<ServerCluster> opening) {
        if (phase.get() != Phase.NONE) {
            return;
        }
        problem.set("");
        answers.set(List.of());
        title.set(subject.spec());
        steps.begin(subject);
        phase.set(Phase.STARTING);
        threads.ask(
                opening,
                this::started,
                thrown -> {
                    problem.set(String.valueOf(thrown.getMessage()));
                    phase.set(Phase.NONE);
                });
    }

    private void started(ServerCluster now) {
        cluster = Optional.of(now);
        if (phase.get() == Phase.ENDING) {
            end();
            return;
        }
        phase.set(Phase.RUNNING);
        look();
    }

    /// Ends all servers.
    public void end() {
        if (phase.get() == Phase.NONE) {
            return;
        }
        phase.set(Phase.ENDING);
        cluster.ifPresent(it ->
                threads.ask(
                        () -> {
                            it.close();
                            return it;
                        },
                        _ -> ended()));
    }

    private void ended() {
        cluster = Optional.empty();
        servers.set(List.of());
        traffic.set(new Traffic(0, 0, 0));
        clients.set(0);
        phase.set(Phase.NONE);
    }

    /// Ends all servers before the window closes; takes as long as they need.
    public void close() {
        cluster.ifPresent(ServerCluster::close);
        cluster = Optional.empty();
    }

    /// Polls the servers, unless a poll is already in progress.
    public void look() {
        if (looking || phase.get() != Phase.RUNNING || cluster.isEmpty()) {
            return;
        }
        looking = true;
        var asked = cluster.orElseThrow();
        threads.ask(
                asked::followed,
                followed ->
                        followed.filter(_ -> cluster.filter(asked::equals).isPresent())
                                .ifPresent(steps::show),
                steps::fail);
        threads.ask(
                () -> new Seen(asked.servers(), asked.traffic()),
                seen -> {
                    looking = false;
                    if (phase.get() == Phase.RUNNING) {
                        servers.set(seen.servers());
                        traffic.set(seen.traffic());
                    }
                },
                thrown -> {
                    looking = false;
                    threads.failed().accept(thrown);
                });
    }

    private record Seen(List<Server> servers, Traffic traffic) {}

    /// Stops a server that runs, and starts one that does not.
    public void toggle(Server server) {
        cluster.ifPresent(it ->
                threads.ask(
                        () -> {
                            if (server.running()) {
                                it.stop(server.name());
                            } else {
                                it.start(server.name());
                            }
                            return server;
                        },
                        _ -> look()));
    }

    /// Sends the request once.
    public void ask() {
        var text = request.get();
        long begin = System.nanoTime();
        cluster.filter(ServerCluster::servesClients)
                .ifPresent(it ->
                        threads.ask(
                                () -> it.ask(text).get(),
                                answer -> tell(text, answer, begin),
                                thrown ->
                                        tell(
                                                text,
                                                "request failed: " + thrown.getMessage(),
                                                begin)));
    }

    private void tell(String text, String answer, long begin) {
        var all = new ArrayList<>(List.of(line(text, answer, System.nanoTime() - begin)));
        answers.get().stream().limit(MOST_ANSWERS).forEach(all::add);
        answers.set(List.copyOf(all));
    }

    private static String line(String text, String answer, long nanos) {
        return "%s → %s   %.2f ms".formatted(text, answer, nanos / 1e6);
    }

    private void load(Number wanted) {
        var text = request.get();
        cluster.filter(ServerCluster::servesClients)
                .ifPresent(
                        it -> threads.background().execute(() -> it.load(wanted.intValue(), text)));
    }
}
