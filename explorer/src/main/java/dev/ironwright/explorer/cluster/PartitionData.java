package dev.ironwright.explorer.cluster;

import java.io.Serializable;

/// A serialized block of states, or of statistics, sent to the process that merges a partition
/// of a distributed search.
///
/// @param targetPartition the destination partition
@SuppressWarnings("ArrayRecordComponent")
public record PartitionData(int targetPartition, boolean containsStates, byte[] serializedContent)
        implements Serializable {}
