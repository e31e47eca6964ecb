package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.search.SearchContext;

/// A state-space search algorithm. All implementations expand states with a [SearchWorker], and
/// differ in the order of expansion.
sealed interface SearchAlgorithm extends AutoCloseable
        permits BreadthFirstSearch,
                ClusterSearch,
                DepthFirstSearch,
                IterativeDeepening,
                SymbolicSearch {

    /// Creates the algorithm that the plan specifies.
    static SearchAlgorithm of(SearchContext context) {
        return switch (context.plan().order()) {
            case BREADTH_FIRST -> new BreadthFirstSearch(context);
            case DEPTH_FIRST -> new DepthFirstSearch(context);
            case ITERATIVE_DEEPENING -> new IterativeDeepening(context);
            case SYMBOLIC -> new SymbolicSearch(context);
        };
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
