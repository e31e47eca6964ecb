/// Distributed state-space search on Apache Spark. Start at [SparkCluster].
///
/// This package only schedules tasks; the explorer defines what they compute. Each executor
/// builds its own tables from a broadcast `SharedSearch`. `PartitionPlacement` keeps a
/// partition on the executor that has its visited set, but no result depends on that. The
/// number of partitions is part of a checkpoint, so `ExecutorRegistration` waits for the
/// executors before it is chosen.
@NullMarked
package dev.ironwright.cluster;

import org.jspecify.annotations.NullMarked;
