package dev.ironwright.workbench.explore.steps;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.services.Exploration.ClaimResults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that the user can take at a position, and those that are withheld.
public final class AvailableSteps {
    private final ExploredModel model;
    private final Position position;
    private final List<Offer> offers = new ArrayList<>();
    private final Map<Offer, String> blockReasonByStep = new LinkedHashMap<>();

    /// A packet to show between the hosts.
    ///
    /// @param deliveries the offered steps that receive it and have an effect
    /// @param blockReason why there is no delivery, or an empty string
    public record PendingPacket(Packet<?> packet, List<Offer> deliveries, String blockReason) {}

    public AvailableSteps(ExploredModel model, Position position) {
        this.model = model;
        this.position = position;
        var successors = model.successors(position.state(), position.outOfBounds());
        var unblockedEffects = Suppliers.memoize(this::effectsWithoutBlockedPackets);
        for (var offer : successors) {
            blockReason(offer, unblockedEffects)
                    .ifPresentOrElse(
                            reason -> blockReasonByStep.put(offer, reason),
                            () -> offers.add(offer));
        }
    }

    private Optional<String> blockReason(Offer offer, Supplier<Set<Object>> unblockedEffects) {
        var step = offer.transition().step();
        if (position.confinedToBounds() && offer.outOfBounds()) {
            return Optional.of("it leaves the checked bounds");
        }
        if (step instanceof Step.Environmental) {
            return Optional.empty();
        }
        var stoppedHost =
                position.interventions().stopped().stream()
                        .filter(host -> involvesHost(offer, host))
                        .findFirst();
        if (stoppedHost.isPresent()) {
            return Optional.of(stoppedHost.get() + " is stopped");
        }
        var blocked =
                position.state().network().stream()
                        .flatMap(packet ->
                                position
                                        .interventions()
                                        .blockReason(packet)
                                        .filter(_ -> offer.reads(packet, instance()))
                                        .stream())
                        .findFirst();
        // An action over an inbox may not need the packets that are blocked.
        return blocked.filter(_ ->
                offer.received().isPresent()
                        || !unblockedEffects.get().contains(outcomeKey(offer)));
    }

    private boolean involvesHost(Offer offer, HostId host) {
        int index = instance().indexOf(host);
        return offer.host().filter(host::equals).isPresent()
                || !position.state()
                        .hosts()
                        .get(index)
                        .equals(offer.transition().after().hosts().get(index));
    }

    /// Returns the outcomes of all steps that would still be enabled if the packets that the
    /// user has blocked were removed from the network.
    private Set<Object> effectsWithoutBlockedPackets() {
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
        return model.successors(filteredState, position.outOfBounds()).stream()
                .map(AvailableSteps::outcomeKey)
                .collect(Collectors.toSet());
    }

    private static Object outcomeKey(Offer offer) {
        return List.of(offer.transition().step(), offer.transition().after().hosts());
    }

    public Position position() {
        return position;
    }

    public Instance instance() {
        return model.instance(position.outOfBounds());
    }

    /// Returns the steps that the user can take, starting with those within the checked bounds.
    public List<Offer> offers() {
        return Collections.unmodifiableList(offers);
    }

    /// Returns the offered steps that change the state.
    public Stream<Offer> effectiveOffers() {
        return offers.stream().filter(it -> it.changes(position.state()));
    }

    /// Returns the actions that the user withholds, followed by those that the model disables.
    public List<Disabled> disabled() {
        var disabled = new ArrayList<Disabled>();
        blockReasonByStep.forEach((offer, reason) ->
                ExploredModel.asDisabled(offer, reason).ifPresent(disabled::add));
        var enabled = Stream.concat(offers.stream(), blockReasonByStep.keySet().stream()).toList();
        disabled.addAll(model.disabled(position.state(), position.outOfBounds(), enabled));
        return disabled;
    }

    /// Returns the packets in flight, oldest first. A duplicating network retains every packet, so
    /// those that were received are omitted, as are older ones whose delivery would have no effect.
    public List<PendingPacket> inFlight() {
        var effectiveOffers = effectiveOffers().toList();
        var blocked =
                blockReasonByStep.keySet().stream()
                        .filter(it -> it.changes(position.state()))
                        .toList();
        var pendingPackets = new ArrayList<PendingPacket>();
        for (var packet : position.unreceived()) {
            var blockReason = position.interventions().blockReason(packet);
            var deliveries =
                    effectiveOffers.stream()
                            .filter(it -> blockReason.isEmpty() && it.reads(packet, instance()))
                            .toList();
            var withheldReason =
                    blocked.stream()
                            .filter(it -> it.reads(packet, instance()))
                            .findFirst()
                            .map(blockReasonByStep::get);
            boolean shouldList =
                    !deliveries.isEmpty()
                            || withheldReason.isPresent()
                            || position.lastSent().contains(packet)
                            || instance().setup().network().consumes();
            if (shouldList && !position.interventions().dropped().contains(packet)) {
                var reason =
                        blockReason
                                .or(() -> withheldReason)
                                .orElse(packet.destination() + " does not act on it now");
                pendingPackets.add(
                        new PendingPacket(packet, deliveries, deliveries.isEmpty() ? reason : ""));
            }
        }
        return pendingPackets;
    }

    /// Returns the model's own step that drops a packet, if there is one.
    public Optional<Offer> dropStep(Packet<?> packet) {
        return offers.stream()
                .filter(it ->
                        it.transition().step() instanceof Step.Drop drop
                                && drop.packet().equals(packet))
                .findFirst();
    }

    AvailableSteps after(Offer offer) {
        return new AvailableSteps(model, position.after(offer, instance()));
    }

    /// Evaluates the claims after a step.
    ClaimResults evaluateClaimsAfter(Offer offer) {
        return model.exploration(offer.outOfBounds())
                .evaluateClaims(new Trace(position.state(), List.of(offer.transition())));
    }
}
