package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.store.HeapSet;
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

    /// The most memory of nodes and caches at which the first collection starts.
    private static final long MAX_FIRST_COLLECTION = 512L << 20;

    final SearchContext context;
    final Diagrams diagrams;
    final TransitionRelation relation;
    final TransitionSets transitions;
    final ClaimSets claims;
    final Saturation saturation;

    /// Counts each distinct input of an action once.
    final WorkerTotals counters;

    private final long minCollection;
    private long nextCollection;
    private Consumer<IntConsumer> runRoots = _ -> {};

    /// @param hosts the indexes of all hosts, from the top level down
    /// @param poll runs regularly, and may abort the search with an exception
    public SymbolicEngine(
            SearchContext context, List<Integer> hosts, WorkerPool pool, Runnable poll) {
        this.context = context;
        var tables = context.tables();
        var counter =
                new Worker(tables, context.monitor(), new HeapSet(), context.newFindings(), false);
        counters = new WorkerTotals(tables, context.monitor(), List.of(counter));
        diagrams = new Diagrams(poll);
        relation =
                new TransitionRelation(
                        tables,
                        new Levels(tables, hosts),
                        diagrams,
                        row -> counter.counts().visit(row.id()));
        transitions = new TransitionSets(relation);
        claims = new ClaimSets(tables, context.monitor(), relation, pool::share);
        saturation = new Saturation(relation, claims::admit, this::collectIfDue);
        long memory =
                Math.min(
                        Runtime.getRuntime().maxMemory(),
                        context.plan().storage().memory().orElse(Long.MAX_VALUE));
        minCollection =
                tables.optimizations().isEager() ? 0 : Math.min(MAX_FIRST_COLLECTION, memory / 8);
        nextCollection = minCollection;
    }

    /// Returns true if saturation can replace breadth-first search for this model and plan.
    public boolean canSaturate() {
        return context.plan().optimizations().enabled()
                && context.plan().maxDepth() == Integer.MAX_VALUE
                && claims.hasOnlyLocalConstraints();
    }

    /// Returns the work so far, which unlike time is reproducible.
    public long work() {
        return diagrams.work();
    }

    /// Returns the first error that a step of the model has raised.
    public Optional<Mistake> firstError() {
        return relation.firstError();
    }

    /// Saturates the initial states without checking claims, to measure the [#work].
    void saturateInitialStates(int depth) {
        var admittedStates =
                context.tables().initial().stream()
                        .filter(state -> context.monitor().admits(Arrival.at(state)));
        var _ = saturation.close(initialSet(admittedStates.toList()), depth);
    }

    /// Returns the set of some initial states.
    int initialSet(List<int[]> states) {
        return diagrams.setOf(
                states.stream()
                        .map(relation.levels::encodeInitial)
                        .sorted(Arrays::compare)
                        .toList());
    }

    /// Sets the source of the sets that the current run uses.
    void protect(Consumer<IntConsumer> roots) {
        runRoots = roots;
    }

    /// Frees unused nodes if enough have accumulated.
    void collectIfDue() {
        if (diagrams.bytes() > nextCollection) {
            saturation.preserveAcross(() -> diagrams.collect(this::roots));
            nextCollection = Math.max(minCollection, 2 * diagrams.bytes());
        }
    }

    private void roots(IntConsumer into) {
        runRoots.accept(into);
        claims.roots(into);
        saturation.roots(into);
    }
}
