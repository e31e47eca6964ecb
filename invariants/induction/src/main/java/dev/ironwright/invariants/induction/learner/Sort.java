package dev.ironwright.invariants.induction.learner;

import dev.ironwright.protocols.HostId;

/// A type of the components of lemmas.
///
/// @param index the position among the sorts of a model
/// @param isSingle whether every state has exactly one member of this sort
/// @param hasClock whether its members are [hosts with clocks][DatumTable#withClock]
/// @param isQueued whether its members are [packets with positions][DatumTable#withPosition]
public record Sort(
        int index, Kind kind, Class<?> type, boolean isSingle, boolean hasClock, boolean isQueued) {

    /// The position of a host's tick among the parts of its [Datum], after its id and state.
    public static final int CLOCK_PART = 2;

    /// The position of a packet's index in its channel among its parts, after its message.
    public static final int POSITION_PART = 3;

    /// The position of the list of the message classes in a packet's channel among its parts.
    static final int CHANNEL_PART = 4;

    public Sort(int index, Kind kind, Class<?> type, boolean isSingle) {
        this(index, kind, type, isSingle, false, false);
    }

    /// The members are packets, hosts with their states, or the shared or ghost variables.
    public enum Kind {
        PACKET,
        HOST,
        VARIABLES
    }

    public boolean isPacket() {
        return kind == Kind.PACKET;
    }

    public boolean isHost() {
        return kind == Kind.HOST;
    }

    public String roleName() {
        return HostId.of(type, 0).role();
    }
}
