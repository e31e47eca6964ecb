package dev.ironwright.workbench.explore.steps;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.services.Exploration.ClaimResults;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Chooses consecutive steps for the user. An instance serves one run.
@FunctionalInterface
public interface Scheduler {
    /// The number of steps after which a run ends, although more are enabled.
    int MAX_STEPS = 500;

    /// The number of times that one click can fire a host's timeout.
    int MAX_TIMEOUTS = 5;

    /// A step of a run, and the result of the claims after it.
    record CheckedStep(Offer offer, ClaimResults claimResults) {}

    /// Returns the next step, or empty to end the run.
    Optional<Offer> next(AvailableSteps availableSteps);

    /// Takes steps until there is no next one, a claim is violated or the run is stopped.
    default List<CheckedStep> run(AvailableSteps start, Control control) {
        var steps = new ArrayList<CheckedStep>();
        var availableSteps = start;
        for (var next = next(availableSteps); next.isPresent(); next = next(availableSteps)) {
            steps.add(new CheckedStep(next.get(), availableSteps.evaluateClaimsAfter(next.get())));
            if (!steps.getLast().claimResults().violations().isEmpty()
                    || steps.size() == MAX_STEPS
                    || control.stopped()) {
                break;
            }
            try {
                availableSteps = availableSteps.after(next.get());
            } catch (MistakeException _) {
                break; // The error is reported when the user arrives in this state.
            }
        }
        return steps;
    }

    /// Takes the automatic steps: first the hosts' own, then deliveries in the order of sending. It
    /// never returns to an earlier state.
    static Scheduler untilQuiet() {
        var visitedStates = new HashSet<Object>();
        return availableSteps -> {
            visitedStates.add(Offer.observable(availableSteps.position().state()));
            return Stream.concat(
                            availableSteps.effectiveOffers().filter(it -> it.received().isEmpty()),
                            availableSteps.inFlight().stream()
                                    .flatMap(it -> it.deliveries().stream()))
                    .filter(it -> it.trigger() == Trigger.AUTOMATIC)
                    .filter(it ->
                            !visitedStates.contains(Offer.observable(it.transition().after())))
                    .findFirst();
        };
    }

    /// Like [#untilQuiet], but takes random steps if the model has no automatic action.
    static Scheduler forPlayback(RandomGenerator random) {
        return availableSteps -> {
            if (availableSteps.instance().model().actions().stream()
                    .anyMatch(it -> Offer.trigger(it.record()) == Trigger.AUTOMATIC)) {
                return untilQuiet().next(availableSteps);
            }
            var candidates = availableSteps.effectiveOffers().toList();
            return candidates.isEmpty()
                    ? Optional.empty()
                    : Optional.of(candidates.get(random.nextInt(candidates.size())));
        };
    }

    /// Delivers the packets that are in flight at the start, but not those sent in response.
    static Scheduler deliverAll(AvailableSteps start) {
        var packets = new ArrayList<Packet<?>>();
        for (var pendingPacket : start.inFlight()) {
            start.position().state().network().stream()
                    .filter(pendingPacket.packet()::equals)
                    .forEach(packets::add);
        }
        return availableSteps -> {
            var next =
                    availableSteps.inFlight().stream()
                            .filter(it ->
                                    packets.contains(it.packet()) && !it.deliveries().isEmpty())
                            .findFirst();
            next.ifPresent(it -> packets.remove(it.packet()));
            return next.map(it -> it.deliveries().getFirst());
        };
    }

    /// Lets time pass at a host until it reacts: it sends a packet, or can take a new step. Some
    /// protocols suspect a leader only at the second timeout.
    static Scheduler fireTimeouts(HostId host, AvailableSteps start) {
        Function<AvailableSteps, List<Offer>> steps =
                availableSteps ->
                        availableSteps
                                .effectiveOffers()
                                .filter(it -> it.host().equals(Optional.of(host)))
                                .toList();
        ToLongFunction<AvailableSteps> countOtherSteps =
                availableSteps ->
                        steps.apply(availableSteps).stream()
                                .filter(it -> it.trigger() != Trigger.TIMEOUT)
                                .count();
        var firedTimeouts = new ArrayList<Offer>();
        return availableSteps -> {
            if (!firedTimeouts.isEmpty()
                    && (firedTimeouts.size() == MAX_TIMEOUTS
                            || !firedTimeouts.getLast().sent().isEmpty()
                            || countOtherSteps.applyAsLong(availableSteps)
                                    > countOtherSteps.applyAsLong(start))) {
                return Optional.empty();
            }
            // A retransmission changes nothing on a duplicating network, but restores dropped
            // packets.
            var next =
                    Stream.concat(
                                    steps.apply(availableSteps).stream(),
                                    availableSteps.offers().stream()
                                            .filter(it -> !it.sent().isEmpty()))
                            .filter(it ->
                                    it.trigger() == Trigger.TIMEOUT
                                            && it.host().equals(Optional.of(host)))
                            .findFirst();
            next.ifPresent(firedTimeouts::add);
            return next;
        };
    }
}
