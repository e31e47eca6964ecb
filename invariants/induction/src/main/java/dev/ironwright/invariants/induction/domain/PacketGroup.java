package dev.ironwright.invariants.induction.domain;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// All packets that can appear in a collection that a claim or action reads as a whole.
///
/// @param host the destination, if the collection is an inbox
/// @param packets the facts of the possible packets
public record PacketGroup(StateSpace space, Optional<HostId> host, ImmutableIntArray packets) {
    /// The maximum number of packets whose subsets are enumerated.
    public static final int MAX_PACKETS = 16;

    /// Returns all packets of a type.
    public static PacketGroup of(StateSpace space, Class<?> message) {
        return sorted(space, Optional.empty(), packet -> message.isInstance(packet.message()));
    }

    /// Returns the packets to a host whose messages satisfy a condition.
    public static PacketGroup to(StateSpace space, HostId host, Predicate<Message> reads) {
        return sorted(
                space,
                Optional.of(host),
                packet -> packet.destination().equals(host) && reads.test(packet.message()));
    }

    private static PacketGroup sorted(
            StateSpace space, Optional<HostId> host, Predicate<Packet<?>> isIncluded) {
        var instance = space.instance();
        Comparator<Packet<?>> order =
                Comparator.<Packet<?>>comparingInt(p -> instance.indexOf(p.source()))
                        .thenComparingInt(p -> instance.indexOf(p.destination()))
                        .thenComparing(Packet::toString);
        var packetFacts =
                space.packets()
                        .boxed()
                        .filter(id -> isIncluded.test(space.packet(id)))
                        .sorted(Comparator.comparing(space::packet, order))
                        .toList();
        return new PacketGroup(space, host, ImmutableIntArray.copyOf(packetFacts));
    }

    /// Returns the [Packets] or [Inbox] of a state.
    ///
    /// @param isInFlight tests whether the packet with a given fact is in flight
    /// @param reversed whether to reverse the order of the packets
    @SuppressWarnings({"unchecked", "rawtypes"})
    public Object among(IntPredicate isInFlight, boolean reversed) {
        var presentPackets = new ArrayList<Packet<?>>();
        for (int i = 0; i < packets.length(); i++) {
            if (isInFlight.test(packets.get(i))) {
                presentPackets.add(space.packet(packets.get(i)));
            }
        }
        List orderedPackets = reversed ? presentPackets.reversed() : presentPackets;
        return host.isPresent()
                ? new Inbox<Message>(host.get(), orderedPackets)
                : new Packets<Message>(orderedPackets);
    }

    /// Returns the membership test of a subset, in which bit `i` stands for `packets[i]`.
    public static IntPredicate subset(ImmutableIntArray packets, int subsetMask) {
        return fact -> (subsetMask >>> packets.indexOf(fact) & 1) != 0;
    }
}
