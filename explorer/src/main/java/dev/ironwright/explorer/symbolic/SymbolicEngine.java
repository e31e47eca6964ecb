package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SetSearchTotals;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.protocols.model.Mistake;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Holds what the runs of a symbolic search share: the learned transitions, the results of
/// claims, the coverage counters and the diagram nodes.
public final class SymbolicEngine {

    /// The work after which an engine polls for an abort.
    public static final int WORK_PER_POLL = 1 << 16;

    /// The most memory of nodes and caches at which the first collection starts.
    private static final long MAX_FIRST_GC_BYTES = 512L << 20;

    final SearchContext context;
    final DecisionDiagrams diagrams;
    final TransitionRelation relation;
    final TransitionSets transitions;
    final SymbolicClaims claims;
    final Saturation saturation;

    final SetSearchTotals totals;

    private final long minGcThresholdBytes;
    private long gcThresholdBytes;
    private Consumer<IntConsumer> rootEnumerator = _ -> {};

    /// @param hostOrder the indexes of all hosts, from the top level down
    /// @param pollForAbort runs regularly, and may abort the search with an exception
    public SymbolicEngine(
            SearchContext context,
            List<Integer> hostOrder,
            WorkerPool pool,
            Runnable pollForAbort) {
        this.context = context;
        var transitionTables = context.transitionTables();
        totals = new SetSearchTotals(context);
        diagrams = new DecisionDiagrams(pollForAbort);
        relation =
                new TransitionRelation(
                        transitionTables,
                        new DiagramLevels(transitionTables, hostOrder),
                        diagrams,
                        transitionRow -> totals.countRow(transitionRow.id()));
        transitions = new TransitionSets(relation);
        claims =
                new SymbolicClaims(
                        transitionTables, context.claimMonitor(), relation, pool::runOnAllThreads);
        saturation = new Saturation(relation, claims::meetsConstraints, this::collectGarbageIfDue);
        long memoryLimitBytes =
                Math.min(
                        Runtime.getRuntime().maxMemory(),
                        context.plan().storage().memory().orElse(Long.MAX_VALUE));
        minGcThresholdBytes =
                transitionTables.optimizations().isEager()
                        ? 0
                        : Math.min(MAX_FIRST_GC_BYTES, memoryLimitBytes / 8);
        gcThresholdBytes = minGcThresholdBytes;
    }

    /// Returns true if saturation can replace breadth-first search for this model and plan.
    public boolean canSaturate() {
        return context.plan().optimizations().enabled()
                && context.plan().maxDepth() == Integer.MAX_VALUE
                && claims.hasOnlyLocalConstraints();
    }

    /// Returns the work so far, which unlike time is reproducible.
    public long workUnits() {
        return diagrams.workUnits();
    }

    /// Returns the first error that a step of the model has raised.
    public Optional<Mistake> firstError() {
        return relation.firstError();
    }

    /// Saturates the initial states without checking claims, to measure the [#workUnits].
    void saturateInitialStates(int maxDepth) {
        var admittedStates =
                context.transitionTables().initial().stream()
                        .filter(state -> context.claimMonitor().admits(Arrival.at(state)));
        var _ = saturation.computeClosure(initialStateSet(admittedStates.toList()), maxDepth);
    }

    /// Returns the set of some initial states.
    int initialStateSet(List<int[]> states) {
        return diagrams.setOf(
                states.stream()
                        .map(relation.levels::encodeInitial)
                        .sorted(Arrays::compare)
                        .toList());
    }

    /// Sets the source of the sets that the current run uses.
    void setGcRoots(Consumer<IntConsumer> enumerator) {
        rootEnumerator = enumerator;
    }

    /// Frees unused nodes if enough have accumulated.
    void collectGarbageIfDue() {
        if (diagrams.memoryBytes() > gcThresholdBytes) {
            saturation.keepCacheAcrossGc(() -> diagrams.collectGarbage(this::forEachRoot));
            gcThresholdBytes = Math.max(minGcThresholdBytes, 2 * diagrams.memoryBytes());
        }
    }

    private void forEachRoot(IntConsumer rootConsumer) {
        rootEnumerator.accept(rootConsumer);
        claims.forEachRoot(rootConsumer);
        saturation.forEachRoot(rootConsumer);
    }
}
