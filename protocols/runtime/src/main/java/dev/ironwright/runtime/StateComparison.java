package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.ByteReader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The digests of the replicas' states after the same log entry.
///
/// @param digests empty if no two replicas were seen at the same entry
/// @param omitted the replicas that were not seen at that entry
/// @param failure why the comparison was abandoned, or empty
record StateComparison(
        long index, Map<HostName, String> digests, List<HostName> omitted, String failure) {

    static final StateComparison NONE = new StateComparison(0, Map.of(), List.of(), "");

    /// A replica that has not reached a common entry by then is omitted.
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// Compares the reachable replicas, which keep serving. After a failure, the client's
    /// connections must not be used again.
    static StateComparison of(AdminClient client) throws InterruptedException {
        var replicas =
                client.statusByServer.entrySet().stream()
                        .filter(it -> ClusterStatus.isSet(it.getValue(), "comparesStates"))
                        .map(Map.Entry::getKey)
                        .toList();
        try {
            return replicas.size() < 2 ? NONE : compare(client, replicas);
        } catch (IOException e) {
            return new StateComparison(0, Map.of(), replicas, String.valueOf(e.getMessage()));
        }
    }

    private static StateComparison compare(AdminClient client, List<HostName> replicas)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        var common = mostCommonIndex(client, replicas);
        while (common.getValue().size() < replicas.size()
                && System.nanoTime() - startNanos < MAX_WAIT.toNanos()) {
            Thread.sleep(POLL_INTERVAL);
            common = mostCommonIndex(client, replicas);
        }
        var compared = common.getValue().size() < 2 ? List.<HostName>of() : common.getValue();
        var request =
                AdminConnection.newRequest(AdminService.OP_STATE_DIGEST).putLong(common.getKey());
        var digests = new LinkedHashMap<HostName, String>();
        client.ask(compared, request.finish())
                .forEach((replica, digest) -> digests.put(replica, new String(digest, UTF_8)));
        var omitted = replicas.stream().filter(it -> !compared.contains(it)).toList();
        return new StateComparison(common.getKey(), digests, omitted, "");
    }

    /// Returns the newest of the log entries that most replicas have sampled, and those replicas.
    private static Map.Entry<Long, List<HostName>> mostCommonIndex(
            AdminClient client, List<HostName> replicas) throws IOException, InterruptedException {
        var request = AdminConnection.newRequest(AdminService.OP_SAMPLED_INDEXES).finish();
        var replicasByIndex = new TreeMap<Long, List<HostName>>(Comparator.reverseOrder());
        for (var response : client.ask(replicas, request).entrySet()) {
            var in = new ByteReader(ByteBuffer.wrap(response.getValue()));
            while (in.hasMore()) {
                replicasByIndex
                        .computeIfAbsent(in.readLong(), _ -> new ArrayList<>())
                        .add(response.getKey());
            }
        }
        return replicasByIndex.entrySet().stream()
                .max(Comparator.comparingInt(it -> it.getValue().size()))
                .orElseThrow(() -> new IOException("no replica has sampled its state"));
    }

    /// Returns the replicas whose state is not that of a majority of the compared ones.
    List<HostName> differing() {
        return digests.keySet().stream()
                .filter(it ->
                        2 * Collections.frequency(digests.values(), digests.get(it))
                                <= digests.size())
                .toList();
    }

    /// Describes the result, or returns empty if the model's states cannot be compared.
    Optional<String> summary() {
        if (!differing().isEmpty()) {
            var advice =
                    differing().size() < digests.size()
                            ? "Replace %s.".formatted(names(differing()))
                            : "No majority agrees; see \"Replicas that differ\" in the manual.";
            return Optional.of("The states differ at log entry %s. %s".formatted(index, advice));
        }
        var sentences = new ArrayList<String>();
        if (!digests.isEmpty()) {
            sentences.add("No difference between the states at log entry %s.".formatted(index));
        }
        if (!omitted.isEmpty()) {
            var reason = failure.isEmpty() ? "not at the same log entry" : failure;
            sentences.add("States not compared: %s (%s).".formatted(names(omitted), reason));
        }
        return Optional.of(String.join(" ", sentences)).filter(it -> !it.isEmpty());
    }

    Map<String, Object> toJsonFields() {
        return Map.of(
                "index",
                index,
                "digests",
                digests,
                "differing",
                differing().stream().map(HostName::toString).toList(),
                "notCompared",
                omitted.stream().map(HostName::toString).toList());
    }

    private static String names(List<HostName> replicas) {
        return replicas.stream().map(HostName::toString).collect(Collectors.joining(", "));
    }
}
