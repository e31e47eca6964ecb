package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Distinguishes real deadlocks from states that are blocked only by the clock bound, by
/// checking whether an action would become enabled if the bound were doubled.
final class ClockBoundCheck {

    private final Tables transitionTables;
    private @Nullable Tables extendedTables;

    ClockBoundCheck(Tables transitionTables) {
        this.transitionTables = transitionTables;
    }

    /// Returns true if every clock is at its last tick and some host could take a step at a
    /// later tick.
    boolean isBlockedByClockBound(int[] state) {
        var clockBounds = transitionTables.instance().setup().faults().clocks();
        if (clockBounds.isEmpty()) {
            return false;
        }
        var modelClass = transitionTables.instance().model().type();
        return transitionTables.invoke(
                modelClass,
                "setup",
                () ->
                        isBlockedByClockBound(
                                new StateVectorCodec(transitionTables).decode(state),
                                clockBounds.get().last()),
                exception ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(modelClass, "setup"),
                                "evaluating the model beyond its last clock tick threw "
                                        + exception.getClass().getSimpleName()
                                        + StepErrors.messageSuffix(exception),
                                "Deadlock detection tries later ticks. Remove code"
                                        + " that depends on the clock bound."));
    }

    /// Returns true if the state is stuck only because the model limits clocks to `lastTick`.
    /// All clocks must be at that limit, and some later clock value up to `2 * lastTick + 1`
    /// must enable an action. Errors in the model at those later values are ignored, because
    /// the values are out of bounds.
    private boolean isBlockedByClockBound(GlobalState state, int lastTick) {
        var environment = state.environment().orElseThrow();
        int extendedLastTick = 2 * lastTick + 1;
        try {
            return environment.clocks().values().stream().allMatch(it -> it.tick() == lastTick)
                    && IntStream.rangeClosed(lastTick + 1, extendedLastTick)
                            .anyMatch(tick ->
                                    hasHostStep(
                                            withClocksAt(tick, state, environment),
                                            extendedLastTick));
        } catch (MistakeException _) {
            return false;
        }
    }

    private static GlobalState withClocksAt(int tick, GlobalState state, Environment environment) {
        Map<HostId, Clock> clocksAtTick = new HashMap<>(environment.clocks());
        clocksAtTick.replaceAll((_, _) -> new Clock(tick));
        var laterEnvironment =
                new Environment(
                        environment.left(), environment.down(), environment.groups(), clocksAtTick);
        return new GlobalState(
                state.hosts(),
                state.network(),
                state.shared(),
                state.ghost(),
                Optional.of(laterEnvironment));
    }

    private boolean hasHostStep(GlobalState state, int extendedLastTick) {
        if (extendedTables == null) {
            extendedTables = new Tables(transitionTables.instance().withClocksTo(extendedLastTick));
        }
        var transitionRows = new Row[extendedTables.rowsAtMost()];
        int rowCount =
                extendedTables.rowsOf(
                        new StateVectorCodec(extendedTables).encode(state), transitionRows);
        return IntStream.range(0, rowCount)
                .anyMatch(rowIndex -> hasHostStep(transitionRows[rowIndex]));
    }

    private static boolean hasHostStep(Row transitionRow) {
        return IntStream.range(0, transitionRow.size())
                .anyMatch(transitionIndex ->
                        transitionRow.event(transitionIndex).step() instanceof Step.Taken);
    }
}
