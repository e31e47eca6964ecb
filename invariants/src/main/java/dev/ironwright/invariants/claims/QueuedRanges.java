package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Derives the values of a claim's [Queued] components from the network. Any packet can change
/// them, so caches and reductions treat such a component as a `PacketCopies<Message>`.
final class QueuedRanges {
    private record Ends(HostId source, HostId destination) {}

    private QueuedRanges() {}

    /// Returns the range of each component.
    ///
    /// @param observedValues has the network as the only value of each [Queued] component
    static Object[][] of(ClaimType claim, Object[][] observedValues) {
        var ranges = observedValues.clone();
        for (int i = 0; i < ranges.length; i++) {
            if (claim.components().get(i) instanceof Component.QueuedPackets(var messageType)) {
                assert ranges[i].length == 1;
                ranges[i] = packetsIn((PacketCopies<?>) ranges[i][0], messageType).toArray();
            }
        }
        return ranges;
    }

    private static List<Queued<?>> packetsIn(PacketCopies<?> network, Class<?> messageType) {
        var channels = new LinkedHashMap<Ends, List<Message>>();
        for (var packet : network) {
            channels.computeIfAbsent(
                            new Ends(packet.source(), packet.destination()), _ -> new ArrayList<>())
                    .add(packet.message());
        }
        var packets = new ArrayList<Queued<?>>();
        channels.forEach((ends, messages) -> {
            for (int i = 0; i < messages.size(); i++) {
                if (messageType.isInstance(messages.get(i))) {
                    packets.add(
                            new Queued<>(
                                    ends.source,
                                    ends.destination,
                                    messages.get(i),
                                    messages.subList(0, i),
                                    messages.subList(i + 1, messages.size())));
                }
            }
        });
        return packets;
    }
}
