package dev.ironwright.explorer.search;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Sums the counters of paused workers for a checkpoint.
record SavedCounts(Tables tables, List<Worker> workers) {

    Counts of(long initialDistinct, long nanos, WorkerTotals totals, Findings findings) {
        workers.forEach(worker -> worker.tally().settle());
        var model = tables.instance().model();
        return new Counts(
                initialDistinct,
                sum(Worker::distinct),
                sum(Worker::generated),
                sum(Worker::expanded),
                nanos,
                sums(tables.rowCount(), RowCounts::visits),
                sums(model.actions().size(), RowCounts::fresh),
                totals.asked(),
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
                        .mapToLong(i -> sum(it -> counter.applyAsLong(it.tally(), i))));
    }
}
