package dev.ironwright.explorer.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A connection to the worker processes that run one distributed search.
public interface Cluster extends AutoCloseable {

    /// Returns whether the workers have started, so that [#partitions] reflects the cluster's
    /// size. A search polls this method before it expands the first level.
    default boolean isReady() {
        return true;
    }

    /// Returns the number of partitions that can be processed concurrently.
    int workers();

    /// Returns the preferred number of hash partitions for the state space. A resumed search
    /// keeps its saved number, which is in [LevelTask#partitions].
    int partitions();

    /// Expands one level, and returns the result for each partition of the next. Cancelling the
    /// future aborts the work.
    CompletableFuture<List<Merged>> run(LevelTask task);

    @Override
    void close();
}
