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
    ORDERED_LOSSY(true, true);

    private final boolean consumes;
    private final boolean loses;

    Network(boolean consumes, boolean loses) {
        this.consumes = consumes;
        this.loses = loses;
    }

    /// Returns true if delivery removes the packet from the network.
    public boolean consumes() {
        return consumes;
    }

    /// True when packets may be dropped by a step of the network.
    public boolean loses() {
        return loses;
    }

    /// True when packets of one pair of hosts arrive in the order sent.
    public boolean ordered() {
        return this == ORDERED || this == ORDERED_LOSSY;
    }

    /// The name on the command line, such as `unordered-lossy`.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
