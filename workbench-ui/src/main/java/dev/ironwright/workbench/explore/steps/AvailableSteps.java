package dev.ironwright.workbench.explore.steps;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.explore.PossibleSteps;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.Inboxes;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The steps that the user can take at a position, and those that are withheld.
public final class AvailableSteps {
    private final ExploredModel exploredModel;
    private final ExplorationPosition position;
    private final List<EnabledStep> enabledSteps = new ArrayList<>();
    private final Map<EnabledStep, String> blockReasonByStep = new LinkedHashMap<>();

    /// A packet to show between the hosts.
    ///
    /// @param deliverySteps the offered steps that receive it and have an effect
    /// @param blockReason why there is no delivery, or an empty string
    /// @param statusText the model's refusal, `arrived`, or an empty string
    public record PendingPacket(
            Packet<?> packet,
            List<EnabledStep> deliverySteps,
            String blockReason,
            String statusText,
            boolean isRefused) {}

    public AvailableSteps(ExploredModel exploredModel, ExplorationPosition position) {
        this.exploredModel = exploredModel;
        this.position = position;
        var offers =
                exploredModel
                        .possibleSteps()
                        .offersAt(
                                new PossibleSteps.Position(
                                        position.state(),
                                        position.outOfBounds(),
                                        position.interventions()));
        for (var offer : offers) {
            var step = EnabledStep.of(offer);
            var blockReason =
                    position.confinedToBounds() && offer.outOfBounds()
                            ? Optional.of("it leaves the checked bounds")
                            : offer.blockReason();
            blockReason.ifPresentOrElse(
                    reason -> blockReasonByStep.put(step, reason), () -> enabledSteps.add(step));
        }
    }

    public ExplorationPosition position() {
        return position;
    }

    public Instance instance() {
        return exploredModel.instance(position.outOfBounds());
    }

    /// Returns the steps that the user can take, starting with those within the checked bounds.
    public List<EnabledStep> enabledSteps() {
        return Collections.unmodifiableList(enabledSteps);
    }

    /// Returns the offered steps that change the state.
    public Stream<EnabledStep> stateChangingSteps() {
        return enabledSteps.stream().filter(it -> it.changesState(position.state()));
    }

    /// Returns the steps that change the state without a duplicate of a packet. Duplication is a
    /// fault of the network, so only the user chooses it.
    Stream<EnabledStep> stepsWithoutDuplicates() {
        return stateChangingSteps().filter(it -> !position.isRedelivery(it));
    }

    /// Returns the steps that change the state by receiving a packet again.
    public List<EnabledStep> redeliveries() {
        return stateChangingSteps().filter(position::isRedelivery).toList();
    }

    /// Returns true if no automatic step changes the state, other than a redelivery.
    public boolean isQuiet() {
        return stepsWithoutDuplicates().noneMatch(it -> it.trigger() == Trigger.AUTOMATIC);
    }

    /// Returns the actions that the user withholds, followed by those that the model disables.
    public List<Disabled> disabledActions() {
        var disabledActions = new ArrayList<Disabled>();
        blockReasonByStep.forEach((enabledStep, reason) ->
                ExploredModel.toDisabledAction(enabledStep, reason)
                        .ifPresent(disabledActions::add));
        var modelEnabledSteps =
                Stream.concat(enabledSteps.stream(), blockReasonByStep.keySet().stream()).toList();
        disabledActions.addAll(
                exploredModel.disabledActions(
                        position.state(), position.outOfBounds(), modelEnabledSteps));
        return disabledActions;
    }

    /// Returns the packets in flight, oldest first. A duplicating network retains every packet, so
    /// older ones are omitted unless an action that has not received them yet acts on them.
    public List<PendingPacket> packetsInFlight() {
        var stateChangingSteps = stepsWithoutDuplicates().toList();
        var blockedSteps =
                blockReasonByStep.keySet().stream()
                        .filter(it ->
                                it.changesState(position.state()) && !position.isRedelivery(it))
                        .toList();
        var packets = packetsNeededAgain(stateChangingSteps, blockedSteps);
        packets.addAll(position.unreceivedPackets());
        var pendingPackets = new ArrayList<PendingPacket>();
        for (var packet : packets) {
            var blockReason = position.interventions().blockReason(packet);
            var deliverySteps =
                    stateChangingSteps.stream()
                            .filter(it ->
                                    blockReason.isEmpty() && it.readsPacket(packet, instance()))
                            .toList();
            var withheldReason =
                    blockedSteps.stream()
                            .filter(it -> it.readsPacket(packet, instance()))
                            .findFirst()
                            .map(blockReasonByStep::get);
            boolean shouldListPacket =
                    !deliverySteps.isEmpty()
                            || withheldReason.isPresent()
                            || position.lastSentPackets().contains(packet)
                            || instance().setup().network().consumes();
            if (shouldListPacket && !position.interventions().droppedPackets().contains(packet)) {
                var reason =
                        blockReason
                                .or(() -> withheldReason)
                                .orElse(packet.destination() + " does not act on it now");
                pendingPackets.add(
                        new PendingPacket(
                                packet,
                                deliverySteps,
                                deliverySteps.isEmpty() ? reason : "",
                                position.interventions().arrivedPackets().contains(packet)
                                        ? "arrived"
                                        : "",
                                false));
            }
        }
        return pendingPackets;
    }

