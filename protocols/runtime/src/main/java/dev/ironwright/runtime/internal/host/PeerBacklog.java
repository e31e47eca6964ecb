package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.Outbox;

/// Bounds the queue of messages for one peer.
///
/// When the queue overflows, it keeps the oldest messages and the newest one, and drops the
/// rest. Only one message follows the dropped ones, because each message received out of
/// sequence can make the peer request a snapshot. Over connections, that message is a reset.
public final class PeerBacklog {

    private static final long NO_OVERFLOW = Long.MAX_VALUE;

    private final DurableHost host;
    private final Peer peer;
    private final long capacityBytes;

    /// Messages below this number may have been transmitted, and must keep their numbers.
    private long firstUnsentSequence;

    /// After an overflow, the number under which each new message replaces the previous one.
    private long overflowSequence = NO_OVERFLOW;

    PeerBacklog(DurableHost host, Peer peer, long capacityBytes) {
        this.host = host;
        this.peer = peer;
        this.capacityBytes = capacityBytes;
        firstUnsentSequence = peer.outbox.endSequence();
    }

    /// Starts over after the messages were renumbered for a replacement of the peer.
    void reset() {
        firstUnsentSequence = peer.outbox.endSequence();
        overflowSequence = NO_OVERFLOW;
    }

    /// Returns the size limit, in bytes, of the queue of messages for the peer. The limit is
    /// at least twice the size of the largest message, so that a large message is not dropped
    /// as soon as another is queued.
    private long limitBytes() {
        return Math.max(capacityBytes, 2 * peer.outbox.largestMessageBytes());
    }

    public boolean exceedsLimit(int limitMultiple) {
        return peer.outbox.bytesExcludingOldest() / limitMultiple > limitBytes();
    }

    /// Returns the number after the last message that may be transmitted now.
    long sendableEndSequence() {
        return Math.min(overflowSequence, peer.outbox.endSequence());
    }

    void markTransmitted(long endSequence) {
        firstUnsentSequence = Math.max(firstUnsentSequence, endSequence);
    }

    /// Drops the messages that do not fit, and returns their count.
    public long dropOverflow() {
        var _ = endOverflowIfDrained();
        startOverflowIfFull();
        long droppedCount = Math.max(0, peer.outbox.endSequence() - 1 - overflowSequence);
        if (droppedCount > 0) {
            host.replaceUnsentWithNewest(peer, overflowSequence);
        }
        return droppedCount;
    }

    /// Replaces the messages that do not fit with one reset, and returns their count.
    long replaceOverflowWithReset() {
        startOverflowIfFull();
        var outbox = peer.outbox;
        if (outbox.endSequence() <= overflowSequence) {
            return 0;
        }
        boolean hasReset = DurableHost.isReset(outbox.get(overflowSequence));
        long droppedCount = outbox.endSequence() - overflowSequence - (hasReset ? 1 : 0);
        if (droppedCount > 0) {
            host.sendReset(peer);
            host.replaceUnsentWithNewest(peer, overflowSequence);
        }
        return droppedCount;
    }

    /// Queues a reset after the messages so far, unless the last of them is an unsent reset.
    void endWithReset() {
        host.routeOutput();
        long last = peer.outbox.endSequence() - 1;
        if (last < Math.max(firstUnsentSequence, peer.outbox.firstSequence())
                || !DurableHost.isReset(peer.outbox.get(last))) {
            host.sendReset(peer);
        }
    }

    /// Ends an overflow once the peer has all earlier messages. Returns true if it did.
    boolean endOverflowIfDrained() {
        if (peer.outbox.firstSequence() < overflowSequence) {
            return false;
        }
        overflowSequence = NO_OVERFLOW;
        return true;
    }

    private void startOverflowIfFull() {
        var outbox = peer.outbox;
        if (overflowSequence == NO_OVERFLOW && exceedsLimit(1)) {
            overflowSequence = outbox.endSequence();
            for (long queuedBytes = outbox.bytesExcludingOldest();
                    queuedBytes > limitBytes() && overflowSequence > firstUnsentSequence; ) {
                overflowSequence--;
                queuedBytes -= Outbox.memoryBytes(outbox.get(overflowSequence));
            }
        }
    }
}
