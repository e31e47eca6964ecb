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

    /// What this process takes part with.
    private static final Map<String, Part> PARTS = new ConcurrentHashMap<>();

    /// One executor's search worker, and the serializer for its results.
    record Part(ClusterMember member, ValueCoding coding) {}

    /// The part of this process, made when it is first asked for. Those of earlier searches are forgotten.
    Part part() {
        var known = PARTS.get(id);
        if (known != null) {
            return known;
        }
        synchronized (SharedSearch.class) {
            PARTS.keySet().removeIf(each -> !each.equals(id));
            return PARTS.computeIfAbsent(id, _ -> begin());
        }
    }

    private Part begin() {
        SparkProvider.use(hadoop.value());
        var instance = protocol.instance();
        var tables = new Tables(instance);
        return new Part(
                new ClusterMember(tables, new Claims(tables)), new ValueCoding(instance.model()));
    }
}
