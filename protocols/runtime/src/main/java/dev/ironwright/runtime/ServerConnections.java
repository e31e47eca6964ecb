package dev.ironwright.runtime;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// A client's connections, one to each server, shared by all its sessions.
///
/// Everything happens on one thread of their own, [#execute] brings there what others want.
public final class ServerConnections implements Executor, AutoCloseable {

    /// The most sessions of a process.
    public static final int MOST_SESSIONS = Greeting.MOST_NAMES;

    private static final int QUEUE = 1 << 26;
    private static final int ANSWER = 1 << 28;

    private final Greeting hello;
    private final ClusterConfiguration configuration;
    private final Endpoint endpoint;
    private final Map<HostName, Connection> servers = new HashMap<>();
    private final Map<HostName, String> problems = new ConcurrentSkipListMap<>();
    private boolean flushComes;
    private final List<Dialer> dialers = new ArrayList<>();
    private boolean retired;

    /// Hears from the servers, on the thread of the connections.
    public interface Listener {

        /// There is a connection to this server.
        void connected(HostName server);

        /// The connection to this server ended, with all that was on its way.
        void disconnected(HostName server);

        /// A server says something to one of the sessions.
        ///
        /// @return true when somebody has waited for it
        boolean received(HostName server, HostName session, byte[] message);
    }

    private ServerConnections(ClusterConfiguration configuration, int sessions, Endpoint endpoint) {
        this.configuration = configuration;
        this.endpoint = endpoint;
        var random = ThreadLocalRandom.current();
        var first = new HostName(Neighbours.CLIENT, random.nextInt(Integer.MAX_VALUE - sessions));
        hello =
                new Greeting(
                        Greeting.Cluster.of(configuration), first, sessions, random.nextLong());
    }

    /// Has no connection yet.
    ///
    /// @param sessions how many names the client needs
    /// @throws IOException when the certificates cannot be used
    public static ServerConnections of(ClusterConfiguration configuration, int sessions)
            throws IOException {
        var endpoint = new Endpoint(Neighbours.CLIENT, Tls.of(configuration));
        return new ServerConnections(configuration, sessions, endpoint);
    }

    /// Connections of another client on the same thread, which are closed with these.
    public ServerConnections beside(int sessions) {
        return new ServerConnections(configuration, sessions, endpoint.beside());
    }

    /// Returns connections with new session names, on the same thread and closed with these.
    ServerConnections successor() {
        var next = new ServerConnections(configuration, hello.names(), endpoint);
        next.problems.putAll(problems);
        return next;
    }

    int sessions() {
        return hello.names();
    }

    boolean isConnected(HostName server) {
        return servers.containsKey(server);
    }

    /// Flushes and disconnects for good, but leaves the thread running.
    void retire() {
        retired = true;
        dialers.forEach(Dialer::stop);
        flush();
        List.copyOf(servers.values())
                .forEach(it -> it.close(Closing.HERE, "the sessions have ended"));
    }

    /// Connects to all servers, again and again until it is closed.
    public void start(Listener listener) {
        execute(() -> configuration.servers().forEach(server -> dial(server, listener)));
    }

    private void dial(HostName server, Listener listener) {
        var owner = new Owner(server, listener);
        var dialer =
                new Dialer(
                        endpoint,
                        configuration.address(server),
                        channel -> new Connection(channel, owner, QUEUE),
                        hello,
                        why -> problems.put(server, why));
        dialers.add(dialer);
        dialer.dial();
    }

    /// The name of a session, counted from 0.
    public HostName session(int number) {
        return new HostName(Neighbours.CLIENT, hello.host().index() + number);
    }

    /// The number of the session that has this name.
    public int number(HostName session) {
        return session.index() - hello.host().index();
    }

    /// Sends a message; it leaves when all was done that is being done.
    ///
    /// @return false when there is no connection
    public boolean send(HostName session, HostName server, byte[] message) {
        var connection = servers.get(server);
        if (connection == null || !connection.send(session.index(), message)) {
            return false;
        }
        if (!flushComes) {
            flushComes = true;
            execute(this::flush);
        }
        return true;
    }

    private void flush() {
        flushComes = false;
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

    /// Why there is no connection to a server, for people. For all threads.
    public Map<HostName, String> problems() {
        return problems;
    }

    /// Does something on the thread of the connections.
    ///
    /// @throws java.util.concurrent.RejectedExecutionException when they are closed
    @Override
    public void execute(Runnable task) {
        endpoint.loop().execute(task);
    }

    /// Does something again and again on the thread of the connections.
    public void every(int millis, Runnable task) {
        var _ = endpoint.loop().scheduleAtFixedRate(task, millis, millis, TimeUnit.MILLISECONDS);
    }

    /// True when it is the thread of the connections that asks.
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
        public int greeted(Connection connection, Greeting other) throws RefusedException {
            if (retired) {
                throw new RefusedException(Closing.HERE, "the sessions have ended");
            }
            hello.checkSameCluster(other);
            other.checkIs(server);
            Tls.checkName(connection.channel(), server);
            servers.put(server, connection);
            problems.remove(server);
            listener.connected(server);
            return ANSWER;
        }

        @Override
        public void received(Connection connection, int client, byte[] frame)
                throws RefusedException {
            if (!Neighbours.owns(hello, client)) {
                throw new RefusedException(
                        Closing.WRONG_NAME, "%s answers somebody else".formatted(server));
            }
            var session = new HostName(Neighbours.CLIENT, client);
            connection.heard(listener.received(server, session, frame));
        }

        @Override
        public void closed(Connection connection, Closing why, String detail) {
            problems.put(server, detail);
            if (servers.remove(server, connection)) {
                listener.disconnected(server);
            }
        }
    }
}
