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

    /// The role name of all clients.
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
    public void register(Connection connection, Greeting greeting) throws RefusedException {
        var host = greeting.host();
        if (host.role().equals(CLIENT)) {
            registerClient(connection, greeting);
            return;
        }
        if (!names.contains(host) || host.equals(self) || greeting.names() != 1) {
            throw new RefusedException(
                    CloseReason.WRONG_NAME,
                    "%s has no peer named %s; check the configuration and --host"
                            .formatted(self, host));
        }
        Tls.checkName(connection.channel(), host);
        var existingConnection = servers.get(host);
        if (existingConnection != null) {
            replace(existingConnection, greeting);
        }
        servers.put(host, connection);
    }

    private void registerClient(Connection connection, Greeting greeting) throws RefusedException {
        int firstIndex = greeting.host().index();
        var existingConnection = clients.floorEntry(firstIndex + greeting.names() - 1);
        if (existingConnection != null
                && owns(
                        existingConnection.getValue(),
                        Math.max(firstIndex, existingConnection.getKey()))) {
            replace(existingConnection.getValue(), greeting);
        }
        clients.put(firstIndex, connection);
    }

    private void replace(Connection existingConnection, Greeting greeting) throws RefusedException {
        var existingGreeting = existingConnection.peer();
        if (existingGreeting != null && existingGreeting.process() != greeting.process()) {
            throw new RefusedException(
                    CloseReason.WRONG_NAME,
                    "another process is connected to %s as %s; stop one of them"
                            .formatted(self, existingGreeting.host()));
        }
        unregister(existingConnection);
        existingConnection.close(CloseReason.HERE, "replaced by a newer connection");
    }

    /// Unregisters a closed connection, unless a newer one has replaced it.
    public void unregister(Connection connection) {
        var peer = connection.peer();
        if (peer != null) {
            servers.remove(peer.host(), connection);
            clients.remove(peer.host().index(), connection);
        }
    }

    /// Returns the connection to a host, or null if there is none.
    public @Nullable Connection find(HostName host) {
        if (!host.role().equals(CLIENT)) {
            return servers.get(host);
        }
        var floorEntry = clients.floorEntry(host.index());
        return floorEntry != null && owns(floorEntry.getValue(), host.index())
                ? floorEntry.getValue()
                : null;
    }

    private static boolean owns(Connection connection, int client) {
        var peer = connection.peer();
        return peer != null && owns(peer, client);
    }

    /// Returns whether the client has reserved the session with this number.
    public static boolean owns(Greeting client, int number) {
        int firstIndex = client.host().index();
        return number >= firstIndex && number - firstIndex < client.names();
    }

    public boolean isConnected(HostName server) {
        return servers.containsKey(server);
    }

    public int clients() {
        return clients.size();
    }
}
