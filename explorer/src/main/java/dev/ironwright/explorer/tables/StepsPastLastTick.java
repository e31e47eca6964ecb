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
    private @Nullable Tables later;

    StepsPastLastTick(Tables tables) {
        this.tables = tables;
    }

    /// True when every clock shows its last tick, and some host would take a step at a later one.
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

    /// Ignores errors at later ticks, for which the model was not written.
    private boolean enablesStep(GlobalState state, int last) {
        var now = state.environment().orElseThrow();
        int end = 2 * last + 1;
        try {
            return now.clocks().values().stream().allMatch(it -> it.tick() == last)
                    && IntStream.rangeClosed(last + 1, end)
                            .anyMatch(tick -> acts(at(tick, state, now), end));
        } catch (MistakeException _) {
            return false;
        }
    }

    private static GlobalState at(int tick, GlobalState state, Environment now) {
        Map<HostId, Clock> shown = new HashMap<>(now.clocks());
        shown.replaceAll((_, _) -> new Clock(tick));
        var then = new Environment(now.left(), now.down(), now.groups(), shown);
        return new GlobalState(
                state.hosts(), state.network(), state.shared(), state.ghost(), Optional.of(then));
    }

    private boolean acts(GlobalState state, int end) {
        if (later == null) {
            later = new Tables(tables.instance().withClocksTo(end));
        }
        var rows = new Row[later.rowsAtMost()];
        int n = later.rowsOf(new Values(later).idsOf(state), rows);
        return IntStream.range(0, n).anyMatch(r -> acts(rows[r]));
    }

    private static boolean acts(Row row) {
        return IntStream.range(0, row.size())
                .anyMatch(t -> row.event(t).step() instanceof Step.Taken);
    }
}
