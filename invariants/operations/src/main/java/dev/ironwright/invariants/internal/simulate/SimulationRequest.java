package dev.ironwright.invariants.internal.simulate;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomWalks;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A request to check the safety claims of a model along random walks.
///
/// @param time the time limit for all walks together
/// @param after a trace whose last state replaces the initial states
public record SimulationRequest(
        Instance instance, WalkPlan plan, Duration time, Optional<Trace> after) {

    /// Runs the walks, and passes a progress message to the listener after each one.
    public WalkReport run(Control control, Consumer<Supplier<String>> listener) {
        var tables =
                after.map(it -> Tables.after(instance, it)).orElseGet(() -> new Tables(instance));
        return new RandomWalks(tables, Monitors.of(tables), plan)
                .run(
                        control,
                        time,
                        completedWalks -> listener.accept(() -> progress(completedWalks)));
    }

    private static String progress(WalkReport.Lengths completedWalks) {
        return "simulating: %s · %s"
                .formatted(
                        count(completedWalks.walks(), "walk"),
                        count(completedWalks.steps(), "step"));
    }
}
