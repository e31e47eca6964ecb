package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.WorkLimitExceededException;

import java.util.concurrent.atomic.AtomicLong;

/// Counts the work of all threads, which unlike time is reproducible. One unit costs about as much
/// as one generated state of an explicit search.
final class Budget {

    private static final int POLL_INTERVAL_BITS = 13;

    private final AtomicLong spent = new AtomicLong();
    private final Runnable pollForAbort;
    private volatile long limit;

    /// @param pollForAbort runs regularly, and may abort the search with an exception
    Budget(Runnable pollForAbort) {
        this.pollForAbort = pollForAbort;
    }

    long spent() {
        return spent.get();
    }

    void setLimit(long newLimit) {
        limit = newLimit;
    }

    /// Counts work. The caller's caches must be consistent, because the search may continue later.
    ///
    /// @throws WorkLimitExceededException if the total exceeds the limit
    void spend(long units) {
        long total = spent.addAndGet(units);
        if (total > limit) {
            throw new WorkLimitExceededException();
        }
        if (total >>> POLL_INTERVAL_BITS != (total - units) >>> POLL_INTERVAL_BITS) {
            pollForAbort.run();
        }
    }
}
