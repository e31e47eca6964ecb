package dev.ironwright.invariants.internal.simulate;

import static dev.ironwright.invariants.report.TextFormat.formatCount;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A request to check the safety claims of a model along random walks.
///
/// @param timeLimit the time limit for all walks together
/// @param startingTrace a trace whose last state replaces the initial states
public record SimulationRequest(
        Instance instance, WalkPlan walkPlan, Duration timeLimit, Optional<Trace> startingTrace) {

    /// Runs the walks, and passes a progress message to the listener after each one.
    public WalkReport run(Control control, Consumer<Supplier<String>> progressListener) {
        var transitionTables =
                startingTrace
                        .map(it -> Tables.after(instance, it))
                        .orElseGet(() -> new Tables(instance));
        return new RandomWalkSimulator(transitionTables, Monitors.of(transitionTables), walkPlan)
                .run(
                        control,
                        timeLimit,
                        completedWalks ->
                                progressListener.accept(() -> progressMessage(completedWalks)));
    }

    private static String progressMessage(WalkReport.Lengths completedWalks) {
        return "simulating: %s · %s"
                .formatted(
                        formatCount(completedWalks.walks(), "walk"),
                        formatCount(completedWalks.steps(), "step"));
    }
}
