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
    Optional<Offer> next(Situation situation);

    /// Takes steps until there is no next one, a claim is violated or the run is stopped.
    default List<CheckedStep> run(Situation start, Control control) {
        var steps = new ArrayList<CheckedStep>();
        var situation = start;
        for (var next = next(situation); next.isPresent(); next = next(situation)) {
            steps.add(new CheckedStep(next.get(), situation.evaluateClaimsAfter(next.get())));
            if (!steps.getLast().claimResults().violations().isEmpty()
                    || steps.size() == MAX_STEPS
                    || control.stopped()) {
                break;
            }
            try {
                situation = situation.after(next.get());
            } catch (MistakeException _) {
                break; // The error is reported when the user arrives in this state.
            }
        }
        return steps;
    }

    /// Takes the automatic steps: first the hosts' own, then deliveries in the order of sending. It
    /// never returns to an earlier state.
    static Scheduler untilQuiet() {
        var seen = new HashSet<Object>();
        return situation -> {
            seen.add(Offer.observable(situation.position().state()));
            return Stream.concat(
                            situation.effectiveOffers().filter(it -> it.received().isEmpty()),
                            situation.inFlight().stream().flatMap(it -> it.deliveries().stream()))
                    .filter(it -> it.trigger() == Trigger.AUTOMATIC)
                    .filter(it -> !seen.contains(Offer.observable(it.transition().after())))
                    .findFirst();
        };
    }

    /// Like [#untilQuiet], but takes random steps if the model has no automatic action.
    static Scheduler playing(RandomGenerator random) {
        return situation -> {
            if (situation.instance().model().actions().stream()
                    .anyMatch(it -> Offer.trigger(it.record()) == Trigger.AUTOMATIC)) {
                return untilQuiet().next(situation);
            }
            var candidates = situation.effectiveOffers().toList();
            return candidates.isEmpty()
                    ? Optional.empty()
                    : Optional.of(candidates.get(random.nextInt(candidates.size())));
        };
    }

    /// Delivers the packets that are in flight at the start, but not those sent in response.
    static Scheduler deliveringAll(Situation start) {
        var packets = new ArrayList<Packet<?>>();
        for (var flight : start.inFlight()) {
            start.position().state().network().stream()
                    .filter(flight.packet()::equals)
                    .forEach(packets::add);
        }
        return situation -> {
            var next =
                    situation.inFlight().stream()
                            .filter(it ->
                                    packets.contains(it.packet()) && !it.deliveries().isEmpty())
                            .findFirst();
            next.ifPresent(it -> packets.remove(it.packet()));
            return next.map(it -> it.deliveries().getFirst());
        };
    }

    /// Lets time pass at a host until it reacts: it sends a packet, or can take a new step. Some
    /// protocols suspect a leader only at the second timeout.
    static Scheduler timingOut(HostId host, Situation start) {
        Function<Situation, List<Offer>> steps =
                situation ->
                        situation
                                .effectiveOffers()
                                .filter(it -> it.host().equals(Optional.of(host)))
                                .toList();
        ToLongFunction<Situation> countOtherSteps =
                situation ->
                        steps.apply(situation).stream()
                                .filter(it -> it.trigger() != Trigger.TIMEOUT)
                                .count();
        var fired = new ArrayList<Offer>();
        return situation -> {
            if (!fired.isEmpty()
                    && (fired.size() == MAX_TIMEOUTS
                            || !fired.getLast().sent().isEmpty()
                            || countOtherSteps.applyAsLong(situation)
                                    > countOtherSteps.applyAsLong(start))) {
                return Optional.empty();
            }
            // A retransmission changes nothing on a duplicating network, but restores dropped
            // packets.
            var next =
                    Stream.concat(
                                    steps.apply(situation).stream(),
                                    situation.offers().stream().filter(it -> !it.sent().isEmpty()))
                            .filter(it ->
                                    it.trigger() == Trigger.TIMEOUT
                                            && it.host().equals(Optional.of(host)))
                            .findFirst();
            next.ifPresent(fired::add);
            return next;
        };
    }
}
