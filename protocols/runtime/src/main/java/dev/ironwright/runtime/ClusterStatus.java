package dev.ironwright.runtime;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Summarizes the statuses of a cluster's servers.
record ClusterStatus(ClusterConfiguration configuration, AdminClient adminClient) {

    private static final String ROW_FORMAT = "%-12s %-22s %-12s %-9s %s";

    /// Returns whether every server responds and has accepted all of its peers.
    boolean isHealthy() {
        return adminClient.errorsByUnreachableServer.isEmpty()
                && adminClient.statusByServer.values().stream()
                        .allMatch(status -> missingPeers(status).isEmpty());
    }

    /// Returns the voting members, preferably as a leader knows them.
    List<HostName> votingMembers() {
        var memberNames =
                adminClient.statusByServer.values().stream()
                        .max(Comparator.comparing(ClusterStatus::isLeader))
                        .map(status -> status.getAsJsonArray("members"));
        return configuration.servers().stream()
                .filter(server ->
                        memberNames.isEmpty()
                                || memberNames.get().contains(new JsonPrimitive(server.toString())))
                .toList();
    }

    Map<String, Object> toJsonFields() {
        return Map.of(
                "healthy",
                isHealthy(),
                "servers",
                adminClient.statusByServer,
                "unreachable",
                adminClient.errorsByUnreachableServer);
    }

    String toTable() {
        var lines =
                new ArrayList<>(
                        List.of(
                                ROW_FORMAT.formatted(
                                        "SERVER", "ADDRESS", "ROLE", "UPTIME", "PROBLEM")));
        configuration
                .hosts()
                .forEach((server, socketAddress) -> {
                    var address = socketAddress.getHostString() + ":" + socketAddress.getPort();
                    var status = adminClient.statusByServer.get(server);
                    if (status == null) {
                        lines.add(
                                ROW_FORMAT.formatted(
                                        server,
                                        address,
                                        "unreachable",
                                        "-",
                                        adminClient.errorsByUnreachableServer.get(server)));
                    } else {
                        var missingPeerNames = String.join(", ", missingPeers(status));
                        lines.add(
                                ROW_FORMAT.formatted(
                                        server,
                                        address,
                                        roleLabel(server, status),
                                        status.get("upSeconds") + "s",
                                        missingPeerNames.isEmpty()
                                                ? "-"
                                                : "no link to " + missingPeerNames));
                    }
                });
        return String.join(System.lineSeparator(), lines);
    }

    private String roleLabel(HostName server, JsonObject status) {
        if (!status.has("leader")) {
            return "server";
        }
        if (isLeader(status)) {
            return "leader";
        }
        return votingMembers().contains(server) ? "follower" : "non-voting";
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
