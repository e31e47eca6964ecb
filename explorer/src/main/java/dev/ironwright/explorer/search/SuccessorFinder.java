package dev.ironwright.explorer.search;

import dev.ironwright.explorer.store.StateChunk;

/// Finds the enabled transitions of the states that one [SearchWorker] expands.
sealed interface SuccessorFinder permits CachedSuccessorFinder, UncachedSuccessorFinder {

    /// Called before the states of a chunk are expanded.
    default void beginChunk(StateChunk chunk) {}

    /// Finds the transitions of a state of a chunk.
    ///
    /// @param state the unpacked state, which receives ids for the values that the chunk holds
    /// @return false if the state cannot be expanded and the search must be repeated
    /// @throws dev.ironwright.protocols.model.MistakeException if an action fails
    boolean findTransitions(
            StateChunk chunk, int stateIndex, int[] state, EnabledTransitions enabledTransitions);

    /// Returns the sink for the successors.
    default StateSink successorSink(Frontier.Writer writer) {
        return writer;
    }

    /// Returns a state with the ids that the tables use.
    default int[] withInternedIds(int[] state) {
        return state;
    }

    /// Called when all states so far, and their successors, are no longer needed.
    default void releaseTemporaryValues() {}
}
