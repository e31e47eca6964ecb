package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.PauseGuard;
import dev.ironwright.runtime.internal.io.HeapLimits;
import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.ConnectionLimits;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;
import dev.ironwright.runtime.internal.net.Dialer;
import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.net.Greeting;
import dev.ironwright.runtime.internal.net.OutdatedClients;
import dev.ironwright.runtime.internal.net.PeerRejectedException;
import dev.ironwright.runtime.internal.net.ReplyBacklog;
import dev.ironwright.runtime.internal.net.Successor;
import dev.ironwright.runtime.internal.net.Tls;
import dev.ironwright.runtime.internal.net.UdpFrameChannel;
import dev.ironwright.runtime.internal.schema.MessageSignatures;
import dev.ironwright.runtime.internal.session.ClientTranslation;
import dev.ironwright.runtime.internal.session.RequestFailure;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/// A [Transport] over TCP, whose I/O thread also runs the host loop.
///
/// Each pair of servers shares one connection, opened by the server listed later in the
/// configuration. Small frames can use UDP instead; see [UdpFrameChannel].
public final class TcpTransport implements Transport, AutoCloseable {

    /// For internal use; this member is not public API.
    public static final int SERVER_FRAME = 1 << 28;

    static final int MAX_CLIENT_FRAME_BYTES = 1 << 24;
    private static final int SEND_QUEUE_BYTES = 1 << 26;
    private static final int INBOUND_SEND_QUEUE_BYTES = 1 << 28;

    private static final int IDLE_TICK_MILLIS = 10;

    /// Further client connections use the I/O thread. For a few, the handoff only adds latency.
    private static final int MAX_INLINE_CLIENTS = 8;

    private final HostName localServer;
    private final List<HostName> servers;
    private final Greeting greeting;
    private final ConnectionRegistry registry;
    private final Endpoint endpoint;
    private final InetSocketAddress address;
    private final Optional<UdpFrameChannel> datagrams;
    private final List<Connection> unflushedConnections = new ArrayList<>();
    private final Map<HostName, String> errorsByServer = new TreeMap<>();
    private final ReplyBacklog replyBacklog =
            new ReplyBacklog(
                    HeapLimits.OF_THIS_PROCESS.clientBytes(),
                    HeapLimits.OF_THIS_PROCESS.allClientsBytes());
    private final PauseGuard pauseGuard = new PauseGuard(System.nanoTime());
    private final Map<Connection, ClientTranslation> translations = new HashMap<>();
    private MessageSignatures signatures = MessageSignatures.NONE;
    private OutdatedClients outdatedClients = new OutdatedClients(false);
    private Supplier<Optional<Boolean>> leadership = Optional::empty;
    private @Nullable Runner runner;
    private @Nullable AdminService adminService;
    private Optional<Successor> successor = Optional.empty();
    private boolean isTurnScheduled;
    private boolean hasRunSinceTick;
    private boolean isTimerSet;
    private long lostFrameCount;

    /// The callbacks through which the transport's thread drives a host.
    ///
    /// @param listener receives connection events and frames
    /// @param turn called after each batch of input and periodically; takes the time in Unix
    ///   milliseconds and returns the delay until the next call
    /// @param onFailure receives any exception from the other two, which are then never called
    ///   again
    public record Runner(
            Listener listener, LongUnaryOperator turn, Consumer<Throwable> onFailure) {}

    private TcpTransport(HostName localServer, ClusterConfiguration configuration)
            throws IOException {
        this.localServer = localServer;
        servers = configuration.servers();
        greeting =
                new Greeting(
                        Greeting.ClusterIdentity.of(configuration),
                        localServer,
                        1,
                        ThreadLocalRandom.current().nextLong());
        registry = new ConnectionRegistry(localServer, servers);
        endpoint = new Endpoint(localServer.toString(), Tls.of(configuration));
        try {
            address = endpoint.listen(configuration.address(localServer), this::accept);
            datagrams =
                    configuration.udp()
                            ? Optional.of(
                                    new UdpFrameChannel(endpoint, address, this::deliverFrame))
                            : Optional.empty();
        } catch (IOException e) {
            endpoint.close();
            throw e;
        }
    }

