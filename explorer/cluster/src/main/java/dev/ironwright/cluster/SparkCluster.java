package dev.ironwright.cluster;

import com.google.common.collect.Iterators;

import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.protocols.loader.PortableInstance;
import dev.ironwright.protocols.model.Instance;

import org.apache.spark.HashPartitioner;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;

import scala.Tuple2;

import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Runs a distributed search on Apache Spark.
///
/// Each breadth-first level is a job with two stages: expanding the partitions, and merging the
/// successors into the next level. Spark retries lost tasks.
final class SparkCluster implements Cluster {

    private static final int PARTITIONS_PER_CORE = 2;

    private final JavaSparkContext spark;
    private final Broadcast<SharedSearch> search;
    private final ValueCoding coding;
    private final int partitions;

    SparkCluster(String master, Instance instance) {
        var settings =
                new SparkConf()
                        .setAppName("Ironwright " + instance.model().name())
                        .setIfMissing("spark.master", master)
                        .setIfMissing("spark.ui.enabled", "false")
                        .setIfMissing("spark.ui.showConsoleProgress", "false");
        if (master.startsWith("local-cluster")) {
            // Its processes are on this machine, where all classes are.
            settings.setIfMissing(
                    "spark.executor.extraClassPath", System.getProperty("java.class.path"));
        } else if (!master.startsWith("local")) {
            settings.setIfMissing(
                    "spark.jars", String.join(",", JavaSparkContext.jarOfClass(getClass())));
        }
        spark = new JavaSparkContext(settings);
        partitions = PARTITIONS_PER_CORE * spark.defaultParallelism();
        coding = new ValueCoding(instance.model());
        search =
                spark.broadcast(
                        new SharedSearch(
                                UUID.randomUUID().toString(), PortableInstance.of(instance)));
    }

    @Override
    public int workers() {
        return partitions / PARTITIONS_PER_CORE;
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public CompletableFuture<List<Merged>> run(LevelTask task) {
        var shared = search;
        var job =
                spark.parallelize(IntStream.range(0, partitions).boxed().toList(), partitions)
                        .flatMapToPair(partition -> expand(shared.value(), task, partition))
                        .partitionBy(new HashPartitioner(partitions))
                        .mapPartitionsWithIndex(
                                (partition, found) -> merge(shared.value(), task, partition, found),
                                true)
                        .collectAsync();
        var answer =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        return job.get().stream()
                                .map(bytes -> coding.read(bytes, Merged.class))
                                .toList();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                });
        var _ =
                answer.whenComplete((_, _) -> {
                    if (answer.isCancelled()) {
                        job.cancel(true);
                    }
                });
        return answer;
    }

    private static Iterator<Tuple2<Integer, PartitionData>> expand(
            SharedSearch search, LevelTask task, int partition) {
        return Iterators.transform(
                search.part().member().expand(task, partition),
                parcel -> new Tuple2<>(parcel.to(), parcel));
    }

    private static Iterator<byte[]> merge(
            SharedSearch search,
            LevelTask task,
            int partition,
            Iterator<Tuple2<Integer, PartitionData>> found) {
        var part = search.part();
        var merged = part.member().merge(task, partition, Iterators.transform(found, Tuple2::_2));
        return List.of(part.coding().write(merged)).iterator();
    }

    @Override
    public void close() {
        spark.close();
    }
}