    /// Returns the packets that an earlier step has read, but on which another step now acts. For
    /// example, an inbox may hold a packet for a later view than the one whose quorum was counted.
    private Set<Packet<?>> packetsNeededAgain(
            List<EnabledStep> offered, List<EnabledStep> blocked) {
        var packets = new LinkedHashSet<Packet<?>>();
        var faults = position.interventions();
        Stream.concat(offered.stream(), blocked.stream())
                .forEach(it -> it.receivedPacket().ifPresent(packets::add));
        Predicate<Packet<?>> hasArrived = it -> faults.blockReason(it).isEmpty();
        for (var step : offered) {
            if (step.trigger() == Trigger.AUTOMATIC
                    && step.receivedPacket().isEmpty()
                    && position.unreceivedPackets().stream()
                            .filter(hasArrived)
                            .noneMatch(it -> step.readsPacket(it, instance()))) {
                packets.addAll(
                        Inboxes.packetsUsed(
                                instance(),
                                position.state(),
                                step.transition().step(),
                                hasArrived));
            }
        }
        position.unreceivedPackets().forEach(packets::remove);
        return packets;
    }

    /// Returns the packets in flight or behind a fault, followed by the refused ones, newest
    /// first. Slower than [#packetsInFlight], because it evaluates the disabled actions.
    public List<PendingPacket> packetsInFlightOrRefused() {
        var refusalsByPacket = exploredModel.findRefusals(position.state(), position.outOfBounds());
        var pendingByPacket = new LinkedHashMap<Packet<?>, PendingPacket>();
        packetsInFlight().forEach(it -> pendingByPacket.put(it.packet(), it));
        var interventions = position.interventions();
        for (var packet : packetsBehindNetworkFaults()) {
            pendingByPacket.putIfAbsent(
                    packet,
                    new PendingPacket(
                            packet,
                            List.of(),
                            interventions.blockReason(packet).orElseThrow(),
                            "",
                            false));
        }
        for (var packet : position.unreceivedPackets().reversed()) {
            var refusal = refusalsByPacket.get(packet);
            boolean hasArrived =
                    position.settledPackets().contains(packet)
                            || interventions.blockReason(packet).isEmpty()
                                    && !interventions.stoppedHosts().contains(packet.destination());
            if (refusal != null
                    && hasArrived
                    && !interventions.droppedPackets().contains(packet)
                    && (pendingByPacket.containsKey(packet) || !refusal.waitsInInbox())) {
                pendingByPacket.putLast(
                        packet,
                        new PendingPacket(
                                packet,
                                List.of(),
                                refusal.describe(),
                                refusal.describe(),
                                !refusal.waitsInInbox()));
            }
        }
        return List.copyOf(pendingByPacket.values());
    }

    /// Returns the unreceived packets that wait behind an isolation, partition or cut link.
    public List<Packet<?>> packetsBehindNetworkFaults() {
        var interventions = position.interventions();
        return position.unreceivedPackets().stream()
                .filter(packet -> !interventions.droppedPackets().contains(packet))
                .filter(packet -> !position.settledPackets().contains(packet))
                .filter(packet -> interventions.blockReason(packet).isPresent())
                .toList();
    }

    /// Returns the periodic steps that send a dropped packet again, over a route that is open.
    Stream<EnabledStep> retransmissions() {
        var faults = position.interventions();
        Predicate<Packet<?>> isRestored =
                it ->
                        faults.droppedPackets().contains(it)
                                && faults.networkFaults().blockReason(it).isEmpty();
        return enabledSteps.stream()
                .filter(it -> it.trigger() == Trigger.PERIODIC)
                .filter(it -> it.sentPackets().stream().anyMatch(isRestored));
    }

    /// Returns the actions that a host might ever take, or those of no host, in the model's order.
    public List<ActionType> possibleActions(Optional<HostId> host) {
        if (host.isPresent()) {
            return exploredModel.possibleActions(host.get());
        }
        return exploredModel.instance(true).actions().stream()
                .filter(it -> it.type().isOfNoHost())
                .map(Instance.BoundAction::type)
                .distinct()
                .toList();
    }

    /// Returns the deliverable packets that only a manual action receives.
    public List<Packet<?>> packetsAwaitingManualAction() {
        return packetsInFlight().stream()
                .filter(it -> !it.deliverySteps().isEmpty())
                .filter(it ->
                        it.deliverySteps().stream()
                                .allMatch(step -> step.trigger() != Trigger.AUTOMATIC))
                .<Packet<?>>map(PendingPacket::packet)
                .toList();
    }

    /// Returns the enabled step with this transition. A transition that was chosen in an earlier
    /// state stands for the only step with the same host, action and packet, if that has an effect.
    public Optional<EnabledStep> findStep(Trace.Transition chosen) {
        return enabledSteps.stream()
                .filter(it -> it.transition().equals(chosen))
                .findFirst()
                .or(() -> {
                    var key = choiceOf(chosen.step());
                    var matches =
                            stateChangingSteps()
                                    .filter(it -> choiceOf(it.transition().step()).equals(key))
                                    .toList();
                    return matches.stream().filter(_ -> matches.size() == 1).findFirst();
                });
    }

    private Object choiceOf(Step step) {
        return step instanceof Step.Taken it
                ? List.of(
                        it.host(),
                        CallFormatter.of(instance()).formatCall(it.action()),
                        it.received())
                : step;
    }

    /// Returns the model's own step that drops a packet, if there is one.
    public Optional<EnabledStep> findDropStep(Packet<?> packet) {
        return enabledSteps.stream()
                .filter(it ->
                        it.transition().step() instanceof Step.Drop drop
                                && drop.packet().equals(packet))
                .findFirst();
    }

    AvailableSteps afterStep(EnabledStep enabledStep) {
        return new AvailableSteps(exploredModel, position.afterStep(enabledStep, instance()));
    }

    /// Evaluates the claims after a step.
    ClaimResults evaluateClaimsAfter(EnabledStep enabledStep) {
        return exploredModel
                .exploration(enabledStep.outOfBounds())
                .evaluateClaims(new Trace(position.state(), List.of(enabledStep.transition())));
    }
}
