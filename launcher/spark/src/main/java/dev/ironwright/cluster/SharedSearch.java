package dev.ironwright.cluster;

import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.explorer.internal.distributed.ClusterMember;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.protocols.loader.PortableInstance;

import org.apache.spark.util.SerializableConfiguration;

import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The description of a search that Spark broadcasts to its executors, each of which builds its
/// own transition tables from it.
///
/// @param id a unique id for the search
/// @param hadoop the driver's Hadoop configuration, which executors may lack
record SharedSearch(String id, PortableInstance protocol, SerializableConfiguration hadoop)
        implements Serializable {

    /// This process's worker for each search, by search id.
    private static final Map<String, LocalWorker> WORKERS = new ConcurrentHashMap<>();

    /// One executor's search worker, and the serializer for its results.
    record LocalWorker(ClusterMember member, ValueCoding coding) {}

    /// Returns this process's worker, creating it on first use and discarding those of earlier
    /// searches.
    LocalWorker localWorker() {
        var cachedWorker = WORKERS.get(id);
        if (cachedWorker != null) {
            return cachedWorker;
        }
        synchronized (SharedSearch.class) {
            WORKERS.keySet().removeIf(each -> !each.equals(id));
            return WORKERS.computeIfAbsent(id, _ -> createWorker());
        }
    }

    private LocalWorker createWorker() {
        SparkProvider.use(hadoop.value());
        var instance = protocol.instance();
        var tables = new Tables(instance);
        return new LocalWorker(
                new ClusterMember(tables, new Claims(tables)), new ValueCoding(instance.model()));
    }
}
