package dev.ironwright.cluster;

import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.protocols.model.Instance;

/// Provides the Apache Spark back end for distributed search.
public final class SparkProvider implements ClusterProvider {

    @Override
    public Cluster connect(String master, Instance instance) {
        return new SparkCluster(master, instance);
    }
}
