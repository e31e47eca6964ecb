package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host.Reception;

import java.util.HashSet;

/// Lets a host do all that it can do by itself: take its own messages, act, take what it skipped before.
final class HostTurn {

    /// A turn ends after so many rounds, so that a host that can always do something does not keep it.
    private static final int ROUNDS = 64;

    /// After so many turns that ended in this way, the host is known to be one that never rests.
    private static final int RESTLESS = 100;

    /// What may wait where the protocol tolerates loss.
    private static final int PACKETS = 1000;

    private static final long BYTES = 4L << 20;

    private final DurableHost host;
    private final HostCode code;
    private final LoopOptions options;
    private final Counters counters;
    private int unsettled;

    HostTurn(DurableHost host, HostCode code, LoopOptions options, Counters counters) {
        this.host = host;
        this.code = code;
        this.options = options;
        this.counters = counters;
    }

    /// Goes on until nothing moves, or for long enough.
    ///
    /// @param changed true when packets were taken before
    /// @return true when another turn should follow at once
    boolean settle(boolean changed) {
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
        return !host.self().outbox.isEmpty() || unsettled < RESTLESS;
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
            int place = waiting.place(packet);
            switch (host.retry(place)) {
                case TAKEN -> taken = true;
                case MALFORMED -> counters.add(Count.MALFORMED);
                case SKIPPED -> {
                    if (code.ordered()) {
                        heldBack.add(packet.source);
                    }
                    if (code.toleratesLoss() && packet.isStale()) {
                        forget(place);
                    }
                }
            }
        }
        limit();
        return taken;
    }

    private void forget(int place) {
        host.forget(place);
        counters.add(Count.SKIPPED_FORGOTTEN);
    }

    private void limit() {
        var waiting = host.waiting;
        if (!code.toleratesLoss()) {
            // A client retransmits a packet that it still needs.
            for (int i = 0; i < waiting.size() && waiting.bytes() > options.bytesPerPeer(); ) {
                if (host.peer(waiting.get(i).source) == null) {
                    forget(i);
                } else {
                    i++;
                }
            }
            if (waiting.bytes() > options.bytesPerPeer()) {
                throw new HostStoppedException(
                        "too many packets wait that no action takes, and the protocol does not tolerate loss: packets=%d bytes=%d limit=%d"
                                .formatted(
                                        waiting.size(), waiting.bytes(), options.bytesPerPeer()));
            }
            return;
        }
        while (waiting.size() > PACKETS || waiting.bytes() > BYTES) {
            forget(0);
        }
    }
}
