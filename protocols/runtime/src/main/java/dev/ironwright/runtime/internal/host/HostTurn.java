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
    private static final int ROUNDS = 64;

    /// After this many consecutive turns hit the round limit, turns run at the idle rate.
    private static final int MAX_BUSY_TURNS = 100;

    /// The limits on deferred packets if the protocol tolerates loss.
    private static final int PACKETS = 1000;

    private static final long BYTES = 4L << 20;

    private final DurableHost host;
    private final HostCode code;
    private final LoopOptions options;
    private final Counters counters;
    private int unsettled;

    public HostTurn(DurableHost host, HostCode code, LoopOptions options, Counters counters) {
        this.host = host;
        this.code = code;
        this.options = options;
        this.counters = counters;
    }

    /// Runs rounds until the host is idle or the round limit is reached.
    ///
    /// @param changed whether packets were delivered earlier in this turn
    /// @return true if another turn should follow immediately
    public boolean runUntilIdle(boolean changed) {
        boolean news = host.drain() || changed;
        for (int round = 0; round < ROUNDS; round++) {
            boolean moved = receiveOwn();
            moved |= host.act();
            moved |= host.drain();
            moved |= retry(news || moved);
            if (!moved) {
                unsettled = 0;
                return false;
            }
            news = false;
        }
        host.drain(); // A frame accounts for all messages of its steps.
        unsettled++;
        return !host.self().outbox.isEmpty() || unsettled < MAX_BUSY_TURNS;
    }

    private boolean receiveOwn() {
        var own = host.self().outbox;
        long end = Math.min(own.end(), own.first() + options.packetsPerTurn());
        boolean taken = false;
        while (own.first() < end) {
            taken |= host.receiveOwn() == Reception.TAKEN;
        }
        return taken;
    }

    private boolean retry(boolean changed) {
        var waiting = host.waiting;
        var due = waiting.due(changed, host.time);
        if (due.isEmpty()) {
            return false;
        }
        boolean taken = false;
        var heldBack = new HashSet<HostName>();
        for (var packet : code.ordered() ? waiting.all() : due) {
            if (heldBack.contains(packet.source)) {
                continue;
            }
            int index = waiting.index(packet);
            switch (host.retry(index)) {
                case TAKEN -> taken = true;
                case MALFORMED -> counters.add(Count.MALFORMED);
                case SKIPPED -> {
                    if (code.ordered()) {
                        heldBack.add(packet.source);
                    }
                    if (code.toleratesLoss() && packet.isStale()) {
                        dropDeferred(index);
                    }
                }
            }
        }
        limit();
        return taken;
    }

    private void dropDeferred(int index) {
        host.dropDeferred(index);
        counters.add(Count.SKIPPED_FORGOTTEN);
    }

    private void limit() {
        var waiting = host.waiting;
        if (!code.toleratesLoss()) {
            // A client retransmits a packet that it still needs.
            for (int i = 0; i < waiting.size() && waiting.bytes() > options.bytesPerPeer(); ) {
                if (host.peer(waiting.get(i).source) == null) {
                    dropDeferred(i);
                } else {
                    i++;
                }
            }
            if (waiting.bytes() > options.bytesPerPeer()) {
                throw new HostStoppedException(
                        ("no action accepts %d queued packets, whose %d bytes exceed the limit of"
                             + " %d. The protocol does not tolerate loss, so add an action that"
                             + " consumes them.")
                                .formatted(
                                        waiting.size(), waiting.bytes(), options.bytesPerPeer()));
            }
            return;
        }
        while (waiting.size() > PACKETS || waiting.bytes() > BYTES) {
            dropDeferred(0);
        }
    }
}
