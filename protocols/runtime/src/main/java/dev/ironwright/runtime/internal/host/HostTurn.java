package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.LoopOptions;

import java.util.HashSet;

/// Runs a host until it is idle: delivers self-addressed messages, runs enabled actions and
/// retries deferred packets.
public final class HostTurn {

    /// Limits the rounds per turn, so that an always-enabled action cannot starve I/O.
    private static final int MAX_ROUNDS = 64;

    /// After this many consecutive turns hit the round limit, turns run at the idle rate.
    private static final int MAX_BUSY_TURNS = 100;

    /// The limits on deferred packets if the protocol tolerates loss.
    private static final int MAX_DEFERRED_PACKETS = 1000;

    private static final long MAX_DEFERRED_BYTES = 4L << 20;

    private final DurableHost host;
    private final HostCode code;
    private final LoopOptions options;
    private final Counters counters;
    private int busyTurns;

    public HostTurn(DurableHost host, HostCode code, LoopOptions options, Counters counters) {
        this.host = host;
        this.code = code;
        this.options = options;
        this.counters = counters;
    }

    /// Runs rounds until the host is idle or the round limit is reached.
    ///
    /// @param stateChanged whether packets were delivered earlier in this turn
    /// @return true if another turn should follow immediately
    public boolean runUntilIdle(boolean stateChanged) {
        boolean hasChanged = host.drain() || stateChanged;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            boolean madeProgress = receiveFromSelf();
            madeProgress |= host.act();
            madeProgress |= host.drain();
            madeProgress |= retry(hasChanged || madeProgress);
            if (!madeProgress) {
                busyTurns = 0;
                return false;
            }
            hasChanged = false;
        }
        host.drain(); // A frame accounts for all messages of its steps.
        busyTurns++;
        return !host.self().outbox.isEmpty() || busyTurns < MAX_BUSY_TURNS;
    }

    private boolean receiveFromSelf() {
        var selfAddressed = host.self().outbox;
        long end = Math.min(selfAddressed.end(), selfAddressed.first() + options.packetsPerTurn());
        boolean consumedAny = false;
        while (selfAddressed.first() < end) {
            consumedAny |= host.receiveFromSelf() == Reception.TAKEN;
        }
        return consumedAny;
    }

    private boolean retry(boolean stateChanged) {
        var deferredPackets = host.deferred;
        var duePackets = deferredPackets.due(stateChanged, host.time);
        if (duePackets.isEmpty()) {
            return false;
        }
        boolean consumedAny = false;
        var blockedSenders = new HashSet<HostName>();
        for (var packet : code.ordered() ? deferredPackets.all() : duePackets) {
            if (blockedSenders.contains(packet.source)) {
                continue;
            }
            int index = deferredPackets.index(packet);
            switch (host.retry(index)) {
                case TAKEN -> consumedAny = true;
                case MALFORMED -> counters.add(Count.MALFORMED);
                case SKIPPED -> {
                    if (code.ordered()) {
                        blockedSenders.add(packet.source);
                    }
                    if (code.toleratesLoss() && packet.isStale()) {
                        dropDeferred(index);
                    }
                }
            }
        }
        limitDeferred();
        return consumedAny;
    }

    private void dropDeferred(int index) {
        host.dropDeferred(index);
        counters.add(Count.SKIPPED_FORGOTTEN);
    }

    private void limitDeferred() {
        var deferredPackets = host.deferred;
        if (!code.toleratesLoss()) {
            // A client retransmits a packet that it still needs.
            for (int i = 0;
                    i < deferredPackets.size()
                            && deferredPackets.bytes() > options.bytesPerPeer(); ) {
                if (host.peer(deferredPackets.get(i).source) == null) {
                    dropDeferred(i);
                } else {
                    i++;
                }
            }
            if (deferredPackets.bytes() > options.bytesPerPeer()) {
                throw new HostStoppedException(
                        ("no action accepts %d queued packets, whose %d bytes exceed the limit of"
                             + " %d. The protocol does not tolerate loss, so add an action that"
                             + " consumes them.")
                                .formatted(
                                        deferredPackets.size(),
                                        deferredPackets.bytes(),
                                        options.bytesPerPeer()));
            }
            return;
        }
        while (deferredPackets.size() > MAX_DEFERRED_PACKETS
                || deferredPackets.bytes() > MAX_DEFERRED_BYTES) {
            dropDeferred(0);
        }
    }
}
