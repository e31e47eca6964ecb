package dev.ironwright.explorer.cluster;

import java.util.OptionalInt;

/// Specifies the cluster of a distributed search.
///
/// @param masterAddress the cluster's address
/// @param partitionCount the number of hash partitions; empty to derive it from the cluster's size
public record ClusterOptions(String masterAddress, OptionalInt partitionCount) {}
