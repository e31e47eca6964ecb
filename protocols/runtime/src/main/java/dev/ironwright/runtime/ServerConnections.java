package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;
import dev.ironwright.runtime.internal.net.Dialer;
import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.net.Greeting;
import dev.ironwright.runtime.internal.net.PeerRejectedException;
import dev.ironwright.runtime.internal.net.Successor;
import dev.ironwright.runtime.internal.net.Tls;
import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.MessageSignatures;
import dev.ironwright.runtime.internal.schema.Schema;
import dev.ironwright.runtime.internal.session.ClientIndexes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// A client's connections, one per server, shared by all its sessions. They are confined to one
/// I/O thread; other threads submit work with [#execute].
public final class ServerConnections implements Executor, AutoCloseable {

    /// The maximum number of sessions per client.
    public static final int MOST_SESSIONS = Greeting.MAX_SESSIONS;

    private static final int SEND_QUEUE_BYTES = 1 << 26;
    private static final int MAX_RESPONSE_BYTES = 1 << 28;

    private Greeting greeting;
    private final Optional<HostCode> code;
    private ClusterConfiguration configuration;
    private final Endpoint endpoint;
    private final Map<HostName, Connection> connectionsByServer = new HashMap<>();
    private final Map<HostName, String> errorsByServer = new ConcurrentSkipListMap<>();
    private boolean isFlushScheduled;
    private final List<Dialer> dialers = new ArrayList<>();
    private boolean isRetired;
    private final RequestWindow window = new RequestWindow();

    /// Receives a client's connection events and messages, on the I/O thread.
    public interface Listener {

        /// Called when a connection is established.
        void connected(HostName server);

        /// Called before [#connected] if the server reports whether it leads.
        default void greeted(HostName server, boolean isLeader) {}

        /// Called when a connection closes. Messages in flight may be lost.
        void disconnected(HostName server);

        /// Called when the service has moved, before the connections to these servers open.
        default void moved(List<HostName> servers) {}

        /// Handles a message for a session. Returns false if it was a redundant reply.
        boolean received(HostName server, HostName sessionName, byte[] message);
    }

    private ServerConnections(
            ClusterConfiguration configuration,
            int sessionCount,
            Endpoint endpoint,
            Optional<HostCode> code,
            boolean startsElections) {
        this.code = code;
        this.configuration = configuration;
        this.endpoint = endpoint;
        var random = ThreadLocalRandom.current();
        var firstClientName =
                new HostName(
                        ConnectionRegistry.CLIENT_ROLE,
                        ClientIndexes.random(sessionCount, startsElections));
        var schema = code.map(it -> ExportedSchema.of(it.getClass()).current()).orElse(Schema.NONE);
        greeting =
                new Greeting(
                                Greeting.ClusterIdentity.of(configuration),
                                firstClientName,
                                sessionCount,
                                random.nextLong())
                        .withMessages(MessageSignatures.of(schema).text());
    }

    /// Creates an instance that connects when [#start] is called.
    ///
    /// @param sessionCount the number of session names to reserve
    /// @throws IOException if the TLS certificates cannot be loaded
    public static ServerConnections of(ClusterConfiguration configuration, int sessionCount)
            throws IOException {
        return of(configuration, sessionCount, Optional.empty(), false);
    }

    /// Creates an instance that tells the servers what the messages of the code mean.
    static ServerConnections of(
            ClusterConfiguration configuration,
            int sessionCount,
            Optional<HostCode> code,
            boolean startsElections)
            throws IOException {
        var endpoint = new Endpoint(ConnectionRegistry.CLIENT_ROLE, Tls.of(configuration));
        return new ServerConnections(configuration, sessionCount, endpoint, code, startsElections);
    }

    /// Creates connections for another client, which share this thread and are closed with
    /// these.
    public ServerConnections beside(int sessionCount) {
        return new ServerConnections(
                configuration, sessionCount, endpoint.newEndpointOnSameThread(), code, false);
    }

    /// Returns connections with new session names, on the same thread and closed with these.
    ServerConnections withNewSessionNames() {
        boolean startsElections = ClientIndexes.startsElections(session(0).index());
        var newConnections =
                new ServerConnections(
                        configuration, greeting.sessionCount(), endpoint, code, startsElections);
        newConnections.errorsByServer.putAll(errorsByServer);
        return newConnections;
    }

    /// For internal use; this member is not public API.
    public int sessions() {
        return greeting.sessionCount();
    }

    /// Returns the servers of the cluster that the service was last known to run on.
    /// For internal use; this member is not public API.
    public List<HostName> servers() {
        return configuration.servers();
    }

    boolean isConnected(HostName server) {
        return connectionsByServer.containsKey(server);
    }

    /// Flushes and disconnects for good, but leaves the thread running.
    /// For internal use; this member is not public API.
    public void retire() {
        isRetired = true;
        dialers.forEach(Dialer::stop);
        flush();
        List.copyOf(connectionsByServer.values())
                .forEach(connection ->
                        connection.close(CloseReason.HERE, "the sessions have ended"));
    }

    /// Connects to all servers, and keeps reconnecting until closed.
    public void start(Listener listener) {
        execute(() -> configuration.servers().forEach(server -> dial(server, listener)));
    }

