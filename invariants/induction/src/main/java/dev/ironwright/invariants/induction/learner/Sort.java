package dev.ironwright.invariants.induction.learner;

import dev.ironwright.protocols.HostId;

/// A type of the components of lemmas.
///
/// @param index the position among the sorts of a model
/// @param isSingle whether every state has exactly one member of this sort
public record Sort(int index, Kind kind, Class<?> type, boolean isSingle) {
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
