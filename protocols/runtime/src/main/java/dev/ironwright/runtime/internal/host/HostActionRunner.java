package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.internal.status.WarningSink;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// Runs a host until it is idle: delivers self-addressed messages, runs enabled actions and
/// retries deferred packets.
public final class HostActionRunner {

    /// Limits the rounds per turn, so that an always-enabled action cannot starve I/O.
    private static final int MAX_ROUNDS = 64;

    /// After this many consecutive turns hit the round limit, turns run at the idle rate.
    private static final int MAX_BUSY_TURNS = 100;

    /// The limits on deferred packets if the protocol tolerates loss.
    private static final int MAX_DEFERRED_PACKETS = 1000;

    private static final long MAX_DEFERRED_BYTES = 4L << 20;

    private final DurableHost host;
    private final HostCode hostCode;
    private final LoopOptions options;
    private final Counters counters;
    private Runnable roundListener = () -> {};
    private int consecutiveBusyTurns;
    private final Set<String> busyActions = new TreeSet<>();

    public HostActionRunner(
            DurableHost host, HostCode hostCode, LoopOptions options, Counters counters) {
        this.host = host;
        this.hostCode = hostCode;
        this.options = options;
        this.counters = counters;
    }

    /// Runs a listener before the first round of each turn, and after each round with a step.
    public void betweenRounds(Runnable listener) {
        roundListener = listener;
    }

    /// Notes the action of a step, to name it if the host never becomes idle.
    public void onStep(String action) {
        if (consecutiveBusyTurns == MAX_BUSY_TURNS - 1) {
            busyActions.add(action);
        }
    }

    /// Runs rounds until the host is idle or the round limit is reached.
    ///
    /// @param stateChanged whether packets were delivered earlier in this turn
    /// @return true if another turn should follow immediately
    public boolean runUntilIdle(boolean stateChanged) {
        boolean hasStateChanged = host.routeOutput() || stateChanged;
        roundListener.run();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            boolean madeProgress = receiveFromSelf();
            madeProgress |= host.runActionRound();
            madeProgress |= host.routeOutput();
            madeProgress |= retryDeferred(hasStateChanged || madeProgress);
            if (!madeProgress) {
                consecutiveBusyTurns = 0;
                busyActions.clear();
                return false;
            }
            roundListener.run();
            hasStateChanged = false;
        }
        host.routeOutput(); // A frame accounts for all messages of its steps.
        consecutiveBusyTurns++;
        if (consecutiveBusyTurns == MAX_BUSY_TURNS && !busyActions.isEmpty()) {
            WarningSink.report(
                    options.reports(),
                    WarningSink.Kind.BUSY,
                    "busy: these actions run without pause: " + String.join(", ", busyActions));
        }
        return !host.selfPeer().outbox.isEmpty() || consecutiveBusyTurns < MAX_BUSY_TURNS;
    }

    private boolean receiveFromSelf() {
        var selfOutbox = host.selfPeer().outbox;
        long endSequence =
                Math.min(
                        selfOutbox.endSequence(),
                        selfOutbox.firstSequence() + options.packetsPerTurn());
        boolean consumedAnyPacket = false;
        while (selfOutbox.firstSequence() < endSequence) {
            consumedAnyPacket |= host.receiveFromSelf() == Reception.TAKEN;
        }
        return consumedAnyPacket;
    }

    private boolean retryDeferred(boolean stateChanged) {
        var deferredPackets = host.deferredPackets;
        var duePackets = deferredPackets.duePackets(stateChanged, host.timeMillis);
        if (duePackets.isEmpty()) {
            return false;
        }
        boolean consumedAnyPacket = false;
        var blockedSenders = new HashSet<HostName>();
        for (var packet : hostCode.ordered() ? deferredPackets.allPackets() : duePackets) {
            if (blockedSenders.contains(packet.source)) {
                continue;
            }
            consumedAnyPacket |= host.line.serveBefore(packet.source, packet.message.length);
            int deferredIndex = deferredPackets.indexOf(packet);
            if (deferredIndex < 0) {
                continue; // It was served before a later request.
            }
            switch (host.retryDeferred(deferredIndex)) {
                case TAKEN -> consumedAnyPacket = true;
                case MALFORMED -> counters.add(host.discardReason());
                case SKIPPED -> {
                    if (hostCode.ordered()) {
                        blockedSenders.add(packet.source);
                    }
                    if (hostCode.toleratesLoss() && packet.isStale() && !host.line.holds(packet)) {
                        dropDeferred(deferredIndex);
                    }
                }
            }
        }
        enforceDeferredLimits();
        return consumedAnyPacket;
    }

    private void dropDeferred(int deferredIndex) {
        host.dropDeferred(deferredIndex);
        counters.add(Count.SKIPPED_FORGOTTEN);
    }

    private void enforceDeferredLimits() {
        var deferredPackets = host.deferredPackets;
        if (!hostCode.toleratesLoss()) {
            // A client retransmits a packet that it still needs.
            for (int i = 0;
                    i < deferredPackets.size()
                            && deferredPackets.totalBytes() > options.bytesPerPeer(); ) {
                if (host.peer(deferredPackets.get(i).source) == null) {
                    dropDeferred(i);
                } else {
                    i++;
                }
            }
            if (hostCode.resetsConnections()) {
                resetBlockedConnections();
            }
            if (deferredPackets.totalBytes() > options.bytesPerPeer()) {
                throw new HostStoppedException(
                        ("no action accepts %s queued packets, whose %s bytes exceed the limit of"
                             + " %s. The protocol does not tolerate loss, so add an action that"
                             + " consumes them.")
                                .formatted(
                                        deferredPackets.size(),
                                        deferredPackets.totalBytes(),
                                        options.bytesPerPeer()));
            }
            return;
        }
        while (deferredPackets.size() > MAX_DEFERRED_PACKETS
                || deferredPackets.totalBytes() - host.line.firstPacketBytes()
                        > MAX_DEFERRED_BYTES) {
            dropDeferred(host.line.indexToDrop());
        }
    }

    /// Drops the streams that hold the most deferred bytes until the rest fits, and reports each
    /// loss to both ends.
    private void resetBlockedConnections() {
        var deferredPackets = host.deferredPackets;
        if (deferredPackets.totalBytes() <= options.bytesPerPeer()) {
            return;
        }
        var bytesBySource = new HashMap<HostName, Long>();
        deferredPackets
                .allPackets()
                .forEach(it -> bytesBySource.merge(it.source, (long) it.message.length, Long::sum));
        var blockedPeers =
                host.peers().stream()
                        .filter(it -> it != host.selfPeer() && bytesBySource.containsKey(it.name))
                        .sorted(
                                Comparator.comparingLong(
                                        it -> -bytesBySource.getOrDefault(it.name, 0L)))
                        .toList();
        for (var peer : blockedPeers) {
            if (deferredPackets.totalBytes() > options.bytesPerPeer()) {
                counters.add(Count.SKIPPED_FORGOTTEN, host.dropDeferredFrom(peer));
                host.resetAlone(peer);
            }
        }
    }
}
