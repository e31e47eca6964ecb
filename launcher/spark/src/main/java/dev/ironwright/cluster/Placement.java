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
final class Placement {

    private final int partitions;
    private final Supplier<List<Executor>> liveExecutors;
    private final Map<Integer, Executor> owners = new HashMap<>();
    private final Map<Integer, String> lastMerged = new HashMap<>();
    private List<Executor> executors = List.of();
    private int moves;

    /// @param liveExecutors supplies the registered executors
    Placement(int partitions, Supplier<List<Executor>> liveExecutors) {
        this.partitions = partitions;
        this.liveExecutors = liveExecutors;
    }

    /// Returns the executor for a partition's tasks, or empty while there are no executors.
    synchronized Optional<Executor> owner(int partition) {
        var currentExecutors = liveExecutors.get();
        if (!currentExecutors.equals(executors)) {
            executors = currentExecutors;
            rebalance();
        }
        return Optional.ofNullable(owners.get(partition));
    }

    /// Records where Spark merged a partition. That executor now has its states.
    synchronized void mergedOn(int partition, String id) {
        var previousId = lastMerged.put(partition, id);
        if (previousId != null && !previousId.equals(id)) {
            moves++;
        }
        executors.stream()
                .filter(executor -> executor.id().equals(id))
                .forEach(executor -> owners.put(partition, executor));
    }

    /// Returns how often a partition was merged on another executor than in the previous level.
    synchronized int moves() {
        return moves;
    }

    private void rebalance() {
        owners.values().removeIf(owner -> !executors.contains(owner));
        if (executors.isEmpty()) {
            return;
        }
        int cores = Registration.cores(executors);
        var load = HashMultiset.<Executor>create();
        for (var each = owners.values().iterator(); each.hasNext(); ) {
            var owner = each.next();
            if (load.count(owner) < Math.ceilDiv(partitions * owner.cores(), cores)) {
                load.add(owner);
            } else {
                each.remove();
            }
        }
        var byLoad =
                Comparator.<Executor>comparingDouble(it -> (load.count(it) + 1.0) / it.cores());
        for (int partition = 0; partition < partitions; partition++) {
            if (!owners.containsKey(partition)) {
                var owner = executors.stream().min(byLoad).orElseThrow();
                owners.put(partition, owner);
                load.add(owner);
            }
        }
    }
}
