package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.hostsets.HostSetRun;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.WorkLimitExceededException;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.tables.LimitReachedException;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/// Runs a search by host sets in turns, under the limits of a plan.
final class HostSetSearch implements AutoCloseable {

    private final SearchContext context;
    private final SearchLimits limits;
    private final WorkerPool pool;
    private final HostSetRun run;
    private final long startNanos = System.nanoTime();
    private boolean isDecided;
    private volatile boolean isClosed;

    /// @param offHeapBytes supplies the memory that other searches hold outside the heap
    HostSetSearch(SearchContext context, LongSupplier offHeapBytes) {
        this.context = context;
        pool = new WorkerPool(context.transitionTables(), context.plan(), () -> {});
        run = new HostSetRun(context, pool::runOnAllThreads, this::throwIfLimitReached);
        // The largest long means that there is no limit.
        limits =
                new SearchLimits(
                        context,
                        () -> Math.min(statistics().distinct(), Long.MAX_VALUE - 1),
                        offHeapBytes);
    }

    /// Continues until the search ends or its work runs out. See [HostSetRun#run].
    void takeTurn(ToLongFunction<BigInteger> maxWork, long minStatesToCheck) {
        assert !isDecided && reachedLimit().isEmpty() : "an aborted search cannot continue";
        ToLongFunction<BigInteger> maxWorkWithinLimits =
                states -> {
                    throwIfLimitReached();
                    return maxWork.applyAsLong(states);
                };
        try {
            limits.enforceDuring(() ->
                    isDecided =
                            pool.callAndWait(
                                    () -> run.run(maxWorkWithinLimits, minStatesToCheck),
                                    this::reportProgress));
        } catch (WorkLimitExceededException | LimitReachedException _) {
            // Either the turn is over, or the limit is recorded and appears in the verdict.
        } catch (OutOfMemoryError _) {
            limits.markReached(Verdict.Limit.MEMORY);
        } catch (RuntimeException | StackOverflowError e) {
            run.findings().recordFailure(context.transitionTables(), e);
        }
        isDecided |= run.findings().hasViolationOrFailure();
    }

    /// Returns true if the search has checked all states, or has a finding.
    boolean isDecided() {
        return isDecided;
    }

    Optional<Verdict.Limit> reachedLimit() {
        return isDecided ? Optional.empty() : limits.reachedLimit();
    }

    /// Returns the number of states so far, whose claims may not all have been checked.
    double foundStates() {
        return run.foundStates().doubleValue();
    }

    long work() {
        return run.work();
    }

    /// @param limit the limit that stopped the search, if it is not decided
    SearchResult result(Optional<Verdict.Limit> limit) {
        assert isDecided || limit.isPresent() : "an incomplete search would count as complete";
        return new SearchResult(
                context.transitionTables(),
                context.claimMonitor(),
                new SearchResult.FindingsWithPaths(
                        run.findings(), run.pathsToFindings(), Order.HOST_SETS),
                run.totals(),
                new SearchResult.ExploredExtent(statistics(), limit, 0, List.of()));
    }

    Census statistics() {
        return Census.of(
                run.checked(),
                0,
                context.transitionTables().cells(),
                Duration.ofNanos(System.nanoTime() - startNanos),
                MemoryLimit.usedHeapBytes());
    }

    private void throwIfLimitReached() {
        context.control().proceed();
        limits.checkLimits();
        if (isClosed || limits.reachedLimit().isPresent()) {
            throw new LimitReachedException();
        }
    }

    private void reportProgress() {
        limits.poll();
        var census = statistics();
        context.listener()
                .on(
                        new Progress.Snapshot(
                                Progress.Phase.SEARCH, census, census.footprint().memory()));
    }

    @Override
    public void close() {
        isClosed = true;
        pool.close();
    }
}
