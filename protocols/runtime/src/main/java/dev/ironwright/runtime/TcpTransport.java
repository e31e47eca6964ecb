package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;
import dev.ironwright.runtime.internal.net.Datagrams;
import dev.ironwright.runtime.internal.net.Dialer;
import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.net.Greeting;
import dev.ironwright.runtime.internal.net.RefusedException;
import dev.ironwright.runtime.internal.net.Tls;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/// A [Transport] over TCP, whose I/O thread also runs the host loop.
///
/// Each pair of servers shares one connection, opened by the server listed later in the
/// configuration. Small frames can use UDP instead; see [Datagrams].
public final class TcpTransport implements Transport, AutoCloseable {

    /// For internal use; this member is not public API.
    public static final int SERVER_FRAME = 1 << 28;

    static final int CLIENT_FRAME = 1 << 24;
    private static final int SEND_QUEUE_BYTES = 1 << 26;
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int IDLE_MILLIS = 10;

    /// Further client connections use the I/O thread. For a few, the handoff only adds latency.
    private static final int INLINE_CLIENTS = 8;

    private final HostName self;
    private final List<HostName> servers;
    private final Greeting greeting;
    private final ConnectionRegistry registry;
    private final Endpoint endpoint;
    private final InetSocketAddress address;
    private final Optional<Datagrams> datagrams;
    private final List<Connection> unflushedConnections = new ArrayList<>();
    private final Map<HostName, String> problems = new TreeMap<>();
    private @Nullable Runner runner;
    private @Nullable AdminService admin;
    private boolean turnScheduled;
    private boolean turnedSinceTick;
    private boolean timerSet;
    private long lostFrames;

    /// The callbacks through which the transport's thread drives a host.
    ///
    /// @param listener receives connection events and frames
    /// @param turn called after each batch of input and periodically; takes the time in Unix
    ///   milliseconds and returns the delay until the next call
    /// @param onFailure receives any exception from the other two, which are then never called
    ///   again
    public record Runner(
            Listener listener, LongUnaryOperator turn, Consumer<Throwable> onFailure) {}

    private TcpTransport(HostName self, ClusterConfiguration configuration) throws IOException {
        this.self = self;
        servers = configuration.servers();
        greeting =
                new Greeting(
                        Greeting.Cluster.of(configuration),
                        self,
                        1,
                        ThreadLocalRandom.current().nextLong());
        registry = new ConnectionRegistry(self, servers);
        endpoint = new Endpoint(self.toString(), Tls.of(configuration));
        try {
            address = endpoint.listen(configuration.address(self), this::accept);
            datagrams =
                    configuration.udp()
                            ? Optional.of(new Datagrams(endpoint, address, this::receive))
                            : Optional.empty();
        } catch (IOException e) {
            endpoint.close();
            throw e;
        }
    }

    /// Binds the server's address. Connections are rejected until [#start] is called.
    ///
    /// @throws IOException if the address or the certificates cannot be used
    public static TcpTransport listen(HostName self, ClusterConfiguration configuration)
            throws IOException {
        return new TcpTransport(self, configuration);
    }

    /// Returns the bound address, with the actual port if the configured one is 0.
    public InetSocketAddress address() {
        return address;
    }

