package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.internal.status.Health;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Exchanges [Health] probes with the peers, and passes all other frames to the host loop.
/// A server whose loop or journal is stalled sends none. Used on the host's thread only.
final class HealthMonitor implements Transport.Listener {

    static final String STALLED = "host or disk stalled";

    private static final long PROBE_INTERVAL_MILLIS = 100;

    private final Transport transport;
    private final HostLoop hostLoop;
    private final Counters counters;
    private final Health health;
    private final LongSupplier clockMillis;
    private long lastProgressMillis;
    private long lastSyncCount;

    HealthMonitor(HostSetup setup, Transport transport, HostLoop hostLoop, Counters counters) {
        this(setup, transport, hostLoop, counters, monotonicClock());
    }

    /// @param clockMillis a monotonic clock that is never negative
    HealthMonitor(
            HostSetup setup,
            Transport transport,
            HostLoop hostLoop,
            Counters counters,
            LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
        lastProgressMillis = clockMillis.getAsLong();
        this.transport = transport;
        this.hostLoop = hostLoop;
        this.counters = counters;
        health =
                new Health(
                        setup.self(),
                        setup.hosts(),
                        () -> hostLoop.host().replicaView(),
                        Health.presumesMajorities(setup.code()),
                        peer -> peerConnectivity().getOrDefault(peer, false),
                        clockMillis);
    }

    private static LongSupplier monotonicClock() {
        long startNanos = System.nanoTime();
        // Distinguishes this process's timestamps from those that peers recall from before it.
        long startMillis = System.currentTimeMillis();
        return () -> startMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private long nowMillis() {
        return clockMillis.getAsLong();
    }

    @Override
    public void connected(HostName peer) {
        hostLoop.connected(peer);
    }

    @Override
    public void disconnected(HostName peer) {
        hostLoop.disconnected(peer);
    }

    @Override
    public void received(HostName sender, byte[] frame) {
        if (!health.receive(sender, frame)) {
            hostLoop.received(sender, frame);
        }
    }

    /// Returns whether the host is the leader, and a majority of the voters is responsive.
    boolean leadsMajority() {
        return !hostLoop.isSuspended() && health.leadsMajority();
    }

    /// Returns whether this server leads, and its peers are a majority without it.
    boolean isReplaceableLeader() {
        var peers = peerConnectivity().keySet();
        long responsiveCount = peers.stream().filter(health::isResponsive).count();
        return leadsMajority() && 2 * responsiveCount > peers.size() + 1;
    }

    boolean needsElection() {
        return health.needsElection();
    }

    private boolean isLive() {
        return nowMillis() - lastProgressMillis < Health.TIMEOUT_MILLIS;
    }

    /// Returns the reason why this server is not serving, if it is not.
    Optional<String> problem() {
        return serviceProblem().or(hostLoop::storageProblem);
    }

    /// Returns why requests may fail now. They still succeed during a problem of the storage.
    private Optional<String> serviceProblem() {
        if (!isLive()) {
            return Optional.of(STALLED);
        }

        return hostLoop.hostProblem().or(health::problem).or(hostLoop::requestProblem);
    }

    /// Sends probes if they are due. Call it after the host's turns.
    void sendDueProbes() {
        long nowMillis = nowMillis();
        if (nowMillis - lastProgressMillis < PROBE_INTERVAL_MILLIS
                || (hostLoop.isWritingJournal() && counters.get(Count.SYNCS) == lastSyncCount)) {
            return;
        }
        lastProgressMillis = nowMillis;
        lastSyncCount = counters.get(Count.SYNCS);
        if (hostLoop.isSuspended()) {
            return; // Peers must not count on this server, but a restart would not help it.
        }
        hostLoop.durableHost().spare.observe(health.highestPeerIndex(), nowMillis);
        peerConnectivity()
                .forEach((peer, isConnected) -> {
                    if (isConnected) {
                        transport.send(peer, health.probeFor(peer));
                    }
                });
        transport.flush();
    }

    /// Returns for each peer whether it is connected and has passed the handshake.
    Map<HostName, Boolean> peerConnectivity() {
        var isConnectedByPeer = new LinkedHashMap<HostName, Boolean>();
        for (var peerLink : hostLoop.peerLinks()) {
            isConnectedByPeer.put(
                    peerLink.peer().name,
                    peerLink.isHandshakeComplete() && transport.isConnected(peerLink.peer().name));
        }
        return isConnectedByPeer;
    }

    /// Returns the fields of `/status.json` that describe health, leadership and lag.
    Map<String, Object> statusFields() {
        var fields = new LinkedHashMap<String, Object>();
        boolean isLive = isLive();
        var problem = problem();
        fields.put("live", isLive);
        fields.put("serving", problem.isEmpty());
        problem.ifPresent(text -> fields.put("problem", text));
        hostLoop.host()
                .replicaView()
                .ifPresent(view -> {
                    fields.put("leader", isLive && leadsMajority());
                    fields.put("spare", hostLoop.durableHost().spare.isSpare());
                    fields.put("knowsQuorums", health.knowsQuorums());
                    if (!view.members().isEmpty()) {
                        fields.put(
                                "members",
                                view.members().stream().map(HostName::toString).toList());
                    }
                    view.appliedIndex().ifPresent(index -> fields.put("appliedIndex", index));
                });
        fields.put("lag", health.lagByReplica());
        var peers = peerConnectivity();
        peers.replaceAll((peer, _) -> health.isResponsive(peer));
        fields.put("peers", peers);
        fields.put("handlesRequests", serviceProblem().isEmpty());
        fields.put("rejectedPeers", rejectedPeers());
        fields.put("waitsForCluster", hostLoop.formation().isWaiting());
        fields.put("otherCluster", hostLoop.formation().peersOfOtherClusters());
        return fields;
    }

    /// Returns the reason for each connected peer that has failed the handshake.
    private Map<HostName, String> rejectedPeers() {
        var reasons = new LinkedHashMap<HostName, String>();
        for (var link : hostLoop.peerLinks()) {
            if (transport.isConnected(link.peer().name)) {
                link.rejection().ifPresent(reason -> reasons.put(link.peer().name, reason));
            }
        }
        return reasons;
    }
}
