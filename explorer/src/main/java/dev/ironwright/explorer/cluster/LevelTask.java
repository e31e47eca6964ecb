package dev.ironwright.explorer.cluster;

import java.io.Serializable;

/// The job for one level of a distributed search: expand each partition, then merge the
/// successors into the partitions of the next level.
///
/// @param folder the path or URL of the shared folder of the level files
/// @param level the level to expand, starting at 1
/// @param partitions the number of partitions, to which states are assigned by fingerprint
/// @param deadlock whether to report deadlocks
/// @param keepsGoing whether to find every violated claim
/// @param goals the goals not reached yet, as a bit set
/// @param stepNanos the timeout for one evaluation of model code
public record LevelTask(
        String folder,
        int level,
        int partitions,
        boolean deadlock,
        boolean keepsGoing,
        long goals,
        long stepNanos)
        implements Serializable {

    /// The hash multiplier. It differs from that of the fingerprint set, so that the states of
    /// one partition spread over all segments of the set.
    private static final long HASH_MULTIPLIER = 0xD1B54A32D192ED03L;

    /// Returns the level files of the search.
    public LevelFiles files() {
        return new LevelFiles(CheckpointLocations.toPath(folder));
    }

    /// Returns the partition that owns a state.
    public int partitionOf(long fingerprint) {
        return (int) Math.unsignedMultiplyHigh(fingerprint * HASH_MULTIPLIER, partitions);
    }
}
