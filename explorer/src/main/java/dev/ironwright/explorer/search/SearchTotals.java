package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.direct.ActionOutcomeCounters;

import java.util.List;

/// The coverage and pruning statistics of a search, summed over all workers.
public interface SearchTotals {

    Coverage coverage();

    /// Returns the counters of the actions that were evaluated without the transition tables.
    default List<ActionOutcomeCounters> uncachedActionCounters() {
        return List.of();
    }

    /// Returns the number of states that are blocked only by the clock bound.
    long clockBlockedStateCount();

    /// Returns the number of states pruned by the constraint with this index in the model.
    Edge.LeftOut statesPrunedBy(int constraintIndex);
}
