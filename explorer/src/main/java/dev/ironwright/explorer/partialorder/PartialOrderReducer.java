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
/// that leaves the known graph is treated as dependent on all others. The package's
/// documentation has the soundness argument.
public final class PartialOrderReducer {

    private final Tables transitionTables;
    private final Function<LocalGraph, ClaimVisibility> visibilityAnalysis;
    private final AnalysisLimits analysisLimits;
    private final LocalGraphBuilder graphBuilder;
    private volatile AnalysisSnapshot currentSnapshot;
    private long knownValueCount;
    private boolean graphHasGrown;
    private volatile boolean hasPruned;

    /// Limits on the dependency analysis for partial-order reduction.
    ///
    /// @param maxEvaluations the maximum number of action evaluations
    /// @param timeout the timeout for each round of analysis
    public record AnalysisLimits(int maxEvaluations, Duration timeout) {
        public static final AnalysisLimits DEFAULT =
                new AnalysisLimits(1 << 23, Duration.ofSeconds(60));
    }

    /// A snapshot of the hosts' local state graphs, with the visibility and dependencies
    /// derived from them.
    record AnalysisSnapshot(
            LocalGraph localGraph, StepVisibility visibility, DependencyCache dependencyCache) {}

    /// Thrown when dependency analysis fails or exceeds its limits, so that the search must run
    /// without partial-order reduction.
    public static final class DependencyAnalysisException extends RuntimeException {
        private static final long serialVersionUID = 1;

        DependencyAnalysisException(String reason) {
            super(reason);
        }
    }

    /// @param visibilityAnalysis determines which host steps are visible to the claims
    public PartialOrderReducer(
            Tables transitionTables,
            AnalysisLimits analysisLimits,
            Function<LocalGraph, ClaimVisibility> visibilityAnalysis) {
        this.transitionTables = transitionTables;
        this.analysisLimits = analysisLimits;
        this.visibilityAnalysis = visibilityAnalysis;
        graphBuilder =
                new LocalGraphBuilder(transitionTables.instance(), analysisLimits.maxEvaluations);
        currentSnapshot = buildSnapshot(List.of());
    }

    /// Extends the local graphs by the host states and packets that the search has reached.
    ///
    /// @throws DependencyAnalysisException if the analysis fails or exceeds its limits
    public void extendLocalGraphs() {
        var sentPackets = new ReachedValues(transitionTables).allSentPackets();
        long reachedValueCount = sentPackets.size();
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            reachedValueCount +=
                    new ReachedValues(transitionTables).reachedHostStates(hostIndex).size();
        }
        if (reachedValueCount != knownValueCount) {
            knownValueCount = reachedValueCount;
            currentSnapshot = buildSnapshot(sentPackets);
            graphHasGrown = true;
        }
    }

    /// Returns true if the local graphs have grown since the last call.
    public boolean takeGraphGrownFlag() {
        boolean hadGrown = graphHasGrown;
        graphHasGrown = false;
        return hadGrown;
    }

    private AnalysisSnapshot buildSnapshot(List<Packet<?>> sentPackets) {
        var statesByHost = new ArrayList<List<Object>>();
        IntStream.range(0, transitionTables.hosts())
                .forEach(hostIndex ->
                        statesByHost.add(
                                new ReachedValues(transitionTables).reachedHostStates(hostIndex)));
        var localGraph = buildWithTimeout(() -> graphBuilder.buildGraph(statesByHost, sentPackets));
        var visibility = new StepVisibility(localGraph, visibilityAnalysis.apply(localGraph));
        return new AnalysisSnapshot(
                localGraph, visibility, new DependencyCache(localGraph, visibility));
    }

    /// Builds the hosts' local state graphs on a separate thread, with a timeout. The analysis
    /// also runs actions on unreachable inputs, on which they may not terminate.
    private LocalGraph buildWithTimeout(Supplier<LocalGraph> graphSupplier) {
        try {
            return Watchdog.callWithTimeout("learning", analysisLimits.timeout, graphSupplier::get)
                    .orElseThrow(() ->
                            new DependencyAnalysisException("the dependency analysis timed out"));
        } catch (ExecutionException e) {
            throw new DependencyAnalysisException(
                    e.getCause()
                                    instanceof
                                    LocalGraphBuilder.EvaluationLimitException limitException
                            ? String.valueOf(limitException.getMessage())
                            : "the dependency analysis failed: "
                                    + Throwables.getRootCause(e).getClass().getSimpleName());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new DependencyAnalysisException("the dependency analysis was interrupted");
        }
    }

    /// Records that a step was pruned or a dead packet removed.
    void markPruned() {
        if (!hasPruned) {
            hasPruned = true;
        }
    }

    /// Returns true if anything was pruned. Otherwise the search explored the full state
    /// space.
    public boolean hasPruned() {
        return hasPruned;
    }

    AnalysisSnapshot currentSnapshot() {
        return currentSnapshot;
    }

    Tables transitionTables() {
        return transitionTables;
    }

    /// Returns a new selector for use by one worker.
    public TransitionSelector createSelector() {
        return new TransitionSelector(this);
    }
}
