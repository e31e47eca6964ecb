package dev.ironwright.operations.simulate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.ModelUse;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.explorer.internal.simulation.WalkProgress;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.invariants.liveness.StallSearch;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.overview.TraceReordering;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A request to check the claims of a model along random walks.
///
/// @param startingTrace a trace whose last state replaces the initial states
public record SimulationRequest(
        Instance instance, SimulationOptions options, Optional<Trace> startingTrace) {

    /// Shorter pauses between new situations are not worth reporting.
    private static final long MIN_STEPS_WITHOUT_PROGRESS = 100_000;

    /// Runs the walks, and passes progress messages to the listener.
    public WalkReport run(Control control, Consumer<Supplier<String>> progressListener) {
        return reorder(
                walk(
                        RandomSearches.of(instance, startingTrace),
                        control,
                        it -> progressListener.accept(() -> progressMessage(it))));
    }

    /// Runs the walks, and looks for stalls after them.
    ///
    /// @param onSuspicion receives the first suspected stall of each claim, on another thread
    public SimulationResult search(
            Control control,
            Consumer<Supplier<String>> progressListener,
            Consumer<Stall> onSuspicion) {
        var stalls = new StallSearch(instance, onSuspicion);
        var modelUse = new AtomicReference<>(ModelUse.NONE);
        Consumer<WalkProgress> listener =
                it -> {
                    modelUse.set(it.modelUse());
                    progressListener.accept(() -> progressMessage(it));
                };
        var report =
                walk(stalls.addTo(RandomSearches.of(instance, startingTrace)), control, listener);
        var found =
                options.walks().isEmpty()
                        ? stalls.report(report.verdict())
                        : StallReport.skipping(
                                instance, "a fixed number of walks does not look for stalls");
        return new SimulationResult(reorder(report), found, Objects.requireNonNull(modelUse.get()));
    }

    private WalkReport reorder(WalkReport report) {
        return startingTrace.isEmpty() ? TraceReordering.applyTo(instance, report) : report;
    }

    private WalkReport walk(RandomSearch search, Control control, Consumer<WalkProgress> listener) {
        var plan = options.plan();

        if (options.walks().isEmpty()) {
            var work =
                    new RandomSearch.Options(options.seed(), options.maxSteps(), options.choice());
            return search.run(work, plan, control, listener);
        }
        int depth =
                plan.maxDepth() == Integer.MAX_VALUE ? RandomSearch.PLAIN_DEPTH : plan.maxDepth();
        var walks =
                new WalkPlan(
                        options.seed(),
                        options.walks().getAsInt(),
                        depth,
                        plan.deadlock(),
                        options.choice());
        return search.plainWalks(walks).run(control, plan, listener);
    }

    static String progressMessage(WalkProgress progress) {
        var work =
                "simulating: %s · %s"
                        .formatted(
                                formatCount(progress.lengths().walks(), "walk"),
                                formatCount(progress.lengths().steps(), "step"));
        if (progress.situations() == 0) {
            return work;
        }
        long idleSteps = progress.stepsSinceNewSituation();
        var trend =
                idleSteps < MIN_STEPS_WITHOUT_PROGRESS
                        ? "still finding new ones"
                        : "none new for " + formatCount(idleSteps, "step");
        return "%s · %s, %s"
                .formatted(work, formatCount(progress.situations(), "situation"), trend);
    }
}
