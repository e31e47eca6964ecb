package dev.ironwright.explorer.internal.trace;

import java.util.List;

/// Looks up the path by which the search first reached a state.
@FunctionalInterface
public interface PredecessorLookup {

    /// Returns the index of the initial state, followed by the index of each transition taken.
    ///
    /// @param stateNumber the state number
    List<Integer> transitionIndexesTo(long stateNumber);
}
