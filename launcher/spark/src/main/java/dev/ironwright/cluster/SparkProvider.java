package dev.ironwright.cluster;

import dev.ironwright.cluster.hadoop.HadoopProvider;
import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.protocols.model.Instance;

import org.apache.hadoop.conf.Configuration;
import org.apache.spark.SparkConf;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/// Provides the Apache Spark back end for distributed search, and Hadoop's file systems.
public final class SparkProvider implements ClusterProvider {

    private static @Nullable Configuration cachedHadoopConfiguration;

    @Override
    public Cluster connect(ClusterOptions options, Instance instance) {
        return new SparkCluster(options, instance, new SparkConf());
    }

    @Override
    public Path resolveUrl(String url) {
        try {
            return new HadoopProvider(hadoopConfiguration()).pathOfUrl(url);
        } catch (IOException | RuntimeException e) {
            // Hadoop reports unknown hosts and missing connector classes as unchecked exceptions.
            throw new CheckpointException(
                    ("cannot open the file system of %s: %s. Check the URL and the Hadoop"
                                    + " configuration in HADOOP_CONF_DIR.")
                            .formatted(url, e.getMessage()),
                    e);
        }
    }

    /// Makes this process use the Hadoop configuration of the driver's Spark context.
    static synchronized void useHadoopConfiguration(Configuration configuration) {
        cachedHadoopConfiguration = configuration;
    }

    /// Returns the Hadoop configuration. The driver reads a checkpoint before it has a Spark
    /// context, so this method applies the `spark.hadoop.*` settings itself.
    private static synchronized Configuration hadoopConfiguration() {
        if (cachedHadoopConfiguration == null) {
            var configuration = new Configuration();
            for (var setting : new SparkConf().getAllWithPrefix("spark.hadoop.")) {
                configuration.set(setting._1(), setting._2());
            }
            cachedHadoopConfiguration = configuration;
        }
        return cachedHadoopConfiguration;
    }
}
