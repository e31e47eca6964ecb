package dev.ironwright.explorer.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A connection to the worker processes that run one distributed search.
public interface Cluster extends AutoCloseable {

    /// Returns the number of partitions that can be processed concurrently.
    int workers();

    /// Returns the preferred number of hash partitions for the state space.
    int partitions();

    /// Expands one level, and returns the result for each partition of the next. Cancelling the
    /// future aborts the work.
    CompletableFuture<List<Merged>> run(LevelTask task);

    @Override
    void close();
}
