package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.internal.host.AppliedDigests;
import dev.ironwright.runtime.internal.host.OperatorRequests;
import dev.ironwright.runtime.internal.redis.RedisListener;
import dev.ironwright.runtime.internal.status.ServerLog;
import dev.ironwright.runtime.internal.status.StoreMonitor;
import dev.ironwright.runtime.internal.status.StoreUsage;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Collects a server's state and statistics for the status page and metrics.
final class ServerStatus {

    private final HostSetup setup;
    private final ClusterConfiguration configuration;
    private final TcpTransport transport;
    private final HostLoop hostLoop;
    private final Counters counters;
    private final HealthMonitor healthMonitor;
    private final StoreMonitor storeMonitor;
    private final boolean canReconfigure;
    private final long startNanos = System.nanoTime();
    private volatile Optional<RedisListener> redisListener = Optional.empty();

    ServerStatus(
            HostSetup setup,
            ClusterConfiguration configuration,
            TcpTransport transport,
            HostLoop hostLoop,
            Counters counters,
            Consumer<String> log) {
        this.setup = setup;
        this.configuration = configuration;
        this.transport = transport;
        this.hostLoop = hostLoop;
        this.counters = counters;
        transport.tls().ifPresent(it -> it.reportTo(event -> ServerLog.info(log, event), log));
        canReconfigure = OperatorRequests.areSupportedBy(setup);
        healthMonitor = new HealthMonitor(setup, transport, hostLoop, counters);
        storeMonitor = new StoreMonitor(() -> StoreUsage.of(setup, hostLoop.host()), log);
    }

    void include(RedisListener listener) {
        redisListener = Optional.of(listener);
    }

    /// Returns the current status. Must be called on the host's thread.
    Map<String, Object> currentStatus() {
        var address = transport.address();
        var status = new LinkedHashMap<String, Object>();
        status.put("host", setup.self().toString());
        status.put("protocol", configuration.protocol());
        status.put("cluster", configuration.name());
        status.put("address", "%s:%s".formatted(address.getHostString(), address.getPort()));
        status.put("upSeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
        status.putAll(healthMonitor.statusFields());
        status.put(
                "comparesStates",
                !hostLoop.durableHost().spare.isSpare()
                        && AppliedDigests.appliedState(hostLoop.host()).isPresent());
        storeMonitor.addTo(status);
        if (canReconfigure) {
            status.put(
                    ReconfigurationStatus.KEY,
                    ReconfigurationStatus.of(hostLoop, transport).toFields());
        }
        transport.tls().ifPresent(it -> it.addTo(status));
        hostLoop.clock().addTo(status);
        var queuedBytesByPeer = new LinkedHashMap<HostName, Long>();
        hostLoop.peerLinks()
                .forEach(peerLink ->
                        queuedBytesByPeer.put(
                                peerLink.peer().name, peerLink.peer().outbox.totalBytes()));
        status.put("queuedBytes", queuedBytesByPeer);
        status.put("process", ProcessUse.now());
        status.put(
                "state",
                configuration.access().hidesValues() ? Map.of() : hostLoop.host().fields());
        var network = transport.status();
        redisListener.ifPresent(it -> network.put("redisConnections", it.connectionCount()));
        status.put("network", network);
        status.put("counters", counterValues());
        status.put("journalMicros", journalLatencyStats());
        status.put("parameters", setup.parameters());
        return status;
    }

    StoreMonitor storeMonitor() {
        return storeMonitor;
    }

    HealthMonitor healthMonitor() {
        return healthMonitor;
    }

    private Map<String, Long> counterValues() {
        var counterValues = new LinkedHashMap<String, Long>();
        for (var counter : Count.values()) {
            counterValues.put(camelCaseName(counter), counters.get(counter));
        }
        return counterValues;
    }

    /// Returns a counter's name in camel case, such as `peerPackets` for `PEER_PACKETS`.
    private static String camelCaseName(Count counter) {
        var name = new StringBuilder();
        for (var word : counter.name().toLowerCase(Locale.ROOT).split("_", -1)) {
            name.append(
                    name.isEmpty()
                            ? word
                            : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return name.toString();
    }

    /// Returns latency statistics of journal writes, including fsync, in microseconds.
    private Map<String, Long> journalLatencyStats() {
        var syncMicrosHistogram = counters.syncMicros();
        var latencies = new LinkedHashMap<String, Long>();
        latencies.put("p50", syncMicrosHistogram.getValueAtPercentile(50));
        latencies.put("p99", syncMicrosHistogram.getValueAtPercentile(99));
        latencies.put("max", syncMicrosHistogram.getMaxValue());
        latencies.put("sum", counters.totalSyncMicros());
        latencies.put("count", syncMicrosHistogram.getTotalCount());
        return latencies;
    }
}
