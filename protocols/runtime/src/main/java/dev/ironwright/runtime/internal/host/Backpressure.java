package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.internal.status.WarningSink;

import java.util.List;
import java.util.function.Consumer;

/// Keeps a host's queues for its peers within their limits.
public final class Backpressure {

    private final List<ReliablePeerLink> peerLinks;
    private final boolean toleratesLoss;
    private final Counters counters;
    private final Consumer<String> log;
    private boolean isPaused;

    public Backpressure(
            List<ReliablePeerLink> peerLinks,
            boolean toleratesLoss,
            Counters counters,
            Consumer<String> log) {
        this.peerLinks = List.copyOf(peerLinks);
        this.toleratesLoss = toleratesLoss;
        this.counters = counters;
        this.log = log;
    }

    /// Returns whether the host must wait for a full queue.
    public boolean isPaused() {
        return isPaused;
    }

    /// Applies the size limit of each peer's outgoing queue. If a queue is full, drops queued
    /// messages if the protocol tolerates message loss, and pauses this host otherwise.
    public void limitBacklogs() {
        boolean wasPaused = isPaused;
        isPaused = false;
        for (var peerLink : peerLinks) {
            if (toleratesLoss) {
                long droppedCount = peerLink.dropOverflow();
                if (droppedCount > 0) {
                    counters.add(Count.LOST, droppedCount);
                }
            } else if (peerLink.backlog().exceedsLimit(1)) {
                isPaused = true;
                if (!wasPaused) {
                    counters.add(Count.PAUSES);
                    WarningSink.report(
                            log,
                            WarningSink.Kind.PAUSED,
                            "paused: the queue for %s is full, and the protocol does not tolerate loss. Start that server to resume."
                                    .formatted(peerLink.peer().name));
                }
            }
        }
    }

    /// Returns whether to accept incoming messages from a peer. A host that is not paused
    /// always accepts them. A paused host accepts them if its outgoing queue to that peer is
    /// full, or if none of its outgoing queues exceeds twice the size limit.
    public boolean acceptsMessagesFrom(ReliablePeerLink senderLink) {
        return !isPaused
                || senderLink.backlog().exceedsLimit(1)
                || peerLinks.stream().noneMatch(peerLink -> peerLink.backlog().exceedsLimit(2));
    }
}
