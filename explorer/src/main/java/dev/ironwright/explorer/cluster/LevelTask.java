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

    /// Another number than that of the fingerprint set, so that a partition fills all of its segments.
    private static final long SPREAD = 0xD1B54A32D192ED03L;

    /// The files of the levels.
    public LevelFiles files() {
        return new LevelFiles(Locations.path(folder));
    }

    /// The partition to which a state belongs.
    public int partitionOf(long fingerprint) {
        return (int) Math.unsignedMultiplyHigh(fingerprint * SPREAD, partitions);
    }
}
