package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Ticks;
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
final class Truncations {

    /// The id of events that the tables do not know.
    static final int NO_ID = -1;

    private final Tables tables;
    private final Instance instance;
    private final StepRunner assumedBoundsRunner;
    private final List<StepLimit> limits;
    private final OptionalInt lastTick;
    private final List<Event> ticks;
    private final Set<String> reachedBounds = ConcurrentHashMap.newKeySet();
    private final Set<Long> excludedFingerprints = ConcurrentHashMap.newKeySet();
    private final Map<LocalCell.Key, List<Event>> removedStepsByInput = new ConcurrentHashMap<>();

    Truncations(Tables tables) {
        this.tables = tables;
        instance = tables.instance();
        var stepConstraints = instance.model().limits();
        assumedBoundsRunner =
                new StepRunner(
                        instance,
                        stepConstraints.stream().filter(it -> isAssumed(it.record())).toList());
        limits = stepConstraints.stream().filter(it -> !isAssumed(it.record())).toList();
        var clocks = instance.setup().faults().clocks();
        lastTick =
                clocks.isEmpty() || AssumedBound.reasonForLastTick(instance.setup()).isPresent()
                        ? OptionalInt.empty()
                        : OptionalInt.of(clocks.get().last());
        ticks =
                instance.hosts().stream()
                        .map(host -> new Event(NO_ID, -1, new Step.Tick(host)))
                        .toList();
    }

    private boolean isAssumed(Class<?> constraint) {
        return AssumedBound.reasonFor(instance.setup(), constraint).isPresent();
    }

    /// The last tick, unless there are no clocks or it is assumed.
    OptionalInt lastTick() {
        return lastTick;
    }

    /// For each host, the tick that would follow the last one.
    List<Event> ticks() {
        return ticks;
    }

    /// The names of the bounds that have removed a state or step so far.
    Set<String> reached() {
        return Set.copyOf(reachedBounds);
    }

    /// Records a state that violates a constraint.
    void prune(long fingerprint, Arrival state, Monitor monitor) {
        var violatedConstraints =
                monitor.constraints().stream()
                        .filter(constraint -> monitor.breaks(constraint, state))
                        .map(instance.model().claims()::get)
                        .toList();
        if (violatedConstraints.stream().anyMatch(constraint -> isAssumed(constraint.record()))) {
            excludedFingerprints.add(fingerprint);
        } else {
            violatedConstraints.forEach(constraint -> reachedBounds.add(constraint.name()));
        }
    }

    /// True if an assumed constraint excludes the state.
    boolean isImpossible(long fingerprint) {
        return excludedFingerprints.contains(fingerprint);
    }

    /// True if there is a step constraint or a last tick that is not assumed.
    boolean mayRemoveSteps() {
        return !limits.isEmpty() || lastTick.isPresent();
    }

    /// Returns the steps that step constraints and the last tick remove from a row.
    List<Event> removedFrom(Row row) {
        var removedSteps = new ArrayList<Event>();
        for (var evaluation : row.cells) {
            var cachedSteps = removedStepsByInput.get(evaluation.key());
            removedSteps.addAll(
                    cachedSteps != null
                            ? cachedSteps
                            : removedStepsByInput.computeIfAbsent(
                                    evaluation.key(), _ -> removedSteps(evaluation)));
        }
        return removedSteps;
    }

    private List<Event> removedSteps(LocalCell evaluation) {
        var removedSteps = new ArrayList<Event>();
        var action = evaluation.action().action();
        var moves = allowedMoves(assumedBoundsRunner, evaluation, action, evaluation.answer());
        for (var move : moves) {
            if (moves.size() > evaluation.moves().size() && changesState(evaluation, move)) {
                limits.stream()
                        .filter(limit ->
                                allowedMoves(
                                                new StepRunner(instance, List.of(limit)),
                                                evaluation,
                                                action,
                                                move)
                                        .isEmpty())
                        .findFirst()
                        .ifPresent(limit -> {
                            reachedBounds.add(limit.name());
                            removedSteps.add(event(evaluation, move));
                        });
            }
        }
        if (lastTick.isPresent()
                && Ticks.of(evaluation.action()) == lastTick.getAsInt()
                && differsAfterLastTick(evaluation, moves)) {
            reachedBounds.add(ClaimResult.LAST_TICK);
            removedSteps.add(ticks.get(evaluation.key().host()));
        }
        return List.copyOf(removedSteps);
    }

