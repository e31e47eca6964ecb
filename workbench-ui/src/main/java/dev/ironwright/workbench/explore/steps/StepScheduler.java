package dev.ironwright.workbench.explore.steps;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Chooses consecutive steps for the user. An instance serves one run.
@FunctionalInterface
public interface StepScheduler {
    /// The number of steps after which a run ends, although more are enabled.
    int MAX_STEPS_PER_RUN = 500;

    /// The number of times that one click can fire a host's timeout.
    int MAX_TIMEOUTS_PER_CLICK = 5;

    /// A step of a run, and the result of the claims after it.
    record CheckedStep(EnabledStep enabledStep, ClaimResults claimResults) {}

    /// The steps of a run.
    ///
    /// @param finalSteps what is available after the run, if the scheduler has ended it
    record RunResult(List<CheckedStep> takenSteps, Optional<AvailableSteps> finalSteps) {}

    /// Returns the next step, or empty to end the run.
    Optional<EnabledStep> chooseNextStep(AvailableSteps availableSteps);

    /// Takes steps until there is no next one, a claim is violated or the run is stopped.
    default RunResult run(AvailableSteps initialSteps, Control jobControl) {
        var takenSteps = new ArrayList<CheckedStep>();
        var availableSteps = initialSteps;
        for (var nextStep = chooseNextStep(availableSteps);
                nextStep.isPresent();
                nextStep = chooseNextStep(availableSteps)) {
            takenSteps.add(
                    new CheckedStep(
                            nextStep.get(), availableSteps.evaluateClaimsAfter(nextStep.get())));
            if (!takenSteps.getLast().claimResults().violations().isEmpty()
                    || takenSteps.size() == MAX_STEPS_PER_RUN
                    || jobControl.stopped()) {
                return new RunResult(takenSteps, Optional.empty());
            }
            try {
                availableSteps = availableSteps.afterStep(nextStep.get());
            } catch (MistakeException _) {
                // The error is reported when the user arrives in this state.
                return new RunResult(takenSteps, Optional.empty());
            }
        }
        return new RunResult(takenSteps, Optional.of(availableSteps));
    }

    /// Takes the automatic steps: first the hosts' own, then deliveries in the order of sending. It
    /// never duplicates a packet. It never returns to an earlier state, except to repeat a dropped
    /// packet by a periodic action.
    static StepScheduler untilQuiescent() {
        var visitedStates = new HashSet<Object>();
        Predicate<EnabledStep> isDue =
                it ->
                        it.trigger() == Trigger.AUTOMATIC
                                && !visitedStates.contains(
                                        EnabledStep.observableStateKey(it.transition().after()));
        return availableSteps -> {
            visitedStates.add(EnabledStep.observableStateKey(availableSteps.position().state()));
            return Stream.concat(
                            availableSteps
                                    .stateChangingSteps()
                                    .filter(it -> it.receivedPacket().isEmpty()),
                            availableSteps.packetsInFlight().stream()
                                    .flatMap(it -> it.deliverySteps().stream()))
                    .filter(isDue)
                    .findFirst()
                    .or(() -> availableSteps.retransmissions().findFirst());
        };
    }

    /// Like [#untilQuiescent], but follows cycles, and takes random steps if the model has no
    /// automatic action.
    static StepScheduler forPlayback(RandomGenerator random) {
        return availableSteps -> {
            if (availableSteps.instance().model().actions().stream()
                    .anyMatch(it -> Trigger.of(it.record()) == Trigger.AUTOMATIC)) {
                return untilQuiescent().chooseNextStep(availableSteps);
            }
            var candidateSteps = availableSteps.stepsWithoutDuplicates().toList();
            return candidateSteps.isEmpty()
                    ? Optional.empty()
                    : Optional.of(candidateSteps.get(random.nextInt(candidateSteps.size())));
        };
    }

    /// Delivers the packets that are in flight at the start, but not those sent in response.
    static StepScheduler deliveringAllPackets(AvailableSteps initialSteps) {
        return deliveringPackets(initialSteps, _ -> true);
    }

    /// Like [#deliveringAllPackets], for the packets that match.
    static StepScheduler deliveringPackets(
            AvailableSteps initialSteps, Predicate<Packet<?>> shouldDeliver) {
        var packetsToDeliver = new ArrayList<Packet<?>>();
        for (var pendingPacket : initialSteps.packetsInFlight()) {
            initialSteps.position().state().network().stream()
                    .filter(pendingPacket.packet()::equals)
                    .filter(shouldDeliver)
                    .forEach(packetsToDeliver::add);
        }
        return availableSteps -> {
            var nextStep =
                    availableSteps.packetsInFlight().stream()
                            .filter(it ->
                                    packetsToDeliver.contains(it.packet())
                                            && !it.deliverySteps().isEmpty())
                            .findFirst();
            nextStep.ifPresent(it -> packetsToDeliver.remove(it.packet()));
            // A step over an inbox may not use this packet, so one that receives it goes first.
            return nextStep.map(it ->
                    it.deliverySteps().stream()
                            .filter(step -> step.receivedPacket().isPresent())
                            .findFirst()
                            .orElse(it.deliverySteps().getFirst()));
        };
    }

    /// Lets time pass at a host until it reacts: it sends a packet, or can take a new step. Some
    /// protocols suspect a leader only at the second timeout.
    static StepScheduler firingTimeouts(HostId host, AvailableSteps initialSteps) {
        Function<AvailableSteps, List<EnabledStep>> findHostSteps =
                availableSteps ->
                        availableSteps
                                .stateChangingSteps()
                                .filter(it -> it.actingHost().equals(Optional.of(host)))
                                .toList();
        ToLongFunction<AvailableSteps> countNonTimeoutSteps =
                availableSteps ->
                        findHostSteps.apply(availableSteps).stream()
                                .filter(it -> it.trigger() != Trigger.TIMEOUT)
                                .count();
        var firedTimeouts = new ArrayList<EnabledStep>();
        return availableSteps -> {
            if (!firedTimeouts.isEmpty()
                    && (firedTimeouts.size() == MAX_TIMEOUTS_PER_CLICK
                            || !firedTimeouts.getLast().sentPackets().isEmpty()
                            || countNonTimeoutSteps.applyAsLong(availableSteps)
                                    > countNonTimeoutSteps.applyAsLong(initialSteps))) {
                return Optional.empty();
            }
            // A retransmission changes nothing on a duplicating network, but restores dropped
            // packets.
            var nextStep =
                    Stream.concat(
                                    findHostSteps.apply(availableSteps).stream(),
                                    availableSteps.enabledSteps().stream()
                                            .filter(it -> !it.sentPackets().isEmpty()))
                            .filter(it ->
                                    it.trigger() == Trigger.TIMEOUT
                                            && it.actingHost().equals(Optional.of(host)))
                            .findFirst();
            nextStep.ifPresent(firedTimeouts::add);
            return nextStep;
        };
    }
}
