package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Administrative connections to the reachable servers of a cluster.
final class AdminClient implements AutoCloseable {

    private final Map<HostName, AdminConnection> connections = new LinkedHashMap<>();

    /// The status of each reachable server when it was connected.
    final Map<HostName, JsonObject> statusByServer = new LinkedHashMap<>();

    /// The error for each other server.
    final Map<HostName, String> errorsByUnreachableServer = new LinkedHashMap<>();

    private AdminClient() {}

    static AdminClient connect(ClusterConfiguration configuration, Duration timeout)
            throws IOException, InterruptedException {
        return connect(configuration, configuration.servers(), timeout);
    }

    static AdminClient connect(
            ClusterConfiguration configuration, List<HostName> servers, Duration timeout)
            throws IOException, InterruptedException {
        var client = new AdminClient();
        try {
            for (var server : servers) {
                var connection = new AdminConnection(configuration, server, timeout);
                client.connections.put(server, connection);
            }
            client.fetchStatuses();
            if (!client.errorsByUnreachableServer.isEmpty()) {
                // The first responses became stale during the wait for a silent server.
                client.fetchStatuses();
            }
            return client;
        } catch (IOException | InterruptedException e) {
            client.close();
            throw e;
        }
    }

    void fetchStatuses() throws InterruptedException {
        statusByServer.clear();
        var request = AdminConnection.newRequest(AdminService.OP_STATUS).finish();
        for (var response : askSurvivors(request).entrySet()) {
            try {
                statusByServer.put(response.getKey(), parseStatus(response.getValue()));
            } catch (IOException e) {
                drop(response.getKey(), e);
            }
        }
    }

    private void drop(HostName server, IOException cause) {
        errorsByUnreachableServer.put(server, String.valueOf(cause.getMessage()));
        Objects.requireNonNull(connections.remove(server)).close();
    }

    private static JsonObject parseStatus(byte[] response) throws IOException {
        var status = JsonParser.parseString(new String(response, UTF_8)).getAsJsonObject();
        if (!status.has("rejectedPeers")) {
            throw new IOException(
                    "the server runs a release before 0.4.0; use the commands of that release");
        }
        return status;
    }

    /// Returns the states that the reachable servers had at one moment: all of them pause before
    /// the first one resumes.
    ///
    /// @param newIncarnations servers whose incarnation is replaced at that moment
    Map<HostName, ServerImage> captureServerImages(Map<HostName, Long> newIncarnations)
            throws IOException, InterruptedException {
        var pauseRequest = AdminConnection.newRequest(AdminService.OP_PAUSE);
        errorsByUnreachableServer.keySet().forEach(pauseRequest::putHostName);
        var captureRequest = AdminConnection.newRequest(AdminService.OP_CAPTURE);
        newIncarnations.forEach(
                (server, incarnation) -> captureRequest.putHostName(server).putLong(incarnation));
        var _ = ask(connections.keySet(), pauseRequest.finish());
        var _ = ask(connections.keySet(), captureRequest.finish());
        var imagesByServer = new LinkedHashMap<HostName, ServerImage>();
        for (var connectionEntry : connections.entrySet()) {
            imagesByServer.put(
                    connectionEntry.getKey(), connectionEntry.getValue().downloadImage());
        }
        return imagesByServer;
    }

    /// Sends a request to some reachable servers at once, and returns their responses.
    Map<HostName, byte[]> ask(Collection<HostName> servers, byte[] request)
            throws IOException, InterruptedException {
        var asked = new LinkedHashMap<>(connections);
        asked.keySet().retainAll(servers);
        asked.values().forEach(connection -> connection.send(request));
        var responses = new LinkedHashMap<HostName, byte[]>();
        for (var entry : asked.entrySet()) {
            responses.put(entry.getKey(), entry.getValue().receive());
        }
        return responses;
    }

    /// Like [#ask] for all reachable servers, but a server that fails becomes unreachable.
    Map<HostName, byte[]> askSurvivors(byte[] request) throws InterruptedException {
        connections.values().forEach(connection -> connection.send(request));
        var responses = new LinkedHashMap<HostName, byte[]>();
        for (var entry : new LinkedHashMap<>(connections).entrySet()) {
            try {
                responses.put(entry.getKey(), entry.getValue().receive());
            } catch (IOException e) {
                drop(entry.getKey(), e);
            }
        }
        return responses;
    }

    @Override
    public void close() {
        connections.values().forEach(AdminConnection::close);
    }
}
