package dev.ironwright.cluster;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Iterators;

import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.protocols.loader.PortableInstance;
import dev.ironwright.protocols.model.Instance;

import org.apache.spark.HashPartitioner;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import scala.Tuple2;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Runs a distributed search on Apache Spark.
///
/// Each breadth-first level is a job with two stages: expanding the partitions, and merging the
/// successors into the next level. Both stages of a partition run on the executor that
/// [PartitionPlacement] assigns to it. Spark retries lost tasks.
final class SparkCluster implements Cluster {

    private static final int PARTITIONS_PER_CORE = 2;
    private static final Duration EXECUTOR_WAIT_WARNING_DELAY = Duration.ofSeconds(15);
    private static final Logger LOG = LoggerFactory.getLogger(SparkCluster.class);

    private final ClusterOptions options;
    private final JavaSparkContext sparkContext;
    private final ExecutorRegistration executorRegistration;
    private final Broadcast<SharedSearch> searchBroadcast;
    private final ValueCoding valueCodec;
    private final Stopwatch stopwatch;
    private @Nullable PartitionPlacement placement;
    private boolean hasWarnedOfNoExecutors;

    /// A partition's serialized [Merged], and the executor that merged it.
    @SuppressWarnings("ArrayRecordComponent")
    private record MergeResult(int partitionIndex, String executorId, byte[] serializedMerge)
            implements Serializable {}

    /// @param userSettings the user's Spark settings
    SparkCluster(ClusterOptions options, Instance instance, SparkConf userSettings) {
        this.options = options;
        var settings =
                SparkSettings.withSearchDefaults(
                        userSettings, options.masterAddress(), instance.model().name());
        executorRegistration = new ExecutorRegistration(settings);
        sparkContext = new JavaSparkContext(settings);
        stopwatch = Stopwatch.createStarted();
        valueCodec = new ValueCoding(instance.model());
        searchBroadcast =
                sparkContext.broadcast(
                        new SharedSearch(
                                UUID.randomUUID().toString(),
                                PortableInstance.of(instance),
                                new SerializableConfiguration(sparkContext.hadoopConfiguration())));
    }

    @Override
    public boolean isReady() {
        if (sparkContext.sc().isStopped()) {
            throw new UncheckedIOException(
                    new IOException(
                            "Spark stopped the application before its executors started. Check"
                                    + " the address and the logs of the master "
                                    + sparkContext.master()));
        }
        var executors = ExecutorListener.liveExecutors();
        if (executors.isEmpty()
                && !hasWarnedOfNoExecutors
                && stopwatch.elapsed().compareTo(EXECUTOR_WAIT_WARNING_DELAY) > 0) {
            hasWarnedOfNoExecutors = true;
            LOG.warn(
                    "Waiting for executors. Check that {} has workers with free cores and memory.",
                    sparkContext.master());
        }
        return executorRegistration.isComplete(executors, stopwatch.elapsed());
    }

    @Override
    public int workers() {
        return Math.max(1, ExecutorRegistration.totalCoreCount(ExecutorListener.liveExecutors()));
    }

    @Override
    public int partitions() {
        int coreCount = sparkContext.getConf().getInt("spark.default.parallelism", workers());
        return options.partitionCount().orElse(PARTITIONS_PER_CORE * coreCount);
    }

    /// Returns how often a partition has moved to another executor.
    int partitionMoveCount() {
        return placement == null ? 0 : placement.partitionMoveCount();
    }

    private PartitionPlacement getOrCreatePlacement(int partitionCount) {
        if (placement == null) {
            placement =
                    new PartitionPlacement(
                            partitionCount,
                            sparkContext.isLocal() ? List::of : ExecutorListener::liveExecutors);
        }
        return placement;
    }

    @Override
    public CompletableFuture<List<Merged>> run(LevelTask task) {
        var broadcastHandle = searchBroadcast;
        int partitionCount = task.partitions();
        var partitionPlacement = getOrCreatePlacement(partitionCount);
        var partitionIndices =
                sparkContext.parallelize(
                        IntStream.range(0, partitionCount).boxed().toList(), partitionCount);
        var successorRdd =
                PlacedRdd.of(partitionIndices, partitionPlacement)
                        .flatMapToPair(partitionIndex ->
                                expandPartition(broadcastHandle.value(), task, partitionIndex))
                        .partitionBy(new HashPartitioner(partitionCount))
                        .values();
        var mergeJob =
                PlacedRdd.of(successorRdd, partitionPlacement)
                        .mapPartitionsWithIndex(
                                (partitionIndex, discoveredStates) ->
                                        mergePartition(
                                                broadcastHandle.value(),
                                                task,
                                                partitionIndex,
                                                discoveredStates),
                                true)
                        .collectAsync();
        var mergeFuture =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        var mergeResults = mergeJob.get();
                        mergeResults.forEach(mergeResult ->
                                partitionPlacement.recordMergeExecutor(
                                        mergeResult.partitionIndex, mergeResult.executorId));
                        return mergeResults.stream()
                                .map(mergeResult ->
                                        valueCodec.deserialize(
                                                mergeResult.serializedMerge, Merged.class))
                                .toList();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                });
        var _ =
                mergeFuture.whenComplete((_, _) -> {
                    if (mergeFuture.isCancelled()) {
                        mergeJob.cancel(true);
                    }
                });
        return mergeFuture;
    }

    private static Iterator<Tuple2<Integer, PartitionData>> expandPartition(
            SharedSearch sharedSearch, LevelTask task, int partitionIndex) {
        return Iterators.transform(
                sharedSearch.localWorker().clusterMember().expandPartition(task, partitionIndex),
                partitionData -> new Tuple2<>(partitionData.targetPartition(), partitionData));
    }

    private static Iterator<MergeResult> mergePartition(
            SharedSearch sharedSearch,
            LevelTask task,
            int partitionIndex,
            Iterator<PartitionData> discoveredStates) {
        var worker = sharedSearch.localWorker();
        var serializedMerge =
                worker.valueCodec()
                        .serialize(
                                worker.clusterMember()
                                        .mergePartition(task, partitionIndex, discoveredStates));
        return List.of(
                        new MergeResult(
                                partitionIndex, SparkEnv.get().executorId(), serializedMerge))
                .iterator();
    }

    @Override
    public void close() {
        LOG.info("Partitions moved between executors {} times.", partitionMoveCount());
        sparkContext.close();
    }
}
