package dev.ironwright.runtime.internal.status;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Map;

/// Formats a server's status in the Prometheus text format, version 0.0.4.
public final class Metrics {

    private static final double MICROS_PER_SECOND = 1e6;

    private final StringBuilder text = new StringBuilder();

    private Metrics() {}

    public static String of(Map<String, Object> status) {
        var metrics = new Metrics();
        metrics.addMetric(
                "ironwright_uptime_seconds",
                "Time since the server started.",
                status.get("upSeconds"));
        if (status.get("leader") instanceof Boolean leader) {
            metrics.addMetric(
                    "ironwright_is_leader", "Whether this server is the leader.", leader ? 1 : 0);
        }
        section(status, "counters")
                .forEach((name, value) ->
                        metrics.addMetric(
                                "ironwright_%s_total".formatted(snakeCase(name)),
                                "Count of %s.".formatted(snakeCase(name).replace('_', ' ')),
                                value));
        var process = section(status, "process");
        metrics.addMetric(
                "process_cpu_seconds_total", "CPU time.", seconds(process.get("processorMicros")));
        metrics.addMetric(
                "process_resident_memory_bytes", "Resident memory.", process.get("residentBytes"));
        metrics.addMetric("ironwright_heap_bytes", "Heap in use.", process.get("heapBytes"));
        metrics.addNetworkMetrics(status);
        metrics.addJournalMetrics(section(status, "journalMicros"));
        return metrics.text.toString();
    }

    private void addNetworkMetrics(Map<String, Object> status) {
        var network = section(status, "network");
        addMetric("ironwright_clients", "Open client connections.", network.get("clients"));
        var closedConnections =
                family("ironwright_connections_closed_total", "counter", "Closed connections.");
        section(network, "closed")
                .forEach((reason, count) ->
                        sample(closedConnections + label("reason", snakeCase(reason)), count));
        var peerUp =
                family("ironwright_peer_up", "gauge", "Whether a peer is connected and accepted.");
        section(status, "peers")
                .forEach((peer, isUp) ->
                        sample(peerUp + label("peer", peer), isUp.equals(true) ? 1 : 0));
        var queue =
                family(
                        "ironwright_peer_queue_bytes",
                        "gauge",
                        "Unacknowledged messages to a peer.");
        section(status, "queuedBytes")
                .forEach((peer, bytes) -> sample(queue + label("peer", peer), bytes));
    }

    private void addJournalMetrics(Map<?, ?> micros) {
        var name =
                family(
                        "ironwright_journal_sync_seconds",
                        "summary",
                        "Journal write and fsync latency.");
        sample(name + label("quantile", "0.5"), seconds(micros.get("p50")));
        sample(name + label("quantile", "0.99"), seconds(micros.get("p99")));
        sample(name + "_sum", seconds(micros.get("sum")));
        sample(name + "_count", micros.get("count"));
    }

    private void addMetric(String name, String help, @Nullable Object value) {
        if (value != null) {
            sample(family(name, name.endsWith("_total") ? "counter" : "gauge", help), value);
        }
    }

    private String family(String name, String type, String help) {
        text.append("# HELP %s %s\n# TYPE %s %s\n".formatted(name, help, name, type));
        return name;
    }

    private void sample(String series, @Nullable Object value) {
        if (value != null) {
            text.append(series).append(' ').append(value).append('\n');
        }
    }

    /// Formats a label. Its value is an identifier or a number, and so needs no escaping.
    private static String label(String name, Object value) {
        return "{%s=\"%s\"}".formatted(name, value);
    }

    private static @Nullable Double seconds(@Nullable Object micros) {
        return micros instanceof Number number ? number.doubleValue() / MICROS_PER_SECOND : null;
    }

    private static Map<?, ?> section(Map<?, ?> status, String key) {
        return status.get(key) instanceof Map<?, ?> section ? section : Map.of();
    }

    private static String snakeCase(Object name) {
        return name.toString().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }
}
