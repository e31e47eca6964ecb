package dev.ironwright.cluster;

import org.apache.spark.Partition;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.rdd.RDD;

import scala.collection.Iterator;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/// An RDD with the content of its parent, whose tasks prefer the executors of a
/// [PartitionPlacement].
///
/// Spark reads the preferences whenever it submits a stage, so a retried stage does not wait for
/// a lost executor.
final class PlacedRdd<T> extends RDD<T> {

    private static final long serialVersionUID = 1;

    private final RDD<T> parentRdd;

    /// Used only on the driver.
    private final transient PartitionPlacement placement;

    private PlacedRdd(JavaRDD<T> parentRdd, PartitionPlacement placement) {
        super(parentRdd.rdd(), parentRdd.classTag());
        this.parentRdd = parentRdd.rdd();
        this.placement = placement;
    }

    static <T> JavaRDD<T> of(JavaRDD<T> parentRdd, PartitionPlacement placement) {
        return new PlacedRdd<>(parentRdd, placement).toJavaRDD();
    }

    @Override
    public Partition[] getPartitions() {
        return parentRdd.partitions();
    }

    @Override
    public Iterator<T> compute(Partition partition, TaskContext context) {
        return parentRdd.iterator(partition, context);
    }

    @Override
    public Seq<String> getPreferredLocations(Partition partition) {
        var locations = placement.ownerOf(partition.index()).map(SparkExecutor::taskLocation);
        return CollectionConverters.asScala(locations.stream().toList()).toList();
    }
}
