package dev.ironwright.cluster;

import com.google.common.collect.HashMultiset;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Assigns each partition to the executor that has its visited states in memory.
///
/// Any other executor must first read all earlier levels of the partition. Assignments therefore
/// change only when executors join or leave, and then as few as possible. Thread-safe.
final class PartitionPlacement {

    private final int partitionCount;
    private final Supplier<List<SparkExecutor>> liveExecutors;
    private final Map<Integer, SparkExecutor> ownersByPartition = new HashMap<>();
    private final Map<Integer, String> lastExecutorIdByPartition = new HashMap<>();
    private List<SparkExecutor> knownExecutors = List.of();
    private int partitionMoveCount;

    /// @param liveExecutors supplies the registered executors
    PartitionPlacement(int partitionCount, Supplier<List<SparkExecutor>> liveExecutors) {
        this.partitionCount = partitionCount;
        this.liveExecutors = liveExecutors;
    }

    /// Returns the executor for a partition's tasks, or empty while there are no executors.
    synchronized Optional<SparkExecutor> ownerOf(int partitionIndex) {
        var currentExecutors = liveExecutors.get();
        if (!currentExecutors.equals(knownExecutors)) {
            knownExecutors = currentExecutors;
            rebalance();
        }
        return Optional.ofNullable(ownersByPartition.get(partitionIndex));
    }

    /// Records where Spark merged a partition. That executor now has its states.
    synchronized void recordMergeExecutor(int partitionIndex, String executorId) {
        var previousExecutorId = lastExecutorIdByPartition.put(partitionIndex, executorId);
        if (previousExecutorId != null && !previousExecutorId.equals(executorId)) {
            partitionMoveCount++;
        }
        knownExecutors.stream()
                .filter(executor -> executor.id().equals(executorId))
                .forEach(executor -> ownersByPartition.put(partitionIndex, executor));
    }

    /// Returns how often a partition was merged on another executor than in the previous level.
    synchronized int partitionMoveCount() {
        return partitionMoveCount;
    }

    private void rebalance() {
        ownersByPartition.values().removeIf(owner -> !knownExecutors.contains(owner));
        if (knownExecutors.isEmpty()) {
            return;
        }
        int totalCoreCount = ExecutorRegistration.totalCoreCount(knownExecutors);
        var partitionCounts = HashMultiset.<SparkExecutor>create();
        for (var ownerIterator = ownersByPartition.values().iterator(); ownerIterator.hasNext(); ) {
            var owner = ownerIterator.next();
            if (partitionCounts.count(owner)
                    < Math.ceilDiv(partitionCount * owner.coreCount(), totalCoreCount)) {
                partitionCounts.add(owner);
            } else {
                ownerIterator.remove();
            }
        }
        var leastLoadedFirst =
                Comparator.<SparkExecutor>comparingDouble(
                        it -> (partitionCounts.count(it) + 1.0) / it.coreCount());
        for (int partitionIndex = 0; partitionIndex < partitionCount; partitionIndex++) {
            if (!ownersByPartition.containsKey(partitionIndex)) {
                var owner = knownExecutors.stream().min(leastLoadedFirst).orElseThrow();
                ownersByPartition.put(partitionIndex, owner);
                partitionCounts.add(owner);
            }
        }
    }
}