    private List<? extends Outcome.Move<?>> allowedMoves(
            StepRunner runner, LocalCell evaluation, Action<?> action, Outcome<?> outcome) {
        var local = instance.local(evaluation.key().host());
        return switch (tables.invoker()
                .applyStepConstraints(
                        runner, action, evaluation.state(), evaluation.read(), local, outcome)) {
            case Outcome.Skip<?> _ -> List.of();
            case Outcome.Stay<?> _ -> List.of(Outcome.to(evaluation.state()));
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
        };
    }

    /// Returns true if the action's outcome may change the global state. The test is
    /// conservative: false means that the outcome is certainly a stuttering step.
    private boolean changesState(LocalCell evaluation, Outcome.Move<?> move) {
        var otherInput = evaluation.read() instanceof At<?> at ? at.state() : evaluation.read();
        return !move.next().equals(evaluation.state())
                || !move.sent().isEmpty()
                || !move.shared().orElse(otherInput).equals(otherInput)
                || (evaluation.read() instanceof Packet<?> && instance.setup().network().consumes())
                || tables.hasGhost();
    }

    private Event event(LocalCell evaluation, Outcome.Move<?> move) {
        var action = evaluation.action().action();
        Step step = new Step.Shared(action);
        if (evaluation.key().host() >= 0) {
            var host = instance.hosts().get(evaluation.key().host());
            Optional<Packet<?>> received =
                    evaluation.read() instanceof Packet<?> packet
                            ? Optional.of(packet)
                            : Optional.empty();
            var sent =
                    move.sent().stream()
                            .<Packet<?>>map(send -> new Packet<>(host, send.to(), send.message()))
                            .toList();
            step = new Step.Taken(host, action, received, sent);
        }
        int type = instance.model().actions().indexOf(evaluation.action().type());
        return new Event(NO_ID, type, step, Optional.of(evaluation.state()));
    }

    /// Returns true if the action would behave differently, or throw, with its clock past the
    /// model's clock bound. An enabled action always counts as different if the model has
    /// ghost variables, because they can record the clock value.
    private boolean differsAfterLastTick(LocalCell evaluation, List<?> moves) {
        if (tables.hasGhost() && !moves.isEmpty()) {
            return true;
        }
        var type = evaluation.action().type().record();
        try {
            return tables.invoke(
                    type,
                    "step",
                    () ->
                            LaterTicks.after(lastTick.orElseThrow())
                                    .anyMatch(tick -> !movesAt(tick, evaluation).equals(moves)),
                    _ -> failureAfterLastTick(type));
        } catch (MistakeException _) {
            return true;
        }
    }

    private static Mistake failureAfterLastTick(Class<?> action) {
        return Mistake.malformed(action, "a step fails after the last tick", "").mistake();
    }

    private List<?> movesAt(int tick, LocalCell evaluation) {
        var type = evaluation.action().type().record();
        var values =
                Records.components(type).stream()
                        .map(it ->
                                it.getType() == Clock.class
                                        ? new Clock(tick)
                                        : Records.get(it, evaluation.action().action()))
                        .toArray();
        Action<?> action =
                tables.invoke(
                        type,
                        "step",
                        () -> Records.construct(type, values),
                        _ -> failureAfterLastTick(type));
        var outcome =
                tables.invoker()
                        .invoke(
                                action,
                                evaluation.state(),
                                evaluation.read(),
                                instance.local(evaluation.key().host()));
        return allowedMoves(assumedBoundsRunner, evaluation, action, outcome);
    }
}
