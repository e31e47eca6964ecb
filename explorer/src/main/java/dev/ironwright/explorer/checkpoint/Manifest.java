package dev.ironwright.explorer.checkpoint;

import com.google.common.primitives.ImmutableLongArray;

import java.util.List;
import java.util.Map;

/// The metadata of a checkpoint: the model being checked, the search's position and its
/// counters.
///
/// @param subject the properties that identify the search (see [Subject]), and its location
/// @param request the command-line arguments, stored for use on resume
public record Manifest(
        Map<String, String> subject, List<String> request, Position position, Counts counts) {

    public Manifest {
        request = List.copyOf(request);
    }

    /// The valid extent of the checkpoint files, and the search's position in them. Later data
    /// is discarded on resume.
    ///
    /// @param logEnd the length of the state log in bytes
    /// @param chunks the number of allocated chunks
    /// @param journalBytes the length of the journal
    /// @param journalSum the checksum of the journal
    /// @param level the chunks of the current level
    /// @param depth the depth of that level, starting at 1
    public record Position(
            long logEnd, int chunks, long journalBytes, int journalSum, Level level, int depth) {}

    /// The range of state-log chunks that form one breadth-first level.
    ///
    /// @param start the first chunk
    /// @param next the first unexpanded chunk
    /// @param end the end of the range, exclusive
    public record Level(int start, int next, int end) {}

    /// The statistics and findings stored in a checkpoint.
    ///
    /// @param initialDistinct the number of distinct initial states
    /// @param distinct the number of other distinct states
    /// @param generated the number of successors generated
    /// @param nanos the elapsed time
    /// @param visits the use count of each transition-table row
    /// @param fresh the number of new states per action
    /// @param asked the number of tuples evaluated per claim
    /// @param found the encoded violations, deadlock and goals
    /// @param leftOut the number of states pruned per constraint; empty in older checkpoints
    /// @param stopped the number of states blocked only by the clock bound
    public record Counts(
            long initialDistinct,
            long distinct,
            long generated,
            long expanded,
            long nanos,
            ImmutableLongArray visits,
            ImmutableLongArray fresh,
            ImmutableLongArray asked,
            ImmutableLongArray found,
            ImmutableLongArray leftOut,
            long stopped) {}
}
