package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.tables.Tables;

/// A state-space search algorithm. All implementations expand states with a [Worker], and
/// differ in the order of expansion.
sealed interface SearchAlgorithm extends AutoCloseable
        permits BreadthFirst, ClusterSearch, DepthFirst, IterativeDeepening {

    /// Creates the algorithm that the plan specifies.
    static SearchAlgorithm of(
            Tables tables,
            Monitor monitor,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        return switch (plan.order()) {
            case BREADTH_FIRST -> new BreadthFirst(tables, monitor, plan, control, listener);
            case DEPTH_FIRST -> new DepthFirst(tables, monitor, plan, control, listener);
            case ITERATIVE_DEEPENING ->
                    new IterativeDeepening(tables, monitor, plan, control, listener);
        };
    }

    /// Explores until no state is left, a violation is found or a limit is reached.
    Exploration run();

    /// Reports whether symmetry reduction was used.
    default SymmetryUse symmetry() {
        return SymmetryUse.NONE;
    }

    /// Releases the predecessor links. Traces must be built before this call.
    @Override
    void close();
}
