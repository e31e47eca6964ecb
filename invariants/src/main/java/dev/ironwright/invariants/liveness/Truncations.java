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
    private final StepRunner assumed;
    private final List<StepLimit> limits;
    private final OptionalInt lastTick;
    private final List<Event> ticks;
    private final Set<String> reached = ConcurrentHashMap.newKeySet();
    private final Set<Long> impossible = ConcurrentHashMap.newKeySet();
    private final Map<LocalCell.Key, List<Event>> byCell = new ConcurrentHashMap<>();

    Truncations(Tables tables) {
        this.tables = tables;
        instance = tables.instance();
        var stepConstraints = instance.model().limits();
        assumed =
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
        return Set.copyOf(reached);
    }

    /// Records a state that violates a constraint.
    void prune(long fingerprint, Arrival state, Monitor monitor) {
        var broken =
                monitor.constraints().stream()
                        .filter(constraint -> monitor.breaks(constraint, state))
                        .map(instance.model().claims()::get)
                        .toList();
        if (broken.stream().anyMatch(constraint -> isAssumed(constraint.record()))) {
            impossible.add(fingerprint);
        } else {
            broken.forEach(constraint -> reached.add(constraint.name()));
        }
    }

    /// True if an assumed constraint excludes the state.
    boolean isImpossible(long fingerprint) {
        return impossible.contains(fingerprint);
    }

    /// True if there is a step constraint or a last tick that is not assumed.
    boolean mayRemoveSteps() {
        return !limits.isEmpty() || lastTick.isPresent();
    }

    /// Returns the steps that step constraints and the last tick remove from a row.
    List<Event> removedFrom(Row row) {
        var removed = new ArrayList<Event>();
        for (var cell : row.cells) {
            var cached = byCell.get(cell.key());
            removed.addAll(
                    cached != null
                            ? cached
                            : byCell.computeIfAbsent(cell.key(), _ -> removedSteps(cell)));
        }
        return removed;
    }

    private List<Event> removedSteps(LocalCell cell) {
        var removed = new ArrayList<Event>();
        var action = cell.action().action();
        var moves = allowed(assumed, cell, action, cell.answer());
        for (var move : moves) {
            if (moves.size() > cell.moves().size() && changesState(cell, move)) {
                limits.stream()
                        .filter(limit ->
                                allowed(
                                                new StepRunner(instance, List.of(limit)),
                                                cell,
                                                action,
                                                move)
                                        .isEmpty())
                        .findFirst()
                        .ifPresent(limit -> {
                            reached.add(limit.name());
                            removed.add(event(cell, move));
                        });
            }
        }
        if (lastTick.isPresent()
                && Ticks.of(cell.action()) == lastTick.getAsInt()
                && differsLater(cell, moves)) {
            reached.add(ClaimResult.LAST_TICK);
            removed.add(ticks.get(cell.key().host()));
        }
        return List.copyOf(removed);
    }

    private List<? extends Outcome.Move<?>> allowed(
            StepRunner runner, LocalCell cell, Action<?> action, Outcome<?> answer) {
        var local = instance.local(cell.key().host());
        return switch (tables.invoker()
                .applyStepConstraints(runner, action, cell.state(), cell.read(), local, answer)) {
            case Outcome.Skip<?> _ -> List.of();
            case Outcome.Stay<?> _ -> List.of(Outcome.to(cell.state()));
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
        };
    }

    /// Returns false only if the move certainly stutters.
    private boolean changesState(LocalCell cell, Outcome.Move<?> move) {
        var other = cell.read() instanceof At<?> at ? at.state() : cell.read();
        return !move.next().equals(cell.state())
                || !move.sent().isEmpty()
                || !move.shared().orElse(other).equals(other)
                || (cell.read() instanceof Packet<?> && instance.setup().network().consumes())
                || tables.hasGhost();
    }

    private Event event(LocalCell cell, Outcome.Move<?> move) {
        var action = cell.action().action();
        Step step = new Step.Shared(action);
        if (cell.key().host() >= 0) {
            var host = instance.hosts().get(cell.key().host());
            Optional<Packet<?>> received =
                    cell.read() instanceof Packet<?> packet
                            ? Optional.of(packet)
                            : Optional.empty();
            var sent =
                    move.sent().stream()
                            .<Packet<?>>map(send -> new Packet<>(host, send.to(), send.message()))
                            .toList();
            step = new Step.Taken(host, action, received, sent);
        }
        int type = instance.model().actions().indexOf(cell.action().type());
        return new Event(NO_ID, type, step, Optional.of(cell.state()));
    }

    /// Returns whether the action has other outcomes at a later tick, or fails there. Ghost
    /// variables see the action's clock, so they can distinguish equal outcomes.
    private boolean differsLater(LocalCell cell, List<?> moves) {
        if (tables.hasGhost() && !moves.isEmpty()) {
            return true;
        }
        var type = cell.action().type().record();
        try {
            return tables.invoke(
                    type,
                    "step",
                    () ->
                            LaterTicks.after(lastTick.orElseThrow())
                                    .anyMatch(tick -> !movesAt(tick, cell).equals(moves)),
                    _ -> lateFailure(type));
        } catch (MistakeException _) {
            return true;
        }
    }

    private static Mistake lateFailure(Class<?> action) {
        return Mistake.malformed(action, "a step fails after the last tick", "").mistake();
    }

    private List<?> movesAt(int tick, LocalCell cell) {
        var type = cell.action().type().record();
        var values =
                Records.components(type).stream()
                        .map(it ->
                                it.getType() == Clock.class
                                        ? new Clock(tick)
                                        : Records.get(it, cell.action().action()))
                        .toArray();
        Action<?> action =
                tables.invoke(
                        type,
                        "step",
                        () -> Records.construct(type, values),
                        _ -> lateFailure(type));
        var answer =
                tables.invoker()
                        .invoke(
                                action,
                                cell.state(),
                                cell.read(),
                                instance.local(cell.key().host()));
        return allowed(assumed, cell, action, answer);
    }
}
