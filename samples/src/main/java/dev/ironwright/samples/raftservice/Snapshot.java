package dev.ironwright.samples.raftservice;

/// The store and membership after a committed log prefix, sent to a lagging follower.
///
/// @param term the term of the last included entry
public record Snapshot(long term, Configuration configuration, Store store) {

    long index() {
        return store.applied();
    }
}
