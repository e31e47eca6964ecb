package dev.ironwright.explorer.partialorder;

import com.google.common.base.Throwables;

import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The state of partial-order reduction shared by all workers: the hosts' local state graphs
/// and the dependencies derived from them.
///
/// The graphs grow as the search discovers host states and packets. Pruning is sound only if
/// they were complete from the start, so the search is repeated until they stop growing. A step
/// that leaves the known graph is treated as dependent on all others. See `docs/decisions/0017`
/// for the soundness argument.
public final class Reduction {

    private final Tables tables;
    private final Function<LocalGraph, ClaimVisibility> visibilityAnalysis;
    private final Effort effort;
    private final KnownLocalSteps localSteps;
    private volatile Snapshot snapshot;
    private long size;
    private boolean graphHasGrown;
    private volatile boolean wasUsed;

    /// Limits on the dependency analysis for partial-order reduction.
    ///
    /// @param cells the maximum number of action evaluations
    /// @param time the timeout for each round of analysis
    public record Effort(int cells, Duration time) {
        public static final Effort DEFAULT = new Effort(1 << 23, Duration.ofSeconds(60));
    }

    /// A snapshot of the hosts' local state graphs, with the visibility and dependencies
    /// derived from them.
    record Snapshot(LocalGraph graph, Visibility visibility, DependencyCache dependencies) {}

    /// Thrown when dependency analysis fails or exceeds its limits, so that the search must run
    /// without partial-order reduction.
    public static final class LearningException extends RuntimeException {
        private static final long serialVersionUID = 1;

        LearningException(String reason) {
            super(reason);
        }
    }

    /// @param visibilityAnalysis determines which host steps are visible to the claims
    public Reduction(
            Tables tables,
            Effort effort,
            Function<LocalGraph, ClaimVisibility> visibilityAnalysis) {
        this.tables = tables;
        this.effort = effort;
        this.visibilityAnalysis = visibilityAnalysis;
        localSteps = new KnownLocalSteps(tables.instance(), effort.cells);
        snapshot = snapshot(List.of());
    }

    /// Extends the local graphs by the host states and packets that the search has reached.
    ///
    /// @throws LearningException if the analysis fails or exceeds its limits
    public void learn() {
        var packets = new ReachedValues(tables).everSent();
        long currentSize = packets.size();
        for (int host = 0; host < tables.hosts(); host++) {
            currentSize += new ReachedValues(tables).everIn(host).size();
        }
        if (currentSize != size) {
            size = currentSize;
            snapshot = snapshot(packets);
            graphHasGrown = true;
        }
    }

    /// Returns true if the local graphs have grown since the last call.
    public boolean hasGrown() {
        boolean result = graphHasGrown;
        graphHasGrown = false;
        return result;
    }

    private Snapshot snapshot(List<Packet<?>> packets) {
        var states = new ArrayList<List<Object>>();
        IntStream.range(0, tables.hosts())
                .forEach(host -> states.add(new ReachedValues(tables).everIn(host)));
        var graph = buildWithTimeout(() -> localSteps.of(states, packets));
        var visibility = new Visibility(graph, visibilityAnalysis.apply(graph));
        return new Snapshot(graph, visibility, new DependencyCache(graph, visibility));
    }

    /// Builds the hosts' local state graphs on a separate thread, with a timeout. The analysis
    /// also runs actions on unreachable inputs, on which they may not terminate.
    private LocalGraph buildWithTimeout(Supplier<LocalGraph> task) {
        try {
            return Watchdog.callWithTimeout("learning", effort.time, task::get)
                    .orElseThrow(() -> new LearningException("the dependency analysis timed out"));
        } catch (ExecutionException e) {
            throw new LearningException(
                    e.getCause() instanceof KnownLocalSteps.EvaluationLimitException limitExceeded
                            ? String.valueOf(limitExceeded.getMessage())
                            : "the dependency analysis failed: "
                                    + Throwables.getRootCause(e).getClass().getSimpleName());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LearningException("the dependency analysis was interrupted");
        }
    }

    /// Records that a step was pruned or a dead packet removed.
    void markUsed() {
        if (!wasUsed) {
            wasUsed = true;
        }
    }

    /// Returns true if anything was pruned. Otherwise the search explored the full state
    /// space.
    public boolean used() {
        return wasUsed;
    }

    Snapshot snapshot() {
        return snapshot;
    }

    Tables tables() {
        return tables;
    }

    /// Returns a new selector for use by one worker.
    public TransitionSelector createSelector() {
        return new TransitionSelector(this);
    }
}
