package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Edge;

/// The coverage and pruning statistics of a search, summed over all workers.
public interface SearchTotals {

    Coverage coverage();

    /// Returns the number of states that are blocked only by the clock bound.
    long stopped();

    /// Returns the number of states pruned by the constraint with this index in the model.
    Edge.LeftOut leftOut(int constraint);
}