    /// Connects to a successor under the same session names, which its state remembers.
    private void follow(Successor successor, Listener listener) {
        dialers.forEach(Dialer::stop);
        dialers.clear();
        var earlier = List.copyOf(connectionsByServer.values());
        connectionsByServer.clear();
        errorsByServer.clear();
        configuration = configuration.at(successor.name(), successor.addresses());
        greeting =
                new Greeting(
                                Greeting.ClusterIdentity.of(configuration),
                                greeting.sender(),
                                greeting.sessionCount(),
                                greeting.processId())
                        .withMessages(greeting.messages());
        earlier.forEach(it -> it.close(CloseReason.HERE, "the service has moved"));
        listener.moved(configuration.servers());
        configuration.servers().forEach(server -> dial(server, listener));
    }

    private void dial(HostName server, Listener listener) {
        var connectionHandler = new ConnectionHandler(server, listener);
        var dialer =
                new Dialer(
                        endpoint,
                        configuration.address(server),
                        channel -> new Connection(channel, connectionHandler, SEND_QUEUE_BYTES),
                        greeting,
                        reason -> errorsByServer.put(server, reason));
        dialers.add(dialer);
        dialer.dial();
    }

    /// Returns the name of the session with the given zero-based number.
    public HostName session(int sessionNumber) {
        return new HostName(
                ConnectionRegistry.CLIENT_ROLE, greeting.sender().index() + sessionNumber);
    }

    /// Returns the zero-based number of the session with the given name.
    public int number(HostName sessionName) {
        return sessionName.index() - greeting.sender().index();
    }

    /// Queues a message, which is flushed after the I/O thread's current tasks.
    ///
    /// @return false if the server is disconnected or its queue is full
    public boolean send(HostName sessionName, HostName server, byte[] message) {
        var connection = connectionsByServer.get(server);
        if (connection == null || !connection.send(sessionName.index(), message)) {
            return false;
        }
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            execute(this::flush);
        }
        return true;
    }

    private void flush() {
        isFlushScheduled = false;
        for (var connection : connectionsByServer.values()) {
            if (connection.needsFlush()) {
                connection.flush();
            }
        }
    }

    RequestWindow window() {
        return window;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    public boolean isAnyConnected() {
        return !connectionsByServer.isEmpty();
    }

    /// Returns the last connection error for each disconnected server. Thread-safe.
    public Map<HostName, String> problems() {
        return errorsByServer;
    }

    /// Runs a task on the I/O thread.
    ///
    /// @throws java.util.concurrent.RejectedExecutionException if the connections are closed
    @Override
    public void execute(Runnable task) {
        endpoint.loop().execute(task);
    }

    /// Runs a task periodically on the I/O thread.
    public void every(int periodMillis, Runnable task) {
        var _ =
                endpoint.loop()
                        .scheduleAtFixedRate(
                                task, periodMillis, periodMillis, TimeUnit.MILLISECONDS);
    }

    /// Returns true if called on the I/O thread.
    public boolean isOwnThread() {
        return endpoint.loop().inEventLoop();
    }

    /// Closes all connections; any other thread waits until the I/O thread has ended.
    @Override
    public void close() {
        endpoint.close();
    }

    /// The client's side of the connection to one server.
    private final class ConnectionHandler implements Connection.EventHandler {

        private final HostName server;
        private final Listener listener;

        private final ClusterConfiguration cluster = configuration;

        ConnectionHandler(HostName server, Listener listener) {
            this.server = server;
            this.listener = listener;
        }

        @SuppressWarnings("ReferenceEquality") // A service may return to the same addresses.
        private boolean hasMoved() {
            return cluster != configuration;
        }

        @Override
        public int onGreeting(Connection connection, Greeting peerGreeting)
                throws PeerRejectedException {
            if (isRetired || hasMoved()) {
                // The server has accepted this client, and would take a rejection for a request.
                connection.close(CloseReason.HERE, "the sessions have ended");
                return MAX_RESPONSE_BYTES;
            }
            greeting.checkSameCluster(peerGreeting);
            peerGreeting.checkSender(server);
            Tls.checkCertificateName(connection.channel(), server);
            if (peerGreeting.messages().isEmpty() && !greeting.messages().isEmpty()) {
                throw new PeerRejectedException(
                        CloseReason.OTHER_CLUSTER,
                        "the server has no schema, so it cannot check what this client's requests"
                                + " mean; export the servers and their clients with this release");
            }
            connectionsByServer.put(server, connection);
            errorsByServer.remove(server);
            peerGreeting.isLeader().ifPresent(isLeader -> listener.greeted(server, isLeader));
            listener.connected(server);
            return MAX_RESPONSE_BYTES;
        }

        @Override
        public void onFrame(Connection connection, int clientNumber, byte[] frame)
                throws PeerRejectedException {
            if (!ConnectionRegistry.ownsClientId(greeting, clientNumber)) {
                throw new PeerRejectedException(
                        CloseReason.WRONG_NAME,
                        "%s sent a reply addressed to another client".formatted(server));
            }
            var successor = Successor.decode(frame);
            if (successor.isPresent()) {
                follow(successor.get(), listener);
                return;
            }
            var sessionName = new HostName(ConnectionRegistry.CLIENT_ROLE, clientNumber);
            window.onMessage(frame.length);
            connection.recordReply(listener.received(server, sessionName, frame));
        }

        @Override
        public void onClosed(Connection connection, CloseReason reason, String detail) {
            if (hasMoved()) {
                return;
            }
            errorsByServer.put(server, detail);
            if (connectionsByServer.remove(server, connection)) {
                listener.disconnected(server);
            }
        }
    }
}
