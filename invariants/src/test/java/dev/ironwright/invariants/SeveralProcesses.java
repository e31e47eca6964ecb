package dev.ironwright.invariants;

import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.internal.distributed.ClusterMember;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.Claims;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// A test cluster whose simulated processes share only files and messages. Processes
/// occasionally fail, and their tasks are retried.
final class SeveralProcesses implements Cluster {

    private static final int PARTITIONS = 3;

    private final Instance instance;
    private final RandomGenerator dice;
    private final ClusterMember[] members = new ClusterMember[2];

    SeveralProcesses(Instance instance, RandomGenerator dice) {
        this.instance = instance;
        this.dice = dice;
        IntStream.range(0, members.length).forEach(this::replace);
    }

    private void replace(int place) {
        var tables = new Tables(instance);
        members[place] = new ClusterMember(tables, new Claims(tables));
    }

    private ClusterMember somebody() {
        int place = dice.nextInt(members.length);
        if (dice.nextInt(20) == 0) {
            replace(place);
        }
        return members[place];
    }

    @Override
    public int workers() {
        return 1;
    }

    @Override
    public int partitions() {
        return PARTITIONS;
    }

    @Override
    public CompletableFuture<List<Merged>> run(LevelTask task) {
        var sent = new ArrayList<List<PartitionData>>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            sent.add(expanded(task, partition));
        }
        if (dice.nextInt(5) == 0) {
            int lost = dice.nextInt(PARTITIONS);
            var _ = merged(task, lost, sent);
            sent.set(lost, expanded(task, lost));
        }
        return CompletableFuture.completedFuture(
                IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> merged(task, partition, sent))
                        .toList());
    }

    private List<PartitionData> expanded(LevelTask task, int partition) {
        var all = new ArrayList<PartitionData>();
        somebody().expand(task, partition).forEachRemaining(all::add);
        return all;
    }

    private Merged merged(LevelTask task, int partition, List<List<PartitionData>> sent) {
        var own =
                sent.stream()
                        .flatMap(List::stream)
                        .filter(parcel -> parcel.to() == partition)
                        .iterator();
        return somebody().merge(task, partition, own);
    }

    @Override
    public void close() {
        // They take nothing beside the heap.
    }
}
