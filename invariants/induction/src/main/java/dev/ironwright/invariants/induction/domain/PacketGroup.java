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
/// @param destination the destination, if the collection is an inbox
/// @param packetFactIds the facts of the possible packets
public record PacketGroup(
        StateSpace stateSpace, Optional<HostId> destination, ImmutableIntArray packetFactIds) {
    /// The maximum number of packets whose subsets are enumerated.
    public static final int MAX_ENUMERATED_PACKETS = 16;

    /// The remedy for code that needs the subsets of more packets.
    public static final String ENUMERATION_ADVICE =
            "Choose smaller bounds, or read the packets only with filter, map,"
                    + " distinct, count, anyMatch, allMatch or"
                    + " noneMatch, using functions that neither throw nor capture mutable"
                    + " values.";

    /// Returns all packets of a type.
    public static PacketGroup ofMessageType(StateSpace stateSpace, Class<?> messageType) {
        return sortedMatching(
                stateSpace, Optional.empty(), packet -> messageType.isInstance(packet.message()));
    }

    /// Returns the packets to a host whose messages satisfy a condition.
    public static PacketGroup addressedTo(
            StateSpace stateSpace, HostId destination, Predicate<Message> messageFilter) {
        return sortedMatching(
                stateSpace,
                Optional.of(destination),
                packet ->
                        packet.destination().equals(destination)
                                && messageFilter.test(packet.message()));
    }

    private static PacketGroup sortedMatching(
            StateSpace stateSpace, Optional<HostId> destination, Predicate<Packet<?>> isIncluded) {
        var instance = stateSpace.instance();
        Comparator<Packet<?>> packetOrder =
                Comparator.<Packet<?>>comparingInt(packet -> instance.indexOf(packet.source()))
                        .thenComparingInt(packet -> instance.indexOf(packet.destination()))
                        .thenComparing(Packet::toString);
        var sortedFactIds =
                stateSpace
                        .packetFactIds()
                        .boxed()
                        .filter(factId -> isIncluded.test(stateSpace.packetOfFact(factId)))
                        .sorted(Comparator.comparing(stateSpace::packetOfFact, packetOrder))
                        .toList();
        return new PacketGroup(stateSpace, destination, ImmutableIntArray.copyOf(sortedFactIds));
    }

    /// Returns the [Packets] or [Inbox] of a state.
    ///
    /// @param isInFlight tests whether the packet with a given fact is in flight
    /// @param reversesOrder whether to reverse the order of the packets
    public Object toModelCollection(IntPredicate isInFlight, boolean reversesOrder) {
        var presentPackets = new ArrayList<Packet<?>>();
        for (int i = 0; i < packetFactIds.length(); i++) {
            if (isInFlight.test(packetFactIds.get(i))) {
                presentPackets.add(stateSpace.packetOfFact(packetFactIds.get(i)));
            }
        }
        return toModelCollection(reversesOrder ? presentPackets.reversed() : presentPackets);
    }

    /// Returns the [Packets] or [Inbox] with these packets.
    @SuppressWarnings("unchecked")
    public Object toModelCollection(List<?> packets) {
        var orderedPackets = (List<Packet<Message>>) packets;
        return destination.isPresent()
                ? new Inbox<Message>(destination.get(), orderedPackets)
                : new Packets<Message>(orderedPackets);
    }

    /// Returns the membership test of a subset, in which bit `i` stands for `packetFactIds[i]`.
    public static IntPredicate subsetPredicate(ImmutableIntArray packetFactIds, int subsetMask) {
        return factId -> (subsetMask >>> packetFactIds.indexOf(factId) & 1) != 0;
    }
}
