package dev.ironwright.explorer.store;

/// The set of states that a search has reached, identified by their fingerprints.
public interface VisitedSet extends AutoCloseable {

    /// Adds fingerprints in order, and marks those for which [#add] would return true.
    ///
    /// @throws OutOfMemoryError if the set is full; the fingerprints added so far are still
    ///   marked
    default void addAll(FingerprintBatch batch) {
        for (int i = 0; i < batch.size(); i++) {
            if (add(batch.fingerprint(i))) {
                batch.markNew(i);
            }
        }
    }

    /// Adds a fingerprint. Returns true if the state must be expanded.
    boolean add(long fingerprint);

    /// Releases the memory.
    @Override
    void close();
}
