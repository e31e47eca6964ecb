package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Collects a server's state and statistics for the status page and metrics.
final class ServerStatus {

    private final HostSetup setup;
    private final ClusterConfiguration configuration;
    private final TcpTransport transport;
    private final HostLoop loop;
    private final Counters counters;
    private final long startedAt = System.nanoTime();

    ServerStatus(
            HostSetup setup,
            ClusterConfiguration configuration,
            TcpTransport transport,
            HostLoop loop,
            Counters counters) {
        this.setup = setup;
        this.configuration = configuration;
        this.transport = transport;
        this.loop = loop;
        this.counters = counters;
    }

    /// Returns the current status. Must be called on the host's thread.
    Map<String, Object> current() {
        var address = transport.address();
        var status = new LinkedHashMap<String, Object>();
        status.put("host", setup.self().toString());
        status.put("protocol", configuration.protocol());
        status.put("cluster", configuration.name());
        status.put("address", "%s:%d".formatted(address.getHostString(), address.getPort()));
        status.put("upSeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt));
        loop.host()
                .replicaView()
                .ifPresent(replica -> {
                    status.put("leader", replica.isLeader());
                    if (!replica.members().isEmpty()) {
                        status.put(
                                "members",
                                replica.members().stream().map(HostName::toString).toList());
                    }
                });
        status.put("peers", peers());
        var queuedBytes = new LinkedHashMap<HostName, Long>();
        loop.links().forEach(link -> queuedBytes.put(link.peer().name, link.peer().outbox.bytes()));
        status.put("queuedBytes", queuedBytes);
        status.put("process", ProcessUse.now());
        status.put("state", loop.host().fields());
        status.put("network", transport.status());
        status.put("counters", counts());
        status.put("journalMicros", journalMicros());
        status.put("parameters", configuration.parameters());
        return status;
    }

    /// Returns for each peer whether it is connected and has passed the handshake.
    Map<HostName, Boolean> peers() {
        var peers = new LinkedHashMap<HostName, Boolean>();
        for (var link : loop.links()) {
            peers.put(
                    link.peer().name, link.isAccepted() && transport.isConnected(link.peer().name));
        }
        return peers;
    }

    private Map<String, Long> counts() {
        var counts = new LinkedHashMap<String, Long>();
        for (var count : Count.values()) {
            counts.put(camelCaseName(count), counters.get(count));
        }
        return counts;
    }

    /// Returns a counter's name in camel case, such as `peerPackets` for `PEER_PACKETS`.
    private static String camelCaseName(Count count) {
        var name = new StringBuilder();
        for (var word : count.name().toLowerCase(Locale.ROOT).split("_", -1)) {
            name.append(
                    name.isEmpty()
                            ? word
                            : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return name.toString();
    }

    /// Returns latency statistics of journal writes, including fsync, in microseconds.
    private Map<String, Long> journalMicros() {
        var micros = counters.syncMicros();
        var latencies = new LinkedHashMap<String, Long>();
        latencies.put("p50", micros.getValueAtPercentile(50));
        latencies.put("p99", micros.getValueAtPercentile(99));
        latencies.put("max", micros.getMaxValue());
        latencies.put("sum", counters.totalSyncMicros());
        latencies.put("count", micros.getTotalCount());
        return latencies;
    }
}
