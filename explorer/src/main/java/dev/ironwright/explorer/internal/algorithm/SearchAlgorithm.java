package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.search.SearchContext;

/// A state-space search algorithm. All implementations expand states with a [SearchWorker], and
/// differ in the order of expansion.
sealed interface SearchAlgorithm extends AutoCloseable
        permits BreadthFirstSearch,
                ClusterSearch,
                CompetingSearches,
                DepthFirstSearch,
                IterativeDeepening,
                SymbolicSearch {

    /// Creates the algorithm that the plan specifies.
    static SearchAlgorithm of(SearchContext context) {
        return switch (context.plan().order()) {
            case BREADTH_FIRST, HOST_SETS -> byLevels(context, StateReduction.of(context));
            case DEPTH_FIRST -> new DepthFirstSearch(context);
            case ITERATIVE_DEEPENING -> new IterativeDeepening(context);
            case SYMBOLIC -> new SymbolicSearch(context, _ -> Long.MAX_VALUE);
        };
    }

    /// Creates a breadth-first search, with which searches over sets compete if the plan allows it.
    static SearchAlgorithm byLevels(SearchContext context, StateReduction reduction) {
        var plan = context.plan();
        boolean usesSets =
                plan.order() == Order.HOST_SETS
                        || plan.selectsSets() && !context.transitionTables().beginsElsewhere();
        return usesSets
                        && plan.allowsSets()
                        && SearchShortcut.HOST_SETS.supports(context.transitionTables().instance())
                        && context.claimMonitor().supportsQueries()
                        && !context.stateObserver().isObserving()
                ? new CompetingSearches(context, reduction)
                : new BreadthFirstSearch(context, reduction);
    }

    /// Explores until no state is left, a violation is found or a limit is reached.
    SearchResult run();

    /// Returns true if the result is invalid, and the search must be repeated without direct
    /// evaluation.
    default boolean mustRerunWithInterning() {
        return false;
    }

    /// Reports whether symmetry reduction was used.
    default SymmetryUse symmetryUse() {
        return SymmetryUse.NONE;
    }

    /// Releases the predecessor links. Traces must be built before this call.
    @Override
    void close();
}