    /// Binds the server's address. Connections are rejected until [#start] is called.
    ///
    /// @throws IOException if the address or the certificates cannot be used
    public static TcpTransport listen(HostName localServer, ClusterConfiguration configuration)
            throws IOException {
        return new TcpTransport(localServer, configuration);
    }

    /// Returns the bound address, with the actual port if the configured one is 0.
    public InetSocketAddress address() {
        return address;
    }

    /// Connects to the peers at their configured addresses and starts running the host.
    public void start(ClusterConfiguration configuration, Runner hostRunner) {
        var precedingServers = servers.subList(0, servers.indexOf(localServer));
        endpoint.loop()
                .execute(() -> {
                    runner = hostRunner;
                    datagrams.ifPresent(
                            udpTransport -> udpTransport.setServerAddresses(configuration.hosts()));
                    precedingServers.forEach(server -> dial(server, configuration.address(server)));
                    startTurn();
                });
        var _ =
                endpoint.loop()
                        .scheduleAtFixedRate(
                                this::runTurnIfIdle,
                                IDLE_TICK_MILLIS,
                                IDLE_TICK_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    Optional<Tls> tls() {
        return endpoint.tls();
    }

    /// Also serves administrative requests. Call it before [#start].
    void attachAdminService(AdminService service) {
        endpoint.loop().execute(() -> adminService = service);
    }

    /// Checks the clients' messages against the server's. Call it before [#start].
    void checkClients(MessageSignatures serverSignatures) {
        endpoint.loop()
                .execute(() -> {
                    signatures = serverSignatures;
                    outdatedClients = new OutdatedClients(!signatures.all().isEmpty());
                });
    }

    /// Reports in each greeting whether this server leads. Call it before [#start].
    void announceLeadership(Supplier<Optional<Boolean>> isLeader) {
        endpoint.loop().execute(() -> leadership = isLeader);
    }

    /// Sends all present and future clients to a successor. Call it only on the host's thread.
    void redirectClients(Successor newSuccessor) {
        if (successor.isEmpty()) {
            successor = Optional.of(newSuccessor);
            registry.clientConnections().forEach(this::redirect);
        }
    }

    private void redirect(Connection client) {
        int session = Objects.requireNonNull(client.peerGreeting()).sender().index();
        successor.ifPresent(it -> {
            client.send(session, it.encode());
            client.flush();
        });
    }

    private void dial(HostName server, InetSocketAddress serverAddress) {
        new Dialer(
                        endpoint,
                        serverAddress,
                        channel ->
                                new Connection(
                                        channel, new ConnectionHandler(server), SEND_QUEUE_BYTES),
                        greeting,
                        reason -> errorsByServer.put(server, reason))
                .dial();
    }

    private Connection accept(Channel channel) {
        var connection =
                new Connection(channel, new ConnectionHandler(null), INBOUND_SEND_QUEUE_BYTES);
        if (endpoint.connectionCount() >= ConnectionLimits.HOST_PORT) {
            connection.close(CloseReason.TOO_MANY, "there are too many connections");
        }
        return connection;
    }

    /// Schedules one iteration of the host's event loop, to run after the pending network
    /// input has been read.
    private void scheduleTurn() {
        if (!isTurnScheduled) {
            isTurnScheduled = true;
            endpoint.loop().execute(this::startScheduledTurn);
        }
    }

    private void runTurnIfIdle() {
        if (!hasRunSinceTick) {
            startTurn();
        }
        hasRunSinceTick = false;
    }

    /// Only this turn may schedule a successor. Otherwise each timer and disk write would add
    /// a chain of turns to a busy host, until no other task ran.
    private void startScheduledTurn() {
        isTurnScheduled = false;
        startTurn();
    }

    private void startTurn() {
        hasRunSinceTick = true;
        withRunner(this::runTurn);
    }

    private void runTurn(Runner hostRunner) {
        long nowMillis =
                System.currentTimeMillis(); // Read first, in case a pause follows the guard.
        long delayMillis = pauseGuard.delayMillis(System.nanoTime());
        if (delayMillis == 0) {
            delayMillis = hostRunner.turn.applyAsLong(nowMillis);
        }
        if (delayMillis == 0 && !isTurnScheduled) {
            isTurnScheduled = true;
            // Scheduling the task, instead of executing it, lets pending network I/O run
            // first.
            var _ = endpoint.loop().schedule(this::startScheduledTurn, 0, TimeUnit.NANOSECONDS);
        } else if (delayMillis > 0 && delayMillis < IDLE_TICK_MILLIS && !isTimerSet) {
            isTimerSet = true;
            var _ =
                    endpoint.loop()
                            .schedule(this::onTimerExpired, delayMillis, TimeUnit.MILLISECONDS);
        }
    }

    private void onTimerExpired() {
        isTimerSet = false;
        startTurn();
    }

    private void withRunner(Consumer<Runner> action) {
        var hostRunner = runner;
        if (hostRunner != null) {
            try {
                action.accept(hostRunner);
            } catch (RuntimeException | Error e) {
                runner = null;
                hostRunner.onFailure.accept(e);
            }
        }
    }

    @Override
    public void send(HostName destination, byte[] frame) {
        var connection = registry.findConnection(destination);
        if (connection == null) {
            lostFrameCount++;
            return;
        }
        if (datagrams.isPresent() && datagrams.get().send(connection, frame)) {
            return;
        }
        if (!connection.needsFlush()) {
            unflushedConnections.add(connection);
        }
        boolean isResponse = isClient(destination);
        if (isResponse && adminService != null) {
            adminService.onClientResponse(frame);
        }
        var translation = translations.get(connection);
        var reply = translation == null ? frame : translation.toClient(destination.index(), frame);
        boolean isQueued =
                isResponse
                        ? replyBacklog.send(connection, destination.index(), reply)
                        : connection.send(destination.index(), frame);
        if (!isQueued) {
            lostFrameCount++;
        }
    }

    private boolean isClient(HostName host) {
        return ConnectionRegistry.isClient(host, servers);
    }

    @Override
    public boolean hasQueuedReply(HostName client) {
        var connection = registry.findConnection(client);
        return connection != null && connection.hasQueuedFrame(client.index());
    }

    @Override
    public void flush() {
        unflushedConnections.forEach(Connection::flush);
        unflushedConnections.clear();
        datagrams.ifPresent(UdpFrameChannel::flush);
    }

    @Override
    public void wake() {
        endpoint.loop().execute(this::startTurn);
    }

    @Override
    public boolean isAwaitedBy(HostName client) {
        var connection = registry.findConnection(client);
        return connection != null && !connection.repliesDisabled();
    }

    @Override
    public boolean isConnected(HostName client) {
        return registry.findConnection(client) != null;
    }

    @Override
    public boolean losesFrames() {
        return datagrams.isPresent();
    }

    /// Authenticates one of the server's connections and dispatches its frames.
    private final class ConnectionHandler implements Connection.EventHandler {

        /// The server that this one dialed, or null for an inbound connection.
        private final @Nullable HostName dialedServer;

        ConnectionHandler(@Nullable HostName dialedServer) {
            this.dialedServer = dialedServer;
        }

        @Override
        public int onGreeting(Connection connection, Greeting peerGreeting)
                throws PeerRejectedException {
            if (runner == null) {
                throw new PeerRejectedException(
                        CloseReason.HERE, localServer + " has not started yet");
            }
            greeting.checkSameCluster(peerGreeting);
            if (dialedServer != null) {
                peerGreeting.checkSender(dialedServer);
            }
            if (isClient(peerGreeting.sender())) {
                outdatedClients.checkGreeting(connection, peerGreeting);
            }
            registry.register(connection, peerGreeting);
            if (dialedServer == null) {
                var response = greeting.withMessages(signatures.text());
                connection.send(0, response.withLeadership(leadership.get()).encode());
                connection.flush();
            }
            if (isClient(peerGreeting.sender())) {
                ClientTranslation.between(peerGreeting.messages(), signatures)
                        .ifPresent(it -> translations.put(connection, it));
                redirect(connection);
                if (registry.clientConnectionCount() > MAX_INLINE_CLIENTS) {
                    endpoint.offloadSocketIo(connection);
                }
                return MAX_CLIENT_FRAME_BYTES;
            }
            errorsByServer.remove(peerGreeting.sender());
            datagrams.ifPresent(
                    udpTransport -> udpTransport.addRoute(connection, peerGreeting.sender()));
            withRunner(hostRunner -> hostRunner.listener.connected(peerGreeting.sender()));
            scheduleTurn();
            return SERVER_FRAME;
        }

        @Override
        public void onFrame(Connection connection, int clientNumber, byte[] frame)
                throws PeerRejectedException {
            var service = adminService;
            if (clientNumber == AdminService.ADMIN_CHANNEL_ID && service != null) {
                withRunner(_ -> service.onRequest(connection, frame));
                return;
            }
            var sender = senderOf(connection, clientNumber);
            if (clientNumber == UdpFrameChannel.CONTROL_CLIENT_ID) {
                if (datagrams.isPresent()) {
                    datagrams.get().receiveControlFrame(connection, frame);
                }
                return;
            }
            if (!isClient(sender)) {
                deliverFrame(sender, frame);
            } else if (!replyBacklog.admitsRequest(connection)) {
                lostFrameCount++;
            } else {
                deliverRequest(connection, sender, frame);
            }
        }

        private void deliverRequest(Connection connection, HostName client, byte[] frame)
                throws PeerRejectedException {
            outdatedClients.checkRequest(
                    connection, Objects.requireNonNull(connection.peerGreeting()));
            var translation = translations.get(connection);
            try {
                if (successor.isPresent()) {
                    // A client of an earlier release has ignored the redirection.
                    throw new IOException(
                            "the service has moved to %s; give this client the configuration of those servers"
                                    .formatted(successor.get()));
                }
                var request =
                        translation == null ? frame : translation.toServer(client.index(), frame);
                if (adminService == null
                        || !adminService.rejectIfReserved(connection, client, request)) {
                    deliverFrame(client, request);
                }
            } catch (IOException e) {
                send(client, RequestFailure.encode(frame, String.valueOf(e.getMessage())));
                flush();
            }
        }

        private HostName senderOf(Connection connection, int clientNumber)
                throws PeerRejectedException {
            var peerGreeting = connection.peerGreeting();
            if (peerGreeting == null || !isClient(peerGreeting.sender())) {
                return peerGreeting == null ? localServer : peerGreeting.sender();
            }
            if (!ConnectionRegistry.ownsClientId(peerGreeting, clientNumber)) {
                throw new PeerRejectedException(
                        CloseReason.WRONG_NAME,
                        "a client used a session name that it had not reserved");
            }
            return new HostName(ConnectionRegistry.CLIENT_ROLE, clientNumber);
        }

        @Override
        public void onClosed(Connection connection, CloseReason reason, String detail) {
            var greeting = connection.peerGreeting();
            if (greeting != null
                    && !isClient(greeting.sender())
                    && connection.equals(registry.findConnection(greeting.sender()))) {
                withRunner(hostRunner -> hostRunner.listener.disconnected(greeting.sender()));
                scheduleTurn();
            }
            registry.unregister(connection);
            translations.remove(connection);
            datagrams.ifPresent(udpTransport -> udpTransport.removeRoute(connection));
            endpoint.countClose(reason);
            if (adminService != null && runner != null) {
                adminService.onClosed(connection, reason, detail);
            }
            if (dialedServer != null) {
                errorsByServer.put(dialedServer, detail);
            }
        }
    }

    private void deliverFrame(HostName sender, byte[] frame) {
        withRunner(hostRunner -> hostRunner.listener.received(sender, frame));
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
            if (!server.equals(localServer)) {
                var problem = errorsByServer.getOrDefault(server, "not connected");
                status.put(server.toString(), registry.isConnected(server) ? "connected" : problem);
            }
        }
        status.put("clients", registry.clientConnectionCount());
        status.put("lostFrames", lostFrameCount);
        status.put("closed", endpoint.closeCounts());
        datagrams.ifPresent(udpTransport -> status.put("datagrams", udpTransport.status()));
        return status;
    }

    /// Returns whether the host has started, and has neither failed nor been stopped. Call it only on
    /// the host's thread.
    boolean isRunning() {
        return runner != null;
    }

    /// Stops running the host, after waiting for the current turn. It disconnects the clients,
    /// which then turn to the other servers without waiting for a timeout.
    public void stop() {
        Runnable stop =
                () -> {
                    runner = null;
                    registry.clientConnections()
                            .forEach(it -> it.close(CloseReason.HERE, "the server has stopped"));
                };
        var _ = endpoint.loop().submit(stop).awaitUninterruptibly();
    }

    /// Closes all connections; waits until the thread has ended.
    @Override
    public void close() {
        endpoint.close();
    }
}
