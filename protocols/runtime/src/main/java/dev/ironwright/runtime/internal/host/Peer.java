package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.io.Outbox;

/// A server's persistent state for one cluster member: its identity, sequence numbers and
/// outgoing queue. The server's own entry queues self-addressed messages.
public final class Peer {

    public final HostName name;

    /// The index in the configuration's server list.
    final int index;

    public final Outbox outbox = new Outbox();

    /// The random ID of the member's data directory, or 0 if unknown.
    long incarnation;

    /// The number of the last message received from the member.
    long received;

    /// The number of the last message that the member has acknowledged as durable.
    long acknowledged;

    /// Whether its last hello came from another cluster. Not stored.
    boolean foreign;

    Peer(HostName name, int index) {
        this.name = name;
        this.index = index;
    }

    /// Resets the sequence numbers for a new incarnation.
    void replaceBy(long newIncarnation) {
        incarnation = newIncarnation;
        received = 0;
        acknowledged = 0;
        outbox.renumber();
    }
}
