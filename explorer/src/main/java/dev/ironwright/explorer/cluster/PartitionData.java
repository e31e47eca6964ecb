package dev.ironwright.explorer.cluster;

import java.io.Serializable;

/// A serialized block of states, or of statistics, sent to the process that merges a partition
/// of a distributed search.
///
/// @param to the destination partition
@SuppressWarnings("ArrayRecordComponent")
public record PartitionData(int to, boolean states, byte[] content) implements Serializable {}
