package dev.ironwright.protocols;

import java.util.Locale;

/// The delivery guarantees of the modelled network. No network corrupts packets or forges
/// senders.
public enum Network {
    /// The default, as in IronFleet: the set of all packets ever sent. Delivery does not remove
    /// a packet, which models loss, duplication, delay and reordering.
    UNORDERED_DUPLICATING(false, false),
    /// Packets may be reordered, but are neither lost nor duplicated.
    UNORDERED(true, false),
    /// Packets may be reordered or lost, but are not duplicated.
    UNORDERED_LOSSY(true, true),
    /// A reliable FIFO channel for each sender and receiver.
    ORDERED(true, false),
    /// First in, first out for each pair of hosts; any packet may be dropped.
    ORDERED_LOSSY(true, true),
    /// A FIFO stream for each sender and receiver, as with TCP. A reset of the connection, or a
    /// crash of either host, loses a suffix of the stream and puts a `ConnectionReset` at the
    /// gap. Packets to a crashed host are lost. A partition only delays packets.
    CONNECTIONS(true, false);

    private final boolean removesOnDelivery;
    private final boolean mayLosePackets;

    Network(boolean removesOnDelivery, boolean mayLosePackets) {
        this.removesOnDelivery = removesOnDelivery;
        this.mayLosePackets = mayLosePackets;
    }

    /// Returns true if delivery removes the packet from the network.
    public boolean consumes() {
        return removesOnDelivery;
    }

    /// True when the network may drop any packet, even without a fault.
    public boolean loses() {
        return mayLosePackets;
    }

    /// True when packets of one pair of hosts arrive in the order sent.
    public boolean ordered() {
        return this == ORDERED || this == ORDERED_LOSSY || this == CONNECTIONS;
    }

    /// The name on the command line, such as `unordered-lossy`.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
