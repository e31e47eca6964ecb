package dev.ironwright.explorer.search;

import dev.ironwright.explorer.store.Chunk;

/// Finds the enabled transitions of the states that one [Worker] expands.
sealed interface SuccessorFinder permits TableSuccessors, DirectSuccessors {

    /// Called before the states of a chunk are expanded.
    default void begin(Chunk chunk) {}

    /// Finds the transitions of a state of a chunk.
    ///
    /// @param state the unpacked state, which receives ids for the values that the chunk holds
    /// @return false if the state cannot be expanded and the search must be repeated
    /// @throws dev.ironwright.protocols.model.MistakeException if an action fails
    boolean find(Chunk chunk, int index, int[] state, EnabledMoves into);

    /// Returns the sink for the successors.
    default StateSink sink(Frontier.Writer writer) {
        return writer;
    }

    /// Returns a state with the ids that the tables use.
    default int[] interned(int[] state) {
        return state;
    }

    /// Called when all states so far, and their successors, are no longer needed.
    default void release() {}
}
