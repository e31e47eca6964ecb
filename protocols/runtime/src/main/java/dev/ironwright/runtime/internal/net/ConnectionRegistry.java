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
    public static final String CLIENT_ROLE = "client";

    private final HostName localServer;
    private final List<HostName> serverNames;
    private final Map<HostName, Connection> serverConnections = new HashMap<>();
    private final TreeMap<Integer, Connection> clientConnections = new TreeMap<>();

    /// @param serverNames all servers
    public ConnectionRegistry(HostName localServer, List<HostName> serverNames) {
        this.localServer = localServer;
        this.serverNames = serverNames;
    }

    /// Returns whether a name belongs to an external client. A model may also run hosts of a role
    /// named `Client` as servers.
    public static boolean isClient(HostName host, List<HostName> serverNames) {
        return host.role().equals(CLIENT_ROLE) && !serverNames.contains(host);
    }

    /// Registers a connection under the name in its greeting.
    ///
    /// @throws PeerRejectedException if the name is unknown, uncertified or in use
    public void register(Connection connection, Greeting greeting) throws PeerRejectedException {
        var host = greeting.sender();
        if (isClient(host, serverNames)) {
            registerClient(connection, greeting);
            return;
        }
        if (!serverNames.contains(host)
                || host.equals(localServer)
                || greeting.sessionCount() != 1) {
            throw new PeerRejectedException(
                    CloseReason.WRONG_NAME,
                    "%s has no peer named %s; check the configuration and --host"
                            .formatted(localServer, host));
        }
        Tls.checkCertificateName(connection.channel(), host);
        var existingConnection = serverConnections.get(host);
        if (existingConnection != null) {
            closeSupersededConnection(existingConnection, greeting);
        }
        serverConnections.put(host, connection);
    }

    private void registerClient(Connection connection, Greeting greeting)
            throws PeerRejectedException {
        int firstClientId = greeting.sender().index();
        var existingConnection =
                clientConnections.floorEntry(firstClientId + greeting.sessionCount() - 1);
        if (existingConnection != null
                && ownsClientId(
                        existingConnection.getValue(),
                        Math.max(firstClientId, existingConnection.getKey()))) {
            closeSupersededConnection(existingConnection.getValue(), greeting);
        }
        clientConnections.put(firstClientId, connection);
    }

    private void closeSupersededConnection(Connection existingConnection, Greeting greeting)
            throws PeerRejectedException {
        var existingGreeting = existingConnection.peerGreeting();
        if (existingGreeting != null && existingGreeting.processId() != greeting.processId()) {
            throw new PeerRejectedException(
                    CloseReason.WRONG_NAME,
                    "another process is connected to %s as %s; stop one of them"
                            .formatted(localServer, existingGreeting.sender()));
        }
        unregister(existingConnection);
        existingConnection.close(CloseReason.HERE, "replaced by a newer connection");
    }

    /// Unregisters a closed connection, unless a newer one has replaced it.
    public void unregister(Connection connection) {
        var peerGreeting = connection.peerGreeting();
        if (peerGreeting != null) {
            serverConnections.remove(peerGreeting.sender(), connection);
            clientConnections.remove(peerGreeting.sender().index(), connection);
        }
    }

    /// Returns the connection to a host, or null if there is none.
    public @Nullable Connection findConnection(HostName host) {
        if (!isClient(host, serverNames)) {
            return serverConnections.get(host);
        }
        var nearestClientEntry = clientConnections.floorEntry(host.index());
        return nearestClientEntry != null
                        && ownsClientId(nearestClientEntry.getValue(), host.index())
                ? nearestClientEntry.getValue()
                : null;
    }

    private static boolean ownsClientId(Connection connection, int clientId) {
        var peerGreeting = connection.peerGreeting();
        return peerGreeting != null && ownsClientId(peerGreeting, clientId);
    }

    /// Returns whether the client has reserved the session with this number.
    public static boolean ownsClientId(Greeting clientGreeting, int clientId) {
        int firstClientId = clientGreeting.sender().index();
        return clientId >= firstClientId
                && clientId - firstClientId < clientGreeting.sessionCount();
    }

    public boolean isConnected(HostName server) {
        return serverConnections.containsKey(server);
    }

    public List<Connection> clientConnections() {
        return List.copyOf(clientConnections.values());
    }

    public int clientConnectionCount() {
        return clientConnections.size();
    }
}
