package dev.ironwright.runtime.internal.net;

import dev.ironwright.runtime.HostName;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Maps the names of connected servers and clients to their connections. No other process can
/// claim a name while its connection is open.
public final class ConnectionRegistry {

    /// The role of those who are no servers.
    public static final String CLIENT = "client";

    private final HostName self;
    private final List<HostName> names;
    private final Map<HostName, Connection> servers = new HashMap<>();
    private final TreeMap<Integer, Connection> clients = new TreeMap<>();

    /// @param names all servers
    public ConnectionRegistry(HostName self, List<HostName> names) {
        this.self = self;
        this.names = names;
    }

    /// Registers a connection under the name in its greeting.
    ///
    /// @throws RefusedException if the name is unknown, uncertified or in use
    public void enter(Connection connection, Greeting hello) throws RefusedException {
        var host = hello.host();
        if (host.role().equals(CLIENT)) {
            enterClient(connection, hello);
            return;
        }
        if (!names.contains(host) || host.equals(self) || hello.names() != 1) {
            throw new RefusedException(
                    CloseReason.WRONG_NAME,
                    "%s has no peer named %s; check the configuration and --host"
                            .formatted(self, host));
        }
        Tls.checkName(connection.channel(), host);
        var before = servers.get(host);
        if (before != null) {
            replace(before, hello);
        }
        servers.put(host, connection);
    }

    private void enterClient(Connection connection, Greeting hello) throws RefusedException {
        int first = hello.host().index();
        var before = clients.floorEntry(first + hello.names() - 1);
        if (before != null && owns(before.getValue(), Math.max(first, before.getKey()))) {
            replace(before.getValue(), hello);
        }
        clients.put(first, connection);
    }

    private void replace(Connection before, Greeting hello) throws RefusedException {
        var known = before.peer();
        if (known != null && known.process() != hello.process()) {
            throw new RefusedException(
                    CloseReason.WRONG_NAME,
                    "another process is connected to %s as %s; stop one of them"
                            .formatted(self, known.host()));
        }
        leave(before);
        before.close(CloseReason.HERE, "replaced by a newer connection");
    }

    /// Forgets a connection that is closed, unless there is a newer one.
    public void leave(Connection connection) {
        var peer = connection.peer();
        if (peer != null) {
            servers.remove(peer.host(), connection);
            clients.remove(peer.host().index(), connection);
        }
    }

    /// The connection to a host, or null when there is none.
    public @Nullable Connection find(HostName host) {
        if (!host.role().equals(CLIENT)) {
            return servers.get(host);
        }
        var nearest = clients.floorEntry(host.index());
        return nearest != null && owns(nearest.getValue(), host.index())
                ? nearest.getValue()
                : null;
    }

    private static boolean owns(Connection connection, int client) {
        var peer = connection.peer();
        return peer != null && owns(peer, client);
    }

    /// Whether this client has a name with this number.
    public static boolean owns(Greeting client, int number) {
        int first = client.host().index();
        return number >= first && number - first < client.names();
    }

    public boolean isConnected(HostName server) {
        return servers.containsKey(server);
    }

    public int clients() {
        return clients.size();
    }
}
