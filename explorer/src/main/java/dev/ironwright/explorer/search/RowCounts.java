package dev.ironwright.explorer.search;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.direct.ActionCounts;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.RowIndex.Counted;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// One worker's coverage counters: uses of each transition-table row, and new states per
/// action.
///
/// The counts of enabled and disabled actions are later derived from the rows, which avoids
/// updating a counter for every successor.
public final class RowCounts {

    private long[] visits = new long[64];
    private long[] bundleVisits = new long[64];
    private final List<Counted> bundles = new ArrayList<>();
    private final List<Runnable> flushes = new ArrayList<>();
    private final long[] newStates;
    private final long[] pruned;
    private final List<ActionCounts> direct;
    private long clockBlocked;
    private Optional<ImmutableLongArray> evaluatedTuples = Optional.empty();
    private ImmutableLongArray prunedBefore = ImmutableLongArray.of();

    public RowCounts(Tables tables) {
        direct = ActionCounts.of(tables.instance());
        newStates = new long[tables.instance().model().actions().size()];
        pruned = new long[tables.instance().model().claims().size()];
    }

    /// Counts a use of the row with this id.
    public void visit(int id) {
        visit(id, 1);
    }

    void visit(int id, long visitCount) {
        if (id >= visits.length) {
            visits = Arrays.copyOf(visits, Math.max(2 * visits.length, id + 1));
        }
        visits[id] += visitCount;
    }

    /// Registers rows that share one visit counter.
    Counted newBundle(List<Row> rows) {
        var bundle = new Counted(bundles.size(), new Bundle(rows));
        bundles.add(bundle);
        if (bundle.id() == bundleVisits.length) {
            bundleVisits = Arrays.copyOf(bundleVisits, 2 * bundle.id());
        }
        return bundle;
    }

    /// Registers a task that adds visits that were counted elsewhere.
    void onFlush(Runnable task) {
        flushes.add(task);
    }

    void visit(Counted bundle) {
        bundleVisits[bundle.id()]++;
    }

    /// Adds the bundle counters to the row counters. Must be called before they are read.
    public void flushBundles() {
        flushes.forEach(Runnable::run);
        for (var bundle : bundles) {
            bundle.rows().allRows().forEach(row -> visit(row.id(), bundleVisits[bundle.id()]));
            bundleVisits[bundle.id()] = 0;
        }
    }

    /// Returns the counters of direct evaluations, for each action of the instance.
    public List<ActionCounts> direct() {
        return direct;
    }

    /// Counts a new state for the action with this index in the model, or -1 for the environment.
    public void countFresh(int action) {
        if (action >= 0) {
            newStates[action]++;
        }
    }

    /// Counts a pruned state once for each constraint that it violates.
    void countPruned(Arrival state, Monitor monitor) {
        for (int constraint : monitor.constraints()) {
            if (monitor.breaks(constraint, state)) {
                pruned[constraint]++;
            }
        }
    }

    /// Restores the counters from a checkpoint.
    public void restore(Counts before) {
        visits = Arrays.copyOf(before.visits().toArray(), Math.max(64, before.visits().length()));
        Arrays.setAll(newStates, before.fresh()::get);
        evaluatedTuples = Optional.of(before.asked());
        prunedBefore = before.leftOut();
        clockBlocked = before.stopped();
    }

    /// Returns each claim's evaluation count at the checkpoint, if the search was resumed.
    public Optional<ImmutableLongArray> evaluatedTuples() {
        return evaluatedTuples;
    }

    /// Counts a state that is blocked only by the clock bound.
    void countClockBlocked() {
        clockBlocked++;
    }

    public long stopped() {
        return clockBlocked;
    }

    /// Returns the number of states that a constraint pruned since the search started or
    /// resumed.
    public long leftOut(int constraint) {
        return pruned[constraint];
    }

    /// Returns the number pruned before the checkpoint, which may overlap with later counts.
    long leftOutBefore(int constraint) {
        return constraint < prunedBefore.length() ? prunedBefore.get(constraint) : 0;
    }

    public long visits(int row) {
        return row < visits.length ? visits[row] : 0;
    }

    public long fresh(int action) {
        return newStates[action];
    }
}
