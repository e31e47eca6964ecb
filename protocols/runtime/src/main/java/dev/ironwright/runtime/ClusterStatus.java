package dev.ironwright.runtime;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Summarizes the statuses of a cluster's servers.
record ClusterStatus(ClusterConfiguration configuration, AdminClient admin) {

    private static final String ROW = "%-12s %-22s %-12s %-9s %s";

    /// Returns whether every server responds and has accepted all of its peers.
    boolean isHealthy() {
        return admin.unreachable.isEmpty()
                && admin.statuses.values().stream()
                        .allMatch(status -> missingPeers(status).isEmpty());
    }

    /// Returns the voting members, preferably as a leader knows them.
    List<HostName> members() {
        var names =
                admin.statuses.values().stream()
                        .max(Comparator.comparing(ClusterStatus::isLeader))
                        .map(status -> status.getAsJsonArray("members"));
        return configuration.servers().stream()
                .filter(server ->
                        names.isEmpty()
                                || names.get().contains(new JsonPrimitive(server.toString())))
                .toList();
    }

    Map<String, Object> json() {
        return Map.of(
                "healthy",
                isHealthy(),
                "servers",
                admin.statuses,
                "unreachable",
                admin.unreachable);
    }

    String text() {
        var lines =
                new ArrayList<>(
                        List.of(ROW.formatted("SERVER", "ADDRESS", "ROLE", "UPTIME", "PROBLEM")));
        configuration
                .hosts()
                .forEach((server, socket) -> {
                    var address = socket.getHostString() + ":" + socket.getPort();
                    var status = admin.statuses.get(server);
                    if (status == null) {
                        lines.add(
                                ROW.formatted(
                                        server,
                                        address,
                                        "unreachable",
                                        "-",
                                        admin.unreachable.get(server)));
                    } else {
                        var missingPeerNames = String.join(", ", missingPeers(status));
                        lines.add(
                                ROW.formatted(
                                        server,
                                        address,
                                        role(server, status),
                                        status.get("upSeconds") + "s",
                                        missingPeerNames.isEmpty()
                                                ? "-"
                                                : "no link to " + missingPeerNames));
                    }
                });
        return String.join(System.lineSeparator(), lines);
    }

    private String role(HostName server, JsonObject status) {
        if (!status.has("leader")) {
            return "server";
        }
        if (isLeader(status)) {
            return "leader";
        }
        return members().contains(server) ? "follower" : "non-voting";
    }

    private static boolean isLeader(JsonObject status) {
        return status.has("leader") && status.get("leader").getAsBoolean();
    }

    private static List<String> missingPeers(JsonObject status) {
        return status.getAsJsonObject("peers").entrySet().stream()
                .filter(peer -> !peer.getValue().getAsBoolean())
                .map(Map.Entry::getKey)
                .toList();
    }
}
