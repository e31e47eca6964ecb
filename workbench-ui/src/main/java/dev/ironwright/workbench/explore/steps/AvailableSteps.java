package dev.ironwright.workbench.explore.steps;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
        var successorSteps = exploredModel.enabledSteps(position.state(), position.outOfBounds());
        var unblockedOutcomes = Suppliers.memoize(this::outcomesWithoutBlockedPackets);
        for (var enabledStep : successorSteps) {
            blockReason(enabledStep, unblockedOutcomes)
                    .ifPresentOrElse(
                            reason -> blockReasonByStep.put(enabledStep, reason),
                            () -> enabledSteps.add(enabledStep));
        }
    }

    private Optional<String> blockReason(
            EnabledStep enabledStep, Supplier<Set<Object>> unblockedOutcomes) {
        var step = enabledStep.transition().step();
        if (position.confinedToBounds() && enabledStep.outOfBounds()) {
            return Optional.of("it leaves the checked bounds");
        }
        if (step instanceof Step.Environmental) {
            return Optional.empty();
        }
        var stoppedHost =
                position.interventions().stoppedHosts().stream()
                        .filter(host -> involvesHost(enabledStep, host))
                        .findFirst();
        if (stoppedHost.isPresent()) {
            return Optional.of(stoppedHost.get() + " is stopped");
        }
        var packetBlockReason =
                position.state().network().stream()
                        .flatMap(packet ->
                                position
                                        .interventions()
                                        .blockReason(packet)
                                        .filter(_ -> enabledStep.readsPacket(packet, instance()))
                                        .stream())
                        .findFirst();
        // An action over an inbox may not need the packets that are blocked.
        return packetBlockReason.filter(_ ->
                enabledStep.receivedPacket().isPresent()
                        || !unblockedOutcomes.get().contains(outcomeKey(enabledStep)));
    }

    private boolean involvesHost(EnabledStep enabledStep, HostId host) {
        int hostIndex = instance().indexOf(host);
        return enabledStep.actingHost().filter(host::equals).isPresent()
                || !position.state()
                        .hosts()
                        .get(hostIndex)
                        .equals(enabledStep.transition().after().hosts().get(hostIndex));
    }

    /// Returns the outcomes of the steps that are enabled in a copy of the current state
    /// without the packets whose delivery the user has blocked.
    private Set<Object> outcomesWithoutBlockedPackets() {
        var state = position.state();
        var unblockedPackets =
                state.network().stream()
                        .filter(it -> position.interventions().blockReason(it).isEmpty())
                        .toList();
        var filteredState =
                new GlobalState(
                        state.hosts(),
                        unblockedPackets,
                        state.shared(),
                        state.ghost(),
                        state.environment());
        return exploredModel.enabledSteps(filteredState, position.outOfBounds()).stream()
                .map(AvailableSteps::outcomeKey)
                .collect(Collectors.toSet());
    }

    private static Object outcomeKey(EnabledStep enabledStep) {
        return List.of(enabledStep.transition().step(), enabledStep.transition().after().hosts());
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
    /// those that were received are omitted, as are older ones whose delivery would have no effect.
    public List<PendingPacket> packetsInFlight() {
        var stateChangingSteps = stateChangingSteps().toList();
        var blockedSteps =
                blockReasonByStep.keySet().stream()
                        .filter(it -> it.changesState(position.state()))
                        .toList();
        var pendingPackets = new ArrayList<PendingPacket>();
        for (var packet : position.unreceivedPackets()) {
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
