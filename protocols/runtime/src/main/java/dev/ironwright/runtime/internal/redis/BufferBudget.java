package dev.ironwright.runtime.internal.redis;

/// Counts the bytes of commands and replies that all connections of a listener hold.
final class BufferBudget {

    /// A connection may always hold this much, so that large commands cannot block small ones.
    static final int ALLOWANCE_BYTES = 1 << 16;

    private final long limitBytes;
    private long usedBytes;

    BufferBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// @param bytes negative to release bytes
    void add(long bytes) {
        usedBytes += bytes;
        assert usedBytes >= 0;
    }

    /// Returns whether a connection's queue of the given size may grow.
    boolean allowsGrowth(long queueBytes) {
        return usedBytes <= limitBytes || queueBytes <= ALLOWANCE_BYTES;
    }
}
