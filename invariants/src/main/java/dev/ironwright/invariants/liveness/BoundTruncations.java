package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.protocols.model.StepLimit;
import dev.ironwright.protocols.model.StepRunner;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The steps that the model's bounds remove from the state graph. Thread-safe.
///
/// A removed step still counts as enabled, so a behaviour that only stops at a bound is not a
/// fair counterexample. A step that an assumed bound removes does not exist at all.
final class BoundTruncations {

    /// The id of events that the tables do not know.
    static final int NO_EVENT_ID = -1;

    private final Tables transitionTables;
    private final Instance modelInstance;
    private final StepRunner assumedBoundsRunner;
    private final List<StepLimit> unassumedStepConstraints;
    private final OptionalInt lastTick;
    private final List<Event> tickEventsPastBound;
    private final Set<String> reachedBoundNames = ConcurrentHashMap.newKeySet();
    private final FingerprintIndexTable excludedFingerprints = new FingerprintIndexTable();
    private final boolean assumesAllStateConstraints;
    private final Map<LocalCell.Key, List<Event>> removedStepsByInput = new ConcurrentHashMap<>();

    BoundTruncations(Tables transitionTables) {
        this.transitionTables = transitionTables;
        modelInstance = transitionTables.instance();
        var stepConstraints = modelInstance.model().limits();
        assumedBoundsRunner =
                new StepRunner(
                        modelInstance,
                        stepConstraints.stream()
                                .filter(it -> isAssumedBound(it.record()))
                                .toList());
        unassumedStepConstraints =
                stepConstraints.stream().filter(it -> !isAssumedBound(it.record())).toList();
        assumesAllStateConstraints =
                modelInstance.model().claims().stream()
                        .filter(claim -> claim.is(Constraint.class))
                        .allMatch(constraint -> isAssumedBound(constraint.record()));
        var clockSettings = modelInstance.setup().faults().clocks();
        lastTick =
                clockSettings.isEmpty()
                                || AssumedBound.reasonForLastTick(modelInstance.setup()).isPresent()
                        ? OptionalInt.empty()
                        : OptionalInt.of(clockSettings.get().last());
        tickEventsPastBound =
                modelInstance.hosts().stream()
                        .map(host -> new Event(NO_EVENT_ID, -1, new Step.Tick(host)))
                        .toList();
    }

    private boolean isAssumedBound(Class<?> constraintClass) {
        return AssumedBound.reasonFor(modelInstance.setup(), constraintClass).isPresent();
    }

    /// The last tick, unless there are no clocks or it is assumed.
    OptionalInt lastTick() {
        return lastTick;
    }

    /// For each host, the tick that would follow the last one.
    List<Event> tickEventsPastBound() {
        return tickEventsPastBound;
    }

    /// The names of the bounds that have removed a state or step so far.
    Set<String> reachedBoundNames() {
        return Set.copyOf(reachedBoundNames);
    }

    /// Records a state that violates a constraint.
    void recordPrunedState(long fingerprint, Arrival state, Monitor monitor) {
        if (assumesAllStateConstraints) {
            exclude(fingerprint);
            return;
        }
        var violatedConstraints =
                monitor.constraints().stream()
                        .filter(constraint -> monitor.breaks(constraint, state))
                        .map(modelInstance.model().claims()::get)
                        .toList();
        if (violatedConstraints.stream()
                .anyMatch(constraint -> isAssumedBound(constraint.record()))) {
            exclude(fingerprint);
        } else {
            violatedConstraints.forEach(constraint -> reachedBoundNames.add(constraint.name()));
        }
    }

    private synchronized void exclude(long fingerprint) {
        if (!isExcludedByAssumption(fingerprint)) {
            excludedFingerprints.add(fingerprint);
        }
    }

    synchronized int excludedStateCount() {
        return excludedFingerprints.size();
    }

    /// True if an assumed constraint excludes the state. Call this after the exploration.
    boolean isExcludedByAssumption(long fingerprint) {
        return excludedFingerprints.indexOf(fingerprint) != FingerprintIndexTable.ABSENT_INDEX;
    }

    /// True if there is a step constraint or a last tick that is not assumed.
    boolean mayRemoveSteps() {
        return !unassumedStepConstraints.isEmpty() || lastTick.isPresent();
    }

    /// Returns the steps that step constraints and the last tick remove from a row.
    List<Event> stepsRemovedFrom(Row transitionRow) {
        var removedSteps = new ArrayList<Event>();
        for (var actionResult : transitionRow.cells) {
            var cachedSteps = removedStepsByInput.get(actionResult.key());
            removedSteps.addAll(
                    cachedSteps != null
                            ? cachedSteps
                            : removedStepsByInput.computeIfAbsent(
                                    actionResult.key(), _ -> computeRemovedSteps(actionResult)));
        }
        return removedSteps;
    }

