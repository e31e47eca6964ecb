package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.Coverage;

import java.util.List;
import java.util.Map;

/// The statistics and findings from expanding one partition in a distributed search.
///
/// @param process the id of the worker process
/// @param cells the number of action evaluations in that process so far
/// @param coverage action coverage for this partition, and cumulative claim coverage for the
///   process
/// @param stopped the number of states blocked only by the clock bound
/// @param values newly discovered model values, by hash
public record Expanded(
        String process,
        long generated,
        long cells,
        Coverage coverage,
        long stopped,
        List<Finding> sightings,
        Map<Long, Object> values) {}
