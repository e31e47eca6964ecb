package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.Outbox;

/// Bounds the queue of messages for one peer.
///
/// When the queue overflows, it keeps the oldest messages and the newest one, and drops the
/// rest. Only one message follows the dropped ones, because each message received out of
/// sequence can make the peer request a snapshot.
public final class Backlog {

    private static final long NONE = Long.MAX_VALUE;

    private final DurableHost host;
    private final Peer peer;
    private final long capacity;

    /// Messages below this number may have been transmitted, and must keep their numbers.
    private long firstUnsent;

    /// After an overflow, the number under which each new message replaces the previous one.
    private long overflowNumber = NONE;

    Backlog(DurableHost host, Peer peer, long capacity) {
        this.host = host;
        this.peer = peer;
        this.capacity = capacity;
        firstUnsent = peer.outbox.end();
    }

    /// Starts over after the messages were renumbered for a replacement of the peer.
    void reset() {
        firstUnsent = peer.outbox.end();
        overflowNumber = NONE;
    }

    /// Returns the send queue's size limit in bytes. The limit is at least twice the size of
    /// the largest message, so that queuing one more message does not cause a large one to be
    /// dropped.
    private long limit() {
        return Math.max(capacity, 2 * peer.outbox.largest());
    }

    public boolean exceeds(int timesTheLimit) {
        return peer.outbox.bytesBehindFirst() / timesTheLimit > limit();
    }

    /// Returns the number after the last message that may be transmitted now.
    long end() {
        return Math.min(overflowNumber, peer.outbox.end());
    }

    void transmitted(long end) {
        firstUnsent = Math.max(firstUnsent, end);
    }

    /// Drops the messages that do not fit, and returns their count.
    public long trim() {
        var outbox = peer.outbox;
        if (outbox.first() >= overflowNumber) {
            overflowNumber = NONE;
        }
        if (overflowNumber == NONE && exceeds(1)) {
            overflowNumber = outbox.end();
            for (long bytes = outbox.bytesBehindFirst();
                    bytes > limit() && overflowNumber > firstUnsent; ) {
                overflowNumber--;
                bytes -= Outbox.cost(outbox.get(overflowNumber));
            }
        }
        long dropped = Math.max(0, outbox.end() - 1 - overflowNumber);
        if (dropped > 0) {
            host.supersede(peer, overflowNumber);
        }
        return dropped;
    }
}
