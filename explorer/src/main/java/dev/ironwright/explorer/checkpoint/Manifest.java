package dev.ironwright.explorer.checkpoint;

import com.google.common.primitives.ImmutableLongArray;

import java.util.List;
import java.util.Map;

/// The metadata of a checkpoint: the model being checked, the search's position and its
/// counters.
///
/// @param searchProperties the properties that identify the search (see [SearchIdentity]), and
///     its location
/// @param commandArguments the command-line arguments, stored for use on resume
public record Manifest(
        Map<String, String> searchProperties,
        List<String> commandArguments,
        SearchPosition searchPosition,
        SearchCounts counts) {

    public Manifest {
        commandArguments = List.copyOf(commandArguments);
    }

    /// The valid extent of the checkpoint files, and the search's position in them. Later data
    /// is discarded on resume.
    ///
    /// @param stateLogBytes the length of the state log in bytes
    /// @param chunkCount the number of allocated chunks
    /// @param journalBytes the length of the journal
    /// @param journalChecksum the checksum of the journal
    /// @param currentLevel the chunks of the current level
    /// @param depth the depth of that level, starting at 1
    public record SearchPosition(
            long stateLogBytes,
            int chunkCount,
            long journalBytes,
            int journalChecksum,
            LevelChunkRange currentLevel,
            int depth) {}

    /// The range of state-log chunks that form one breadth-first level.
    ///
    /// @param startChunk the first chunk
    /// @param nextChunk the first unexpanded chunk
    /// @param endChunk the end of the range, exclusive
    public record LevelChunkRange(int startChunk, int nextChunk, int endChunk) {}

    /// The statistics and findings stored in a checkpoint.
    ///
    /// @param distinctInitialStates the number of distinct initial states
    /// @param distinctStates the number of other distinct states
    /// @param generatedStates the number of successors generated
    /// @param elapsedNanos the elapsed time
    /// @param transitionRowUseCounts the use count of each transition-table row
    /// @param newStatesByAction the number of new states per action
    /// @param evaluationsByClaim the number of tuples evaluated per claim
    /// @param encodedFindings the encoded violations, deadlock and goals
    /// @param prunedByConstraint the number of states pruned per constraint; empty in older
    ///     checkpoints
    /// @param clockBlockedStates the number of states blocked only by the clock bound
    public record SearchCounts(
            long distinctInitialStates,
            long distinctStates,
            long generatedStates,
            long expandedStates,
            long elapsedNanos,
            ImmutableLongArray transitionRowUseCounts,
            ImmutableLongArray newStatesByAction,
            ImmutableLongArray evaluationsByClaim,
            ImmutableLongArray encodedFindings,
            ImmutableLongArray prunedByConstraint,
            long clockBlockedStates) {}
}
