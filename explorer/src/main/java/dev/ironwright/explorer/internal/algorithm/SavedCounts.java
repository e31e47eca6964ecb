package dev.ironwright.explorer.internal.algorithm;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.RowCounts;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Sums the counters of paused workers for a checkpoint.
record SavedCounts(Tables tables, List<Worker> workers) {

    Counts of(long initialDistinct, long nanos, WorkerTotals totals, Findings findings) {
        workers.forEach(worker -> worker.counts().flushBundles());
        var model = tables.instance().model();
        return new Counts(
                initialDistinct,
                sum(Worker::distinct),
                sum(Worker::generated),
                sum(Worker::expanded),
                nanos,
                sums(tables.rowCount(), RowCounts::visits),
                sums(model.actions().size(), RowCounts::fresh),
                totals.evaluatedTuples(),
                findings.saved(),
                sums(model.claims().size(), RowCounts::leftOut),
                totals.stopped());
    }

    private long sum(ToLongFunction<Worker> counter) {
        return workers.stream().mapToLong(counter).sum();
    }

    private ImmutableLongArray sums(int count, ToLongBiFunction<RowCounts, Integer> counter) {
        return ImmutableLongArray.copyOf(
                IntStream.range(0, count)
                        .mapToLong(i -> sum(it -> counter.applyAsLong(it.counts(), i))));
    }
}
