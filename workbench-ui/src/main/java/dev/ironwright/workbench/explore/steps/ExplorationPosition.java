package dev.ironwright.workbench.explore.steps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.intervention.UserInterventions;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A point in a manual exploration.
///
/// @param outOfBounds whether the execution has left the checked bounds
/// @param confinedToBounds whether steps that leave the checked bounds are withheld
/// @param unreceivedPackets the packets that no step has received since they were last sent,
///     oldest first
/// @param lastSentPackets the packets that the last step sent
public record ExplorationPosition(
        GlobalState state,
        boolean outOfBounds,
        boolean confinedToBounds,
        UserInterventions interventions,
        List<Packet<?>> unreceivedPackets,
        List<Packet<?>> lastSentPackets) {

    /// Returns the position at the end of a trace.
    public static ExplorationPosition atEndOf(
            Trace trace,
            Instance instance,
            boolean outOfBounds,
            boolean confinedToBounds,
            UserInterventions interventions) {
        var initialPackets = trace.initial().network().stream().distinct().toList();
        var position =
                new ExplorationPosition(
                        trace.initial(),
                        outOfBounds,
                        confinedToBounds,
                        UserInterventions.NONE,
                        initialPackets,
                        initialPackets);
        for (var transition : trace.transitions()) {
            position = position.afterStep(new EnabledStep(transition, outOfBounds), instance);
        }
        return new ExplorationPosition(
                position.state,
                outOfBounds,
                confinedToBounds,
                interventions,
                position.unreceivedPackets,
                position.lastSentPackets);
    }

    ExplorationPosition afterStep(EnabledStep enabledStep, Instance instance) {
        var nextState = enabledStep.transition().after();
        var remainingPackets = new LinkedHashSet<>(unreceivedPackets);
        if (instance.setup().network().consumes()) {
            remainingPackets.addAll(nextState.network());
            remainingPackets.retainAll(Set.copyOf(nextState.network()));
        } else {
            remainingPackets.removeIf(packet -> enabledStep.readsPacket(packet, instance));
            remainingPackets.addAll(enabledStep.sentPackets());
        }
        return new ExplorationPosition(
                nextState,
                enabledStep.outOfBounds(),
                confinedToBounds,
                interventions.afterStep(enabledStep.transition().step()),
                List.copyOf(remainingPackets),
                enabledStep.sentPackets());
    }
}
