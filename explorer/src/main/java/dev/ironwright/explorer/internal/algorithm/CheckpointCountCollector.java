package dev.ironwright.explorer.internal.algorithm;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.SearchCounts;
import dev.ironwright.explorer.search.CoverageCounters;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Sums the counters of paused workers for a checkpoint.
record CheckpointCountCollector(Tables transitionTables, List<SearchWorker> workers) {

    SearchCounts collectCounts(
            long distinctInitialStates,
            long elapsedNanos,
            WorkerTotals workerTotals,
            SearchFindings findings) {
        workers.forEach(worker -> worker.coverageCounters().flushGroupCounts());
        var model = transitionTables.instance().model();
        return new SearchCounts(
                distinctInitialStates,
                sumOverWorkers(SearchWorker::distinctStateCount),
                sumOverWorkers(SearchWorker::generatedStateCount),
                sumOverWorkers(SearchWorker::expandedStateCount),
                elapsedNanos,
                sumPerIndex(transitionTables.rowCount(), CoverageCounters::rowVisitCount),
                sumPerIndex(model.actions().size(), CoverageCounters::newStateCount),
                workerTotals.evaluationsByClaim(),
                findings.encodeForCheckpoint(),
                sumPerIndex(model.claims().size(), CoverageCounters::prunedStateCount),
                workerTotals.clockBlockedStateCount());
    }

    private long sumOverWorkers(ToLongFunction<SearchWorker> counter) {
        return workers.stream().mapToLong(counter).sum();
    }

    private ImmutableLongArray sumPerIndex(
            int indexCount, ToLongBiFunction<CoverageCounters, Integer> counter) {
        return ImmutableLongArray.copyOf(
                IntStream.range(0, indexCount)
                        .mapToLong(i ->
                                sumOverWorkers(
                                        it -> counter.applyAsLong(it.coverageCounters(), i))));
    }
}
