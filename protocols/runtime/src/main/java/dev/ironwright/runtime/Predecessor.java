package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.Succession;
import dev.ironwright.runtime.internal.net.Successor;
import dev.ironwright.runtime.internal.status.ServerLog;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The cluster whose service moves to this server's. The server fetches the sealed state itself, so
/// a move that has sealed the predecessor finishes without the operator's command.
final class Predecessor implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /// Includes the time in which a server encodes a large state.
    private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(5);

    /// Starts the server from a sealed state.
    interface Heir {
        void adopt(Successor successor, Succession.Inheritance inheritance)
                throws IOException, InterruptedException;
    }

    private final HostSetup setup;
    private final ClusterConfiguration configuration;

    /// In another order for each server of the successor, so that they share the work.
    private final List<HostName> servers;

    private Optional<Thread> watcher = Optional.empty();

    /// When each server's last query failed. Used on the watcher's thread only.
    private final Map<HostName, Long> failedAtNanos = new HashMap<>();

    /// @param own the configuration of this server, whose certificates it uses
    /// @throws IOException if the predecessor's configuration is unreadable
    Predecessor(HostSetup setup, ClusterConfiguration own) throws IOException {
        var file = own.predecessor().orElseThrow();
        this.setup = setup;
        try {
            var other = ClusterConfiguration.read(file, setup.code());
            configuration = own.at(other.name(), other.hosts());
        } catch (BadConfigurationException e) {
            throw new IOException("the predecessor is unknown: " + e.getMessage(), e);
        }
        if (!Collections.disjoint(own.hosts().values(), configuration.hosts().values())) {
            throw new IOException(
                    "the predecessor %s has an address of this cluster. Both run during a move, so choose other ports."
                            .formatted(file));
        }
        servers = new ArrayList<>(configuration.servers());
        Collections.rotate(servers, -setup.self().index());
    }

    /// Fetches and reads the current state, to show that a move would succeed.
    ///
    /// @return the incarnation of the server that has supplied it
    long rehearse() throws IOException, InterruptedException {
        // The servers usually have the same problem, so one of them is reported.
        var problem = "";
        for (var server : servers) {
            ServerImage image;
            try (var connection = new AdminConnection(configuration, server, TRANSFER_TIMEOUT)) {
                var _ = sealAt(connection);
                image = fetch(connection, true);
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
                continue;
            }
            var _ = read(image);
            return image.incarnation();
        }
        throw new IOException("no server of the predecessor has supplied its state: " + problem);
    }

    private static Optional<Successor> sealAt(AdminConnection connection)
            throws IOException, InterruptedException {
        connection.send(AdminConnection.newRequest(AdminService.OP_SUCCESSOR).finish());
        return Successor.decode(connection.receive(POLL_TIMEOUT));
    }

    private ServerImage fetch(AdminConnection connection, boolean isRehearsal)
            throws IOException, InterruptedException {
        var request =
                AdminConnection.newRequest(AdminService.OP_BEQUEATH)
                        .put(isRehearsal ? 1 : 0)
                        .putHostName(setup.self());
        setup.hosts().forEach(request::putHostName);
        connection.send(request.finish());
        var _ = connection.receive();
        return connection.downloadImage();
    }

    private Succession.Inheritance read(ServerImage image) throws IOException {
        return Succession.read(setup, image.properties(), image.encodedSnapshot());
    }

    /// Waits in the background until the predecessor is sealed, and then passes on its state.
    void watch(long incarnation, Heir heir, Consumer<String> log) {
        ServerLog.info(log, "waits for the command move");
        Runnable task =
                () -> {
                    var connections = new HashMap<HostName, AdminConnection>();
                    var reported = new HashSet<String>();
                    try {
                        while (!poll(connections, incarnation, heir, once(reported, log))) {
                            Thread.sleep(POLL_INTERVAL);
                        }
                    } catch (InterruptedException _) {
                        // The server has stopped.
                    } finally {
                        connections.values().forEach(AdminConnection::close);
                    }
                };
        watcher = Optional.of(Thread.ofPlatform().daemon().name("predecessor").start(task));
    }

    private static Consumer<String> once(Set<String> reported, Consumer<String> log) {
        return problem -> {
            if (reported.add(problem)) {
                log.accept(problem);
            }
        };
    }

    /// Queries each server, because any may lag. Returns true once the state is adopted.
    private boolean poll(
            Map<HostName, AdminConnection> connections,
            long incarnation,
            Heir heir,
            Consumer<String> log)
            throws InterruptedException {
        for (var server : servers) {
            var failedAt = failedAtNanos.get(server);
            if (failedAt != null && System.nanoTime() - failedAt < RETRY_INTERVAL.toNanos()) {
                continue;
            }
            try {
                var connection = connections.get(server);
                if (connection == null) {
                    connection = new AdminConnection(configuration, server, TRANSFER_TIMEOUT);
                    connections.put(server, connection);
                }
                var successor = sealAt(connection);
                if (successor.isPresent()) {
                    Succession.requireMember(successor.get(), setup, incarnation);
                    heir.adopt(successor.get(), read(fetch(connection, false)));
                    return true;
                }
            } catch (IOException e) {
                failedAtNanos.put(server, System.nanoTime());
                Optional.ofNullable(connections.remove(server)).ifPresent(AdminConnection::close);
                log.accept("waits for its predecessor: " + e.getMessage());
            }
        }
        return false;
    }

    @Override
    public void close() {
        watcher.ifPresent(Thread::interrupt);
    }
}
