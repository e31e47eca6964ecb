package dev.ironwright.workbench.explore.steps;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A point in a manual exploration.
///
/// @param outOfBounds whether the execution has left the checked bounds
/// @param confinedToBounds whether steps that leave the checked bounds are withheld
/// @param unreceivedPackets the packets that no step has received since they were last sent,
///     oldest first
/// @param lastSentPackets the packets that the last step sent
/// @param settledPackets the packets that were refused or unused before a fault cut their route
/// @param receipts the actions that have received each packet since it was last sent
public record ExplorationPosition(
        GlobalState state,
        boolean outOfBounds,
        boolean confinedToBounds,
        UserInterventions interventions,
        List<Packet<?>> unreceivedPackets,
        List<Packet<?>> lastSentPackets,
        Set<Packet<?>> settledPackets,
        Set<Receipt> receipts) {

    /// A packet, and an action that has received it individually rather than in an inbox. The
    /// action's parameters are omitted, because a later clock does not make a packet new.
    public record Receipt(Packet<?> packet, Class<?> action) {
        static Optional<Receipt> of(EnabledStep step) {
            return step.transition().step() instanceof Step.Taken taken
                    ? taken.received().map(it -> new Receipt(it, taken.action().getClass()))
                    : Optional.empty();
        }
    }

    /// Returns the position at the end of an execution.
    public static ExplorationPosition atEndOf(
            ManualExecution execution, boolean outOfBounds, boolean confinedToBounds) {
        var trace = execution.trace();
        var initialPackets = trace.initial().network().stream().distinct().toList();
        var position =
                new ExplorationPosition(
                                trace.initial(),
                                outOfBounds,
                                confinedToBounds,
                                UserInterventions.NONE,
                                initialPackets,
                                initialPackets,
                                Set.of(),
                                Set.of())
                        .withFaultsOf(execution, 0);
        for (int i = 1; i < trace.length(); i++) {
            var step = new EnabledStep(trace.transitions().get(i - 1), outOfBounds);
            position = position.afterStep(step, execution.instance()).withFaultsOf(execution, i);
        }
        return position;
    }

    private ExplorationPosition withFaultsOf(ManualExecution execution, int stateIndex) {
        var faults = execution.interventionsByState().get(stateIndex);
        if (faults.equals(interventions)) {
            return this;
        }
        var settled =
                unreceivedPackets.stream()
                        .filter(it ->
                                execution.interruptsAt(stateIndex, it)
                                        ? execution.isSettledBeforeFaultAt(stateIndex, it)
                                        : settledPackets.contains(it))
                        .collect(Collectors.<Packet<?>>toSet());
        return new ExplorationPosition(
                state,
                outOfBounds,
                confinedToBounds,
                faults,
                unreceivedPackets,
                lastSentPackets,
                settled,
                receipts);
    }

    /// Returns true if the step's action has already received its packet, so that the network
    /// must duplicate the packet.
    boolean isRedelivery(EnabledStep step) {
        return Receipt.of(step)
                .filter(it -> receipts.contains(it) && !unreceivedPackets.contains(it.packet()))
                .isPresent();
    }

    ExplorationPosition afterStep(EnabledStep enabledStep, Instance instance) {
        var nextState = enabledStep.transition().after();
        var remainingPackets = new LinkedHashSet<>(unreceivedPackets);
        if (instance.setup().network().consumes()) {
            remainingPackets.addAll(nextState.network());
            remainingPackets.retainAll(Set.copyOf(nextState.network()));
        } else {
            remainingPackets.removeIf(packet ->
                    enabledStep.readsPacket(packet, instance)
                            && (enabledStep.receivedPacket().isPresent()
                                    || interventions.blockReason(packet).isEmpty()));
            remainingPackets.addAll(enabledStep.sentPackets());
        }
        var nextReceipts = new HashSet<>(receipts);
        Receipt.of(enabledStep).ifPresent(nextReceipts::add);
        nextReceipts.removeIf(it -> enabledStep.sentPackets().contains(it.packet()));
        return new ExplorationPosition(
                nextState,
                enabledStep.outOfBounds(),
                confinedToBounds,
                interventions.afterStep(enabledStep.transition().step()),
                List.copyOf(remainingPackets),
                enabledStep.sentPackets(),
                Sets.difference(settledPackets, Set.copyOf(enabledStep.sentPackets()))
                        .immutableCopy(),
                Collections.unmodifiableSet(nextReceipts));
    }
}
