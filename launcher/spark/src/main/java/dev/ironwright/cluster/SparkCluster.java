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
/// [Placement] assigns to it. Spark retries lost tasks.
final class SparkCluster implements Cluster {

    private static final int PARTITIONS_PER_CORE = 2;
    private static final Duration WARN_AFTER = Duration.ofSeconds(15);
    private static final Logger LOG = LoggerFactory.getLogger(SparkCluster.class);

    private final ClusterOptions options;
    private final JavaSparkContext spark;
    private final Registration registration;
    private final Broadcast<SharedSearch> search;
    private final ValueCoding coding;
    private final Stopwatch clock;
    private @Nullable Placement placement;
    private boolean warned;

    /// A partition's serialized [Merged], and the executor that merged it.
    @SuppressWarnings("ArrayRecordComponent")
    private record Result(int partition, String executor, byte[] merged) implements Serializable {}

    /// @param userSettings the user's Spark settings
    SparkCluster(ClusterOptions options, Instance instance, SparkConf userSettings) {
        this.options = options;
        var settings = SparkSettings.of(userSettings, options.master(), instance.model().name());
        registration = new Registration(settings);
        spark = new JavaSparkContext(settings);
        clock = Stopwatch.createStarted();
        coding = new ValueCoding(instance.model());
        search =
                spark.broadcast(
                        new SharedSearch(
                                UUID.randomUUID().toString(),
                                PortableInstance.of(instance),
                                new SerializableConfiguration(spark.hadoopConfiguration())));
    }

    @Override
    public boolean isReady() {
        if (spark.sc().isStopped()) {
            throw new UncheckedIOException(
                    new IOException(
                            "Spark stopped the application before its executors started. Check"
                                    + " the address and the logs of the master "
                                    + spark.master()));
        }
        var executors = ExecutorListener.executors();
        if (executors.isEmpty() && !warned && clock.elapsed().compareTo(WARN_AFTER) > 0) {
            warned = true;
            LOG.warn(
                    "Waiting for executors. Check that {} has workers with free cores and memory.",
                    spark.master());
        }
        return registration.isComplete(executors, clock.elapsed());
    }

    @Override
    public int workers() {
        return Math.max(1, Registration.cores(ExecutorListener.executors()));
    }

    @Override
    public int partitions() {
        int cores = spark.getConf().getInt("spark.default.parallelism", workers());
        return options.partitions().orElse(PARTITIONS_PER_CORE * cores);
    }

    /// Returns how often a partition has moved to another executor.
    int moves() {
        return placement == null ? 0 : placement.moves();
    }

    private Placement placement(int partitions) {
        if (placement == null) {
            placement =
                    new Placement(
                            partitions, spark.isLocal() ? List::of : ExecutorListener::executors);
        }
        return placement;
    }

    @Override
    public CompletableFuture<List<Merged>> run(LevelTask task) {
        var sharedSearch = search;
        int partitions = task.partitions();
        var owners = placement(partitions);
        var indices =
                spark.parallelize(IntStream.range(0, partitions).boxed().toList(), partitions);
        var successors =
                PlacedRdd.of(indices, owners)
                        .flatMapToPair(partition -> expand(sharedSearch.value(), task, partition))
                        .partitionBy(new HashPartitioner(partitions))
                        .values();
        var job =
                PlacedRdd.of(successors, owners)
                        .mapPartitionsWithIndex(
                                (partition, found) ->
                                        merge(sharedSearch.value(), task, partition, found),
                                true)
                        .collectAsync();
        var future =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        var results = job.get();
                        results.forEach(each -> owners.mergedOn(each.partition, each.executor));
                        return results.stream()
                                .map(each -> coding.read(each.merged, Merged.class))
                                .toList();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                });
        var _ =
                future.whenComplete((_, _) -> {
                    if (future.isCancelled()) {
                        job.cancel(true);
                    }
                });
        return future;
    }

    private static Iterator<Tuple2<Integer, PartitionData>> expand(
            SharedSearch search, LevelTask task, int partition) {
        return Iterators.transform(
                search.localWorker().member().expand(task, partition),
                data -> new Tuple2<>(data.to(), data));
    }

    private static Iterator<Result> merge(
            SharedSearch search,
            LevelTask task,
            int partition,
            Iterator<PartitionData> discoveredStates) {
        var worker = search.localWorker();
        var mergedData =
                worker.coding().write(worker.member().merge(task, partition, discoveredStates));
        return List.of(new Result(partition, SparkEnv.get().executorId(), mergedData)).iterator();
    }

    @Override
    public void close() {
        LOG.info("Partitions moved between executors {} times.", moves());
        spark.close();
    }
}
