package dev.ironwright.explorer.cluster;

import dev.ironwright.protocols.model.Instance;

import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/// The service interface for distributed search back ends, discovered with
/// `java.util.ServiceLoader`.
public interface ClusterProvider {

    /// Returns the first provider on the class path, if any.
    static Optional<ClusterProvider> findProvider() {
        return ServiceLoader.load(ClusterProvider.class, ClusterProvider.class.getClassLoader())
                .findFirst();
    }

    /// Connects to a cluster to check the given instance.
    Cluster connect(ClusterOptions options, Instance instance);

    /// Returns the path of a URL on one of the cluster's file systems. The path supports streams,
    /// but not necessarily channels, and its `toString()` is a URL that any process can resolve.
    ///
    /// @throws dev.ironwright.explorer.CheckpointException if the file system is unavailable
    Path resolveUrl(String url);
}