    private List<Event> computeRemovedSteps(LocalCell actionResult) {
        var removedSteps = new ArrayList<Event>();
        var action = actionResult.action().action();
        var outcomes =
                allowedOutcomes(assumedBoundsRunner, actionResult, action, actionResult.answer());
        for (var actionOutcome : outcomes) {
            if (outcomes.size() > actionResult.moves().size()
                    && changesState(actionResult, actionOutcome)) {
                unassumedStepConstraints.stream()
                        .filter(stepConstraint ->
                                allowedOutcomes(
                                                new StepRunner(
                                                        modelInstance, List.of(stepConstraint)),
                                                actionResult,
                                                action,
                                                actionOutcome)
                                        .isEmpty())
                        .findFirst()
                        .ifPresent(stepConstraint -> {
                            reachedBoundNames.add(stepConstraint.name());
                            removedSteps.add(eventFor(actionResult, actionOutcome));
                        });
            }
        }
        if (lastTick.isPresent()
                && ActionTicks.requiredTickOf(actionResult.action()) == lastTick.getAsInt()
                && differsAfterLastTick(actionResult, outcomes)) {
            reachedBoundNames.add(LivenessClaimResult.CLOCK_BOUND_NAME);
            removedSteps.add(tickEventsPastBound.get(actionResult.key().host()));
        }
        return List.copyOf(removedSteps);
    }

    private List<? extends Outcome.Move<?>> allowedOutcomes(
            StepRunner runner, LocalCell actionResult, Action<?> action, Outcome<?> outcome) {
        var hostContext = modelInstance.local(actionResult.key().host());
        var state = actionResult.state();
        var allowed =
                transitionTables
                        .invoker()
                        .applyStepConstraints(
                                runner, action, state, actionResult.read(), hostContext, outcome);
        return StepRunner.movesOf(allowed, state);
    }

    /// Returns true if the action's outcome may change the global state. The test is
    /// conservative: false means that the outcome is certainly a stuttering step.
    private boolean changesState(LocalCell actionResult, Outcome.Move<?> actionOutcome) {
        var action = actionResult.action();
        var otherInput =
                actionResult.read() instanceof At<?> otherHostState
                        ? otherHostState.state()
                        : action.type().sharedValueIn(action.action()).orElse(actionResult.read());
        return !actionOutcome.next().equals(actionResult.state())
                || !actionOutcome.sent().isEmpty()
                || !actionOutcome.shared().orElse(otherInput).equals(otherInput)
                || (actionResult.read() instanceof Packet<?>
                        && modelInstance.setup().network().consumes())
                || transitionTables.hasGhost();
    }

    private Event eventFor(LocalCell actionResult, Outcome.Move<?> actionOutcome) {
        var action = actionResult.action().action();
        Step step = new Step.Shared(action);
        if (actionResult.key().host() >= 0) {
            var host = modelInstance.hosts().get(actionResult.key().host());
            Optional<Packet<?>> receivedPacket =
                    actionResult.read() instanceof Packet<?> packet
                            ? Optional.of(packet)
                            : Optional.empty();
            var sentPackets =
                    actionOutcome.sent().stream()
                            .<Packet<?>>map(send -> new Packet<>(host, send.to(), send.message()))
                            .toList();
            step = new Step.Taken(host, action, receivedPacket, sentPackets);
        }
        int actionIndex = modelInstance.model().actions().indexOf(actionResult.action().type());
        return new Event(NO_EVENT_ID, actionIndex, step, Optional.of(actionResult.state()));
    }

    /// Returns true if the action would behave differently, or throw, if its host's clock
    /// exceeded the model's maximum clock value. If the model has ghost variables, returns
    /// true for every enabled action, because they can record the clock value.
    private boolean differsAfterLastTick(LocalCell actionResult, List<?> outcomes) {
        if (transitionTables.hasGhost() && !outcomes.isEmpty()) {
            return true;
        }
        var actionClass = actionResult.action().type().record();
        try {
            return transitionTables.invoke(
                    actionClass,
                    "step",
                    () ->
                            ClockBoundSampler.sampleTicksAfter(lastTick.orElseThrow())
                                    .anyMatch(tick ->
                                            !outcomesAtTick(tick, actionResult).equals(outcomes)),
                    _ -> failureAfterLastTick(actionClass));
        } catch (MistakeException _) {
            return true;
        }
    }

    private static Mistake failureAfterLastTick(Class<?> actionClass) {
        return Mistake.malformed(actionClass, "a step fails after the last tick", "").mistake();
    }

    private List<?> outcomesAtTick(int tick, LocalCell actionResult) {
        var actionClass = actionResult.action().type().record();
        var componentValues =
                Records.components(actionClass).stream()
                        .map(it ->
                                it.getType() == Clock.class
                                        ? new Clock(tick)
                                        : Records.get(it, actionResult.action().action()))
                        .toArray();
        Action<?> action =
                transitionTables.invoke(
                        actionClass,
                        "step",
                        () -> Records.construct(actionClass, componentValues),
                        _ -> failureAfterLastTick(actionClass));
        var outcome =
                transitionTables
                        .invoker()
                        .invoke(
                                action,
                                actionResult.state(),
                                actionResult.read(),
                                modelInstance.local(actionResult.key().host()));
        return allowedOutcomes(assumedBoundsRunner, actionResult, action, outcome);
    }
}
