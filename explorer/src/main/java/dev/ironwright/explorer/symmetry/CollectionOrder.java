package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;

import java.util.Comparator;
import java.util.List;

/// Restores the documented order of host and packet collections after a symmetry permutation:
/// hosts in setup order, and packets as specified by [dev.ironwright.protocols.Inbox].
///
/// @param network determines whether a channel preserves send order
record CollectionOrder(Network network) {

    private static final Comparator<Packet<?>> BY_ENDPOINTS =
            Comparator.<Packet<?>, HostId>comparing(Packet::source)
                    .thenComparing(Packet::destination);

    @SuppressWarnings({"unchecked", "rawtypes"})
    Object restoreOrder(Object renamedValue) {
        return switch (renamedValue) {
            case Inbox inbox -> new Inbox(inbox.host(), sortPackets(inbox.packets()));
            case Packets packets -> new Packets(sortPackets(packets.all()));
            case PacketCopies copies -> new PacketCopies(sortPackets(copies.all()));
            case Hosts hosts -> new Hosts(sortHosts(hosts.all()));
            default -> renamedValue;
        };
    }

    /// Sorts packets into the order in which claims and actions receive them.
    List<Packet<?>> sortPackets(List<Packet<?>> packets) {
        var packetOrder =
                network.ordered()
                        ? BY_ENDPOINTS
                        : BY_ENDPOINTS.thenComparingLong(packet -> StableHash.of(packet.message()));
        return packets.stream().sorted(packetOrder).toList();
    }

    /// Sorts the hosts of each role by index, keeping the order of the roles.
    List<At<?>> sortHosts(List<At<?>> hosts) {
        var roles = hosts.stream().map(host -> host.id().role()).distinct().toList();
        return hosts.stream()
                .sorted(
                        Comparator.comparingInt((At<?> host) -> roles.indexOf(host.id().role()))
                                .thenComparingInt(host -> host.id().index()))
                .toList();
    }
}
