package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;
import dev.ironwright.runtime.internal.net.Dialer;
import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.net.Greeting;
import dev.ironwright.runtime.internal.net.RefusedException;
import dev.ironwright.runtime.internal.net.Tls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// A client's connections, one per server, shared by all its sessions. They are confined to one
/// I/O thread; other threads submit work with [#execute].
public final class ServerConnections implements Executor, AutoCloseable {

    /// The maximum number of sessions per client.
    public static final int MOST_SESSIONS = Greeting.MAX_NAMES;

    private static final int SEND_QUEUE_BYTES = 1 << 26;
    private static final int MAX_RESPONSE_BYTES = 1 << 28;

    private final Greeting greeting;
    private final ClusterConfiguration configuration;
    private final Endpoint endpoint;
    private final Map<HostName, Connection> servers = new HashMap<>();
    private final Map<HostName, String> problems = new ConcurrentSkipListMap<>();
    private boolean flushScheduled;
    private final List<Dialer> dialers = new ArrayList<>();
    private boolean isRetired;

    /// Receives a client's connection events and messages, on the I/O thread.
    public interface Listener {

        /// Called when a connection is established.
        void connected(HostName server);

        /// Called when a connection closes. Messages in flight may be lost.
        void disconnected(HostName server);

        /// Handles a message for a session. Returns false if it was a redundant reply.
        boolean received(HostName server, HostName session, byte[] message);
    }

    private ServerConnections(ClusterConfiguration configuration, int sessions, Endpoint endpoint) {
        this.configuration = configuration;
        this.endpoint = endpoint;
        var random = ThreadLocalRandom.current();
        var firstClientName =
                new HostName(
                        ConnectionRegistry.CLIENT, random.nextInt(Integer.MAX_VALUE - sessions));
        greeting =
                new Greeting(
                        Greeting.Cluster.of(configuration),
                        firstClientName,
                        sessions,
                        random.nextLong());
    }

    /// Creates an instance that connects when [#start] is called.
    ///
    /// @param sessions the number of session names to reserve
    /// @throws IOException if the TLS certificates cannot be loaded
    public static ServerConnections of(ClusterConfiguration configuration, int sessions)
            throws IOException {
        var endpoint = new Endpoint(ConnectionRegistry.CLIENT, Tls.of(configuration));
        return new ServerConnections(configuration, sessions, endpoint);
    }

    /// Creates connections for another client, which share this thread and are closed with
    /// these.
    public ServerConnections beside(int sessions) {
        return new ServerConnections(configuration, sessions, endpoint.newSibling());
    }

    /// Returns connections with new session names, on the same thread and closed with these.
    ServerConnections successor() {
        var newConnections = new ServerConnections(configuration, greeting.names(), endpoint);
        newConnections.problems.putAll(problems);
        return newConnections;
    }

    /// For internal use; this member is not public API.
    public int sessions() {
        return greeting.names();
    }

    boolean isConnected(HostName server) {
        return servers.containsKey(server);
    }

    /// Flushes and disconnects for good, but leaves the thread running.
    /// For internal use; this member is not public API.
    public void retire() {
        isRetired = true;
        dialers.forEach(Dialer::stop);
        flush();
        List.copyOf(servers.values())
                .forEach(it -> it.close(CloseReason.HERE, "the sessions have ended"));
    }

    /// Connects to all servers, and keeps reconnecting until closed.
    public void start(Listener listener) {
        execute(() -> configuration.servers().forEach(server -> dial(server, listener)));
    }

    private void dial(HostName server, Listener listener) {
        var owner = new Owner(server, listener);
        var dialer =
                new Dialer(
                        endpoint,
                        configuration.address(server),
                        channel -> new Connection(channel, owner, SEND_QUEUE_BYTES),
                        greeting,
                        reason -> problems.put(server, reason));
        dialers.add(dialer);
        dialer.dial();
    }

    /// Returns the name of the session with the given zero-based number.
    public HostName session(int number) {
        return new HostName(ConnectionRegistry.CLIENT, greeting.host().index() + number);
    }

    /// Returns the zero-based number of the session with the given name.
    public int number(HostName session) {
        return session.index() - greeting.host().index();
    }

    /// Queues a message, which is flushed after the I/O thread's current tasks.
    ///
    /// @return false if the server is disconnected or its queue is full
    public boolean send(HostName session, HostName server, byte[] message) {
        var connection = servers.get(server);
        if (connection == null || !connection.send(session.index(), message)) {
            return false;
        }
        if (!flushScheduled) {
            flushScheduled = true;
            execute(this::flush);
        }
        return true;
    }

    private void flush() {
        flushScheduled = false;
        for (var connection : servers.values()) {
            if (connection.isUnflushed()) {
                connection.flush();
            }
        }
    }

    Endpoint endpoint() {
        return endpoint;
    }

    public boolean isAnyConnected() {
        return !servers.isEmpty();
    }

    /// Returns the last connection error for each disconnected server. Thread-safe.
    public Map<HostName, String> problems() {
        return problems;
    }

    /// Runs a task on the I/O thread.
    ///
    /// @throws java.util.concurrent.RejectedExecutionException if the connections are closed
    @Override
    public void execute(Runnable task) {
        endpoint.loop().execute(task);
    }

    /// Runs a task periodically on the I/O thread.
    public void every(int millis, Runnable task) {
        var _ = endpoint.loop().scheduleAtFixedRate(task, millis, millis, TimeUnit.MILLISECONDS);
    }

    /// Returns true if called on the I/O thread.
    public boolean isOwnThread() {
        return endpoint.loop().inEventLoop();
    }

    /// Closes all connections; waits until the thread has ended.
    @Override
    public void close() {
        endpoint.close();
    }

    /// The client's side of the connection to one server.
    private final class Owner implements Connection.Owner {

        private final HostName server;
        private final Listener listener;

        Owner(HostName server, Listener listener) {
            this.server = server;
            this.listener = listener;
        }

        @Override
        public int greeted(Connection connection, Greeting peerGreeting) throws RefusedException {
            if (isRetired) {
                throw new RefusedException(CloseReason.HERE, "the sessions have ended");
            }
            greeting.checkSameCluster(peerGreeting);
            peerGreeting.checkSender(server);
            Tls.checkName(connection.channel(), server);
            servers.put(server, connection);
            problems.remove(server);
            listener.connected(server);
            return MAX_RESPONSE_BYTES;
        }

        @Override
        public void received(Connection connection, int client, byte[] frame)
                throws RefusedException {
            if (!ConnectionRegistry.owns(greeting, client)) {
                throw new RefusedException(
                        CloseReason.WRONG_NAME,
                        "%s sent a reply addressed to another client".formatted(server));
            }
            var session = new HostName(ConnectionRegistry.CLIENT, client);
            connection.recordReply(listener.received(server, session, frame));
        }

        @Override
        public void closed(Connection connection, CloseReason reason, String detail) {
            problems.put(server, detail);
            if (servers.remove(server, connection)) {
                listener.disconnected(server);
            }
        }
    }
}
