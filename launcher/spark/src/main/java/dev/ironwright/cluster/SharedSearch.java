package dev.ironwright.cluster;

import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.explorer.internal.distributed.ClusterMember;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.loader.PortableInstance;

import org.apache.spark.util.SerializableConfiguration;

import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The description of a search that Spark broadcasts to its executors, each of which builds its
/// own transition tables from it.
///
/// @param searchId a unique id for the search
/// @param hadoopConfiguration the driver's Hadoop configuration, which executors may lack
record SharedSearch(
        String searchId,
        PortableInstance portableInstance,
        SerializableConfiguration hadoopConfiguration)
        implements Serializable {

    /// This process's worker for each search, by search id.
    private static final Map<String, LocalWorker> WORKERS_BY_SEARCH_ID = new ConcurrentHashMap<>();

    /// One executor's search worker, and the serializer for its results.
    record LocalWorker(ClusterMember clusterMember, ValueCoding valueCodec) {}

    /// Returns this process's worker, creating it on first use and discarding those of earlier
    /// searches.
    LocalWorker localWorker() {
        var cachedWorker = WORKERS_BY_SEARCH_ID.get(searchId);
        if (cachedWorker != null) {
            return cachedWorker;
        }
        synchronized (SharedSearch.class) {
            WORKERS_BY_SEARCH_ID
                    .keySet()
                    .removeIf(cachedSearchId -> !cachedSearchId.equals(searchId));
            return WORKERS_BY_SEARCH_ID.computeIfAbsent(searchId, _ -> createWorker());
        }
    }

    private LocalWorker createWorker() {
        SparkProvider.useHadoopConfiguration(hadoopConfiguration.value());
        var instance = portableInstance.instance();
        var transitionTables = new Tables(instance);
        return new LocalWorker(
                new ClusterMember(transitionTables, new ClaimMonitor(transitionTables)),
                new ValueCoding(instance.model()));
    }
}
