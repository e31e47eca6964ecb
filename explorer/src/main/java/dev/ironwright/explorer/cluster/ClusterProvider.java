package dev.ironwright.explorer.cluster;

import dev.ironwright.protocols.model.Instance;

import java.util.Optional;
import java.util.ServiceLoader;

/// The service interface for distributed search back ends, discovered with
/// `java.util.ServiceLoader`.
public interface ClusterProvider {

    /// Returns the first provider on the class path, if any.
    static Optional<ClusterProvider> find() {
        return ServiceLoader.load(ClusterProvider.class).findFirst();
    }

    /// Connects to a cluster to check the given instance.
    ///
    /// @param master the cluster's address
    Cluster connect(String master, Instance instance);
}