    /// Connects to the peers at their configured addresses and starts running the host.
    public void start(ClusterConfiguration configuration, Runner host) {
        var precedingServers = servers.subList(0, servers.indexOf(self));
        endpoint.loop()
                .execute(() -> {
                    runner = host;
                    datagrams.ifPresent(udp -> udp.start(configuration.hosts()));
                    precedingServers.forEach(server -> dial(server, configuration.address(server)));
                    turn();
                });
        var _ =
                endpoint.loop()
                        .scheduleAtFixedRate(
                                this::turnWhenIdle,
                                IDLE_MILLIS,
                                IDLE_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    /// Also serves administrative requests. Call it before [#start].
    void administer(AdminService service) {
        endpoint.loop().execute(() -> admin = service);
    }

    private void dial(HostName server, InetSocketAddress serverAddress) {
        new Dialer(
                        endpoint,
                        serverAddress,
                        channel -> new Connection(channel, new Owner(server), SEND_QUEUE_BYTES),
                        greeting,
                        reason -> problems.put(server, reason))
                .dial();
    }

    private Connection accept(Channel channel) {
        var connection = new Connection(channel, new Owner(null), SEND_QUEUE_BYTES);
        if (endpoint.connections() >= MAX_CONNECTIONS) {
            connection.close(CloseReason.TOO_MANY, "there are too many connections");
        }
        return connection;
    }

    /// Schedules one iteration of the host's event loop, to run after the pending network
    /// input has been read.
    private void scheduleTurn() {
        if (!turnScheduled) {
            turnScheduled = true;
            endpoint.loop().execute(this::turn);
        }
    }

    private void turnWhenIdle() {
        if (!turnedSinceTick) {
            turn();
        }
        turnedSinceTick = false;
    }

    private void turn() {
        turnScheduled = false;
        turnedSinceTick = true;
        withRunner(this::runTurn);
    }

    private void runTurn(Runner host) {
        long delay = host.turn.applyAsLong(System.currentTimeMillis());
        if (delay == 0 && !turnScheduled) {
            turnScheduled = true;
            // Scheduling the task, instead of executing it, lets pending network I/O run
            // first.
            var _ = endpoint.loop().schedule(this::turn, 0, TimeUnit.NANOSECONDS);
        } else if (delay > 0 && delay < IDLE_MILLIS && !timerSet) {
            timerSet = true;
            var _ = endpoint.loop().schedule(this::timerExpired, delay, TimeUnit.MILLISECONDS);
        }
    }

    private void timerExpired() {
        timerSet = false;
        turn();
    }

    private void withRunner(Consumer<Runner> call) {
        var host = runner;
        if (host != null) {
            try {
                call.accept(host);
            } catch (RuntimeException | Error e) {
                runner = null;
                host.onFailure.accept(e);
            }
        }
    }

    @Override
    public void send(HostName to, byte[] frame) {
        var connection = registry.find(to);
        if (connection == null) {
            lostFrames++;
            return;
        }
        if (datagrams.isPresent() && datagrams.get().send(connection, frame)) {
            return;
        }
        if (!connection.isUnflushed()) {
            unflushedConnections.add(connection);
        }
        if (!connection.send(to.index(), frame)) {
            lostFrames++;
            if (to.role().equals(ConnectionRegistry.CLIENT)) {
                connection.close(
                        CloseReason.TOO_SLOW, "the client is reading its responses too slowly");
            }
        }
    }

    @Override
    public void flush() {
        unflushedConnections.forEach(Connection::flush);
        unflushedConnections.clear();
        datagrams.ifPresent(Datagrams::flush);
    }

    @Override
    public void wake() {
        endpoint.loop().execute(this::turn);
    }

    @Override
    public boolean isAwaitedBy(HostName client) {
        var connection = registry.find(client);
        return connection != null && !connection.repliesDisabled();
    }

    @Override
    public boolean isConnected(HostName client) {
        return registry.find(client) != null;
    }

    @Override
    public boolean losesFrames() {
        return datagrams.isPresent();
    }

    /// Authenticates one of the server's connections and dispatches its frames.
    private final class Owner implements Connection.Owner {

        /// The server that this one dialed, or null for an inbound connection.
        private final @Nullable HostName dialedServer;

        Owner(@Nullable HostName dialedServer) {
            this.dialedServer = dialedServer;
        }

        @Override
        public int greeted(Connection connection, Greeting peerGreeting) throws RefusedException {
            if (runner == null) {
                throw new RefusedException(CloseReason.HERE, self + " has not started yet");
            }
            greeting.checkSameCluster(peerGreeting);
            if (dialedServer != null) {
                peerGreeting.checkSender(dialedServer);
            }
            registry.register(connection, peerGreeting);
            if (dialedServer == null) {
                connection.send(0, greeting.bytes());
                connection.flush();
            }
            if (peerGreeting.host().role().equals(ConnectionRegistry.CLIENT)) {
                if (registry.clients() > INLINE_CLIENTS) {
                    endpoint.offload(connection);
                }
                return CLIENT_FRAME;
            }
            problems.remove(peerGreeting.host());
            datagrams.ifPresent(udp -> udp.add(connection, peerGreeting.host()));
            withRunner(host -> host.listener.connected(peerGreeting.host()));
            scheduleTurn();
            return SERVER_FRAME;
        }

        @Override
        public void received(Connection connection, int client, byte[] frame)
                throws RefusedException {
            var service = admin;
            if (client == AdminService.CHANNEL && service != null) {
                withRunner(_ -> service.received(connection, frame));
                return;
            }
            var source = source(connection, client);
            if (client == Datagrams.CONTROL) {
                if (datagrams.isPresent()) {
                    datagrams.get().receiveControl(connection, frame);
                }
                return;
            }
            receive(source, frame);
        }

        private HostName source(Connection connection, int client) throws RefusedException {
            var peer = connection.peer();
            if (peer == null || !peer.host().role().equals(ConnectionRegistry.CLIENT)) {
                return peer == null ? self : peer.host();
            }
            if (!ConnectionRegistry.owns(peer, client)) {
                throw new RefusedException(
                        CloseReason.WRONG_NAME,
                        "a client used a session name that it had not reserved");
            }
            return new HostName(ConnectionRegistry.CLIENT, client);
        }

        @Override
        public void closed(Connection connection, CloseReason reason, String detail) {
            registry.unregister(connection);
            datagrams.ifPresent(udp -> udp.remove(connection));
            endpoint.count(reason);
            if (admin != null && runner != null) {
                admin.closed(connection, reason, detail);
            }
            if (dialedServer != null) {
                problems.put(dialedServer, detail);
            }
        }
    }

    private void receive(HostName source, byte[] frame) {
        withRunner(host -> host.listener.received(source, frame));
        scheduleTurn();
    }

    /// Runs a task on the host's thread.
    public <T> Future<T> submit(Callable<T> task) {
        return endpoint.loop().submit(task);
    }

    /// Returns connection states and statistics. Call it only on the host's thread.
    public Map<String, Object> status() {
        var status = new LinkedHashMap<String, Object>();
        for (var server : servers) {
            if (!server.equals(self)) {
                var problem = problems.getOrDefault(server, "not connected");
                status.put(server.toString(), registry.isConnected(server) ? "connected" : problem);
            }
        }
        status.put("clients", registry.clients());
        status.put("lostFrames", lostFrames);
        status.put("closed", endpoint.closeCounts());
        datagrams.ifPresent(udp -> status.put("datagrams", udp.status()));
        return status;
    }

    /// Stops running the host, after waiting for the current turn.
    public void stop() {
        var _ = endpoint.loop().submit(() -> runner = null).awaitUninterruptibly();
    }

    /// Closes all connections; waits until the thread has ended.
    @Override
    public void close() {
        endpoint.close();
    }
}
