package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.io.Outbox;

/// A server's persistent state for one cluster member: its identity, sequence numbers and
/// outgoing queue. The server's own entry queues self-addressed messages.
public final class Peer {

    /// The state of the stream from a member, for a protocol over connections.
    public enum Incoming {
        OPEN,
        /// The host has been given a reset, so messages are discarded up to the member's next one.
        ABANDONED,
        /// The member has a new incarnation, and the host is owed a reset before its messages.
        REPLACED
    }

    public final HostName name;

    /// The index in the configuration's server list.
    final int serverIndex;

    public final Outbox outbox = new Outbox();

    /// The random ID of the member's data directory, or 0 if unknown.
    long incarnation;

    /// The number of the last message received from the member.
    long lastReceivedSequence;

    /// The number of the last message that the member has acknowledged as durable.
    long lastAckedSequence;

    Incoming incoming = Incoming.OPEN;

    /// Whether both ends must reset the connection, which a new handshake does. Not stored, because
    /// a restart also causes one.
    boolean needsHandshake;

    /// Whether its last hello came from another cluster. Not stored.
    boolean isFromOtherCluster;

    Peer(HostName name, int serverIndex) {
        this.name = name;
        this.serverIndex = serverIndex;
    }

    /// Resets the sequence numbers for a new incarnation.
    void resetForIncarnation(long newIncarnation) {
        incarnation = newIncarnation;
        lastReceivedSequence = 0;
        lastAckedSequence = 0;
        outbox.renumberFromOne();
    }
}
