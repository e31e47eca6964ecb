package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Administrative connections to the reachable servers of a cluster.
final class AdminClient implements AutoCloseable {

    private final Map<HostName, AdminConnection> connections = new LinkedHashMap<>();

    /// The status of each reachable server when it was connected.
    final Map<HostName, JsonObject> statuses = new LinkedHashMap<>();

    /// The error for each other server.
    final Map<HostName, String> unreachable = new LinkedHashMap<>();

    private AdminClient() {}

    static AdminClient connect(ClusterConfiguration configuration, Duration timeout)
            throws IOException, InterruptedException {
        var client = new AdminClient();
        try {
            for (var server : configuration.servers()) {
                var connection = new AdminConnection(configuration, server, timeout);
                client.connections.put(server, connection);
                connection.send(AdminConnection.request(AdminService.STATUS).finish());
            }
            client.receiveStatuses();
            return client;
        } catch (IOException | InterruptedException e) {
            client.close();
            throw e;
        }
    }

    private void receiveStatuses() throws InterruptedException {
        for (var entry : connections.entrySet()) {
            try {
                statuses.put(
                        entry.getKey(),
                        JsonParser.parseString(new String(entry.getValue().receive(), UTF_8))
                                .getAsJsonObject());
            } catch (IOException e) {
                unreachable.put(entry.getKey(), String.valueOf(e.getMessage()));
                entry.getValue().close();
            }
        }
        connections.keySet().removeAll(unreachable.keySet());
    }

    /// Returns the states that the reachable servers had at one moment: all of them pause before
    /// the first one resumes.
    ///
    /// @param newIncarnations servers whose incarnation is replaced at that moment
    Map<HostName, ServerImage> capture(Map<HostName, Long> newIncarnations)
            throws IOException, InterruptedException {
        var pauseRequest = AdminConnection.request(AdminService.PAUSE);
        unreachable.keySet().forEach(pauseRequest::putName);
        var captureRequest = AdminConnection.request(AdminService.CAPTURE);
        newIncarnations.forEach(
                (server, incarnation) -> captureRequest.putName(server).putLong(incarnation));
        broadcast(pauseRequest.finish());
        broadcast(captureRequest.finish());
        var images = new LinkedHashMap<HostName, ServerImage>();
        for (var entry : connections.entrySet()) {
            images.put(entry.getKey(), entry.getValue().download());
        }
        return images;
    }

    private void broadcast(byte[] request) throws IOException, InterruptedException {
        connections.values().forEach(connection -> connection.send(request));
        for (var connection : connections.values()) {
            var _ = connection.receive();
        }
    }

    @Override
    public void close() {
        connections.values().forEach(AdminConnection::close);
    }
}
