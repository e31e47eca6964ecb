package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.steps.StepMistakes;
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
final class StepsPastLastTick {

    private final Tables tables;
    private @Nullable Tables extendedTables;

    StepsPastLastTick(Tables tables) {
        this.tables = tables;
    }

    /// Returns true if every clock is at its last tick and some host could take a step at a
    /// later tick.
    boolean enablesStep(int[] state) {
        var clocks = tables.instance().setup().faults().clocks();
        if (clocks.isEmpty()) {
            return false;
        }
        var type = tables.instance().model().type();
        return tables.invoke(
                type,
                "setup",
                () -> enablesStep(new Values(tables).of(state), clocks.get().last()),
                thrown ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(type, "setup"),
                                "evaluating the model beyond its last clock tick threw "
                                        + thrown.getClass().getSimpleName()
                                        + StepMistakes.detail(thrown),
                                "Deadlock detection tries later ticks. Remove code"
                                        + " that depends on the clock bound."));
    }

    /// Returns true if the clock bound is what blocks this state: all clocks are at the final
    /// tick `last`, and a later tick up to `2 * last + 1` would enable an action. Model errors
    /// at those later ticks are ignored, because they are outside the model's bounds.
    private boolean enablesStep(GlobalState state, int last) {
        var environment = state.environment().orElseThrow();
        int end = 2 * last + 1;
        try {
            return environment.clocks().values().stream().allMatch(it -> it.tick() == last)
                    && IntStream.rangeClosed(last + 1, end)
                            .anyMatch(tick ->
                                    hasHostStep(withClocksAt(tick, state, environment), end));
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

    private boolean hasHostStep(GlobalState state, int end) {
        if (extendedTables == null) {
            extendedTables = new Tables(tables.instance().withClocksTo(end));
        }
        var rows = new Row[extendedTables.rowsAtMost()];
        int rowCount = extendedTables.rowsOf(new Values(extendedTables).idsOf(state), rows);
        return IntStream.range(0, rowCount).anyMatch(r -> hasHostStep(rows[r]));
    }

    private static boolean hasHostStep(Row row) {
        return IntStream.range(0, row.size())
                .anyMatch(t -> row.event(t).step() instanceof Step.Taken);
    }
}
