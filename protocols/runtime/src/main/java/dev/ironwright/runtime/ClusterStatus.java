package dev.ironwright.runtime;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Summarizes the statuses of a cluster's servers.
record ClusterStatus(
        ClusterConfiguration configuration, AdminClient adminClient, StateComparison states) {

    private static final String ROW_FORMAT = "%-12s %-22s %-12s %-9s %-9s %s";

    /// Returns whether a quorum is serving. Without replication, that takes every server.
    boolean isServing() {
        var statuses = adminClient.statusByServer.values();
        return isReplicated()
                ? movedTo().isEmpty()
                        && statuses.stream()
                                .anyMatch(status ->
                                        status.has("leader")
                                                && (isSet(status, "serving")
                                                        || isSet(status, "handlesRequests")))
                : isHealthy();
    }

    private boolean isReplicated() {
        return adminClient.statusByServer.values().stream()
                .anyMatch(status -> status.has("leader"));
    }

    /// Servers before 0.5.0 do not report this, and count majorities.
    private boolean knowsQuorums() {
        return adminClient.statusByServer.values().stream()
                .filter(status -> status.has("leader"))
                .anyMatch(status -> !status.has("knowsQuorums") || isSet(status, "knowsQuorums"));
    }

    /// Returns whether every server responds, is serving and has a link to all of its peers, and
    /// no states differ.
    boolean isHealthy() {
        return adminClient.errorsByUnreachableServer.isEmpty()
                && states.differing().isEmpty()
                && adminClient.statusByServer.values().stream()
                        .allMatch(status -> problems(status).isEmpty());
    }

    /// Returns the voting members, preferably as a leader knows them.
    List<HostName> votingMembers() {
        var memberNames =
                adminClient.statusByServer.values().stream()
                        .max(
                                Comparator.comparing(ClusterStatus::isLeader)
                                        .thenComparingLong(ClusterStatus::appliedIndex))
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
                "serving",
                isServing(),
                "lag",
                lagByReplica(),
                "states",
                states.toJsonFields(),
                "servers",
                adminClient.statusByServer,
                "unreachable",
                adminClient.errorsByUnreachableServer);
    }

    /// Returns each replica's lag in log entries. For an unreachable one, its peers report it.
    private Map<HostName, Long> lagByReplica() {
        long highestIndex =
                adminClient.statusByServer.values().stream()
                        .mapToLong(ClusterStatus::appliedIndex)
                        .max()
                        .orElse(0);
        var lags = new LinkedHashMap<HostName, Long>();
        for (var server : configuration.servers()) {
            var status = adminClient.statusByServer.get(server);
            if (status == null) {
                reportedValues("lag", server).max().ifPresent(lag -> lags.put(server, lag));
            } else if (status.has("appliedIndex")) {
                long ownLag = status.getAsJsonObject("lag").get(server.toString()).getAsLong();
                lags.put(server, Math.max(ownLag, highestIndex - appliedIndex(status)));
            }
        }
        return lags;
    }

    /// Returns the numbers that the reachable servers list for a server in a status section.
    private LongStream reportedValues(String section, HostName server) {
        return adminClient.statusByServer.values().stream()
                .filter(status -> status.has(section))
                .map(status -> status.getAsJsonObject(section).get(server.toString()))
                .filter(Objects::nonNull)
                .mapToLong(JsonElement::getAsLong);
    }

    String toTable() {
        var lines = new ArrayList<String>();
        lines.add(ROW_FORMAT.formatted("SERVER", "ADDRESS", "ROLE", "UPTIME", "LAG", "PROBLEM"));
        configuration.servers().forEach(server -> lines.add(row(server)));
        lines.addAll(rejections());
        lines.addAll(machines());
        if (hasOnlyWaitingServers()
                && !adminClient.errorsByUnreachableServer.isEmpty()
                && !waitsForMove()) {
            lines.add(
                    "No reachable server has data. Start the missing servers. If this cluster has"
                            + " never held data, start it without them by running: create");
        }
        states.summary().ifPresent(lines::add);
        lines.add(summary());
        return String.join(System.lineSeparator(), lines);
    }

    private String row(HostName server) {
        var address = configuration.address(server);
        var status = adminClient.statusByServer.get(server);
        var problems =
                status == null
                        ? new ArrayList<>(
                                List.of(
                                        adminClient.errorsByUnreachableServer.getOrDefault(
                                                server, "")))
                        : new ArrayList<>(problems(status));
        if (states.differing().contains(server)) {
            problems.add("state differs");
        }
        var problem = String.join("; ", problems);
        return ROW_FORMAT.formatted(
                server,
                address.getHostString() + ":" + address.getPort(),
                status == null ? "unreachable" : roleLabel(server, status),
                status == null ? "-" : status.get("upSeconds") + "s",
                lagLabel(server),
                problem.isEmpty() ? "-" : problem);
    }

    private Stream<ReconfigurationStatus> reconfigurations() {
        return adminClient.statusByServer.values().stream()
                .flatMap(status -> ReconfigurationStatus.in(status).stream());
    }

    private boolean waitsForMove() {
        return reconfigurations().anyMatch(ReconfigurationStatus::waitsForMove);
    }

    private Optional<String> movedTo() {
        return reconfigurations()
                .map(ReconfigurationStatus::movedTo)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /// Returns a line for each combination of a service's machines, with the servers that have it.
    private List<String> machines() {
        var serversByText = new LinkedHashMap<String, List<HostName>>();
        adminClient.statusByServer.forEach((server, status) ->
                ReconfigurationStatus.in(status)
                        .filter(it -> it.machine() != null && !it.waitsForMove())
                        .map(it ->
                                it.machine()
                                        + (it.nextMachine() == null
                                                ? ""
                                                : ", ready for " + it.nextMachine()))
                        .ifPresent(text ->
                                serversByText
                                        .computeIfAbsent(text, _ -> new ArrayList<>())
                                        .add(server)));
        return serversByText.entrySet().stream()
                .map(it ->
                        "Machine of %s: %s."
                                .formatted(Reconfiguration.names(it.getValue()), it.getKey()))
                .toList();
    }

    /// Returns a line for each rejected handshake, and names the servers to repair.
    private List<String> rejections() {
        var lines = new ArrayList<String>();
        adminClient.statusByServer.forEach((server, status) ->
                rejectedPeers(status)
                        .values()
                        .forEach(reason ->
                                lines.add(server + " reports that " + reason.getAsString())));
        for (var server : configuration.servers()) {
            // The majority of another cluster may have the shorter history.
            if (isServing() && isRejectedByMajority(server) && !isFromOtherCluster(server)) {
                lines.add(
                        "A serving majority rejects %1$s. Stop %1$s. If its code and settings are right, move its data directory aside, and run: replace %1$s"
                                .formatted(server));
            }
        }
        return lines;
    }

    /// Returns whether there are reachable servers, and none of them belongs to a cluster yet.
    boolean hasOnlyWaitingServers() {
        var statuses = adminClient.statusByServer.values();
        return !statuses.isEmpty()
                && statuses.stream().allMatch(it -> isSet(it, "waitsForCluster"));
    }

    private boolean isFromOtherCluster(HostName server) {
        var name = new JsonPrimitive(server.toString());
        return adminClient.statusByServer.values().stream()
                .map(status -> status.getAsJsonArray("otherCluster"))
                .anyMatch(peers -> peers != null && peers.contains(name));
    }

    private boolean isRejectedByMajority(HostName server) {
        long rejectionCount =
                adminClient.statusByServer.values().stream()
                        .filter(status -> rejectedPeers(status).containsKey(server.toString()))
                        .count();
        return 2 * rejectionCount > configuration.servers().size();
    }

    private static Map<String, JsonElement> rejectedPeers(JsonObject status) {
        return status.getAsJsonObject("rejectedPeers").asMap();
    }

    /// Shows log entries or, for a model that reports none, the unacknowledged bytes.
    private String lagLabel(HostName server) {
        var lags = lagByReplica();
        return lags.isEmpty() && !adminClient.statusByServer.isEmpty()
                ? reportedValues("queuedBytes", server).sum() + "B"
                : Objects.toString(lags.get(server), "-");
    }

    private String summary() {
        if (adminClient.statusByServer.isEmpty()) {
            return "No server is reachable.";
        }
        if (movedTo().isPresent()) {
            return "The service has moved to %s.".formatted(movedTo().get());
        }
        if (waitsForMove() && hasOnlyWaitingServers()) {
            return "The servers wait for the command move.";
        }
        if (isReplicated() && isServing()) {
            return "A quorum is serving.";
        }
        if (knowsQuorums()) {
            return "No quorum is serving.";
        }
        if (isReplicated()
                && adminClient.errorsByUnreachableServer.isEmpty()
                && adminClient.statusByServer.values().stream()
                        .allMatch(it -> missingPeers(it).isEmpty())) {
            return "No leader is serving.";
        }
        return isServing()
                ? "All servers are serving."
                : "Requests that need a missing server or link cannot complete.";
    }

    private Set<String> problems(JsonObject status) {
        var problems = new LinkedHashSet<String>();
        if (status.has("problem")) {
            problems.add(status.get("problem").getAsString());
        }
        if (movedTo().isPresent()) {
            return Set.of("moved"); // Sealed servers send no probes, so all links seem broken.
        }
        var rejected = rejectedPeers(status).keySet();
        var unlinked =
                missingPeers(status).stream()
                        .filter(it -> !rejected.contains(it) && !waitsWith(status, it))
                        .toList();
        if (!rejected.isEmpty()) {
            problems.remove("no link to " + String.join(", ", missingPeers(status)));
            problems.add("rejects " + String.join(", ", rejected));
        }
        if (!unlinked.isEmpty()) {
            problems.add("no link to " + String.join(", ", unlinked));
        }
        return problems;
    }

    /// Returns whether a server and its peer both wait for a new cluster. Their link is then idle,
    /// and the server's own problem names the peers that it has not met.
    private boolean waitsWith(JsonObject status, String peer) {
        return isSet(status, "waitsForCluster")
                && adminClient.statusByServer.entrySet().stream()
                        .filter(it -> it.getKey().toString().equals(peer))
                        .anyMatch(it -> isSet(it.getValue(), "waitsForCluster"));
    }

    private String roleLabel(HostName server, JsonObject status) {
        if (!status.has("leader")) {
            return "server";
        }
        if (isLeader(status)) {
            return "leader";
        }
        if (!votingMembers().contains(server)) {
            return "non-voting";
        }
        return isSet(status, "spare") ? "spare" : "follower";
    }

    private static boolean isLeader(JsonObject status) {
        return isSet(status, "leader");
    }

    static boolean isSet(JsonObject status, String key) {
        return status.has(key) && status.get(key).getAsBoolean();
    }

    private static long appliedIndex(JsonObject status) {
        return status.has("appliedIndex") ? status.get("appliedIndex").getAsLong() : 0;
    }

    private static List<String> missingPeers(JsonObject status) {
        return status.getAsJsonObject("peers").entrySet().stream()
                .filter(peer -> !peer.getValue().getAsBoolean())
                .map(Map.Entry::getKey)
                .toList();
    }
}
