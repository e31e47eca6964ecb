package dev.ironwright.workbench.explore.steps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A point in a manual exploration.
///
/// @param outOfBounds whether the execution has left the checked bounds
/// @param confinedToBounds whether steps that leave the checked bounds are withheld
/// @param unreceived the packets that no step has received since they were last sent, oldest first
/// @param lastSent the packets that the last step sent
public record Position(
        GlobalState state,
        boolean outOfBounds,
        boolean confinedToBounds,
        Interventions interventions,
        List<Packet<?>> unreceived,
        List<Packet<?>> lastSent) {

    /// Returns the position at the end of a trace.
    public static Position at(
            Trace trace,
            Instance instance,
            boolean outOfBounds,
            boolean confinedToBounds,
            Interventions interventions) {
        var initialPackets = trace.initial().network().stream().distinct().toList();
        var position =
                new Position(
                        trace.initial(),
                        outOfBounds,
                        confinedToBounds,
                        Interventions.NONE,
                        initialPackets,
                        initialPackets);
        for (var transition : trace.transitions()) {
            position = position.after(new Offer(transition, outOfBounds), instance);
        }
        return new Position(
                position.state,
                outOfBounds,
                confinedToBounds,
                interventions,
                position.unreceived,
                position.lastSent);
    }

    Position after(Offer offer, Instance instance) {
        var next = offer.transition().after();
        var packets = new LinkedHashSet<>(unreceived);
        if (instance.setup().network().consumes()) {
            packets.addAll(next.network());
            packets.retainAll(Set.copyOf(next.network()));
        } else {
            packets.removeIf(packet -> offer.reads(packet, instance));
            packets.addAll(offer.sent());
        }
        return new Position(
                next,
                offer.outOfBounds(),
                confinedToBounds,
                interventions.after(offer.transition().step()),
                List.copyOf(packets),
                offer.sent());
    }
}
