package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.StateSink;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.List;

/// Reconstructs traces on the coordinator of a distributed search.
///
/// The level files contain only the fingerprints along a path. The transitions between them are
/// recomputed locally, because each process numbers transitions differently.
public final class ClusterPaths implements PredecessorLookup {

    private final Tables tables;
    private final List<int[]> initial;
    private final List<List<Integer>> paths = new ArrayList<>();

    /// @param initial the initial states; the caller may fill this list later
    public ClusterPaths(Tables tables, List<int[]> initial) {
        this.tables = tables;
        this.initial = initial;
    }

    @Override
    public List<Integer> of(long state) {
        return paths.get((int) state);
    }

    private long add(List<Integer> path) {
        paths.add(path);
        return paths.size() - 1L;
    }

    /// Assigns a state number to the initial state with the given index.
    public long begin(int index) {
        return add(List.of(index));
    }

    /// Reconstructs the path to a state of the task's level, and returns its state number.
    public long to(long fingerprint, LevelTask task) {
        var fingerprints = new ArrayList<Long>();
        long current = fingerprint;
        for (int level = task.level(); level > 0; level--) {
            fingerprints.addFirst(current);
            long state = current;
            current =
                    task.files()
                            .before(level, task.partitionOf(current), current)
                            .orElseThrow(() ->
                                    new IllegalStateException(
                                            "the level files contain no state with"
                                                    + " fingerprint "
                                                    + Long.toHexString(state)));
        }
        int index = (int) current;
        var ordinals = new ArrayList<Integer>();
        ordinals.add(index);
        var state = initial.get(index);
        for (long next : fingerprints.subList(1, fingerprints.size())) {
            state = findSuccessor(state, next, ordinals);
        }
        return add(ordinals);
    }

    private int[] findSuccessor(int[] state, long targetFingerprint, List<Integer> ordinals) {
        var rows = new Row[tables.rowsAtMost()];
        int count = tables.rowsOf(state, rows);
        long fingerprint = tables.fingerprint(state);
        int ordinal = 0;
        for (int rowIndex = 0; rowIndex < count; rowIndex++) {
            for (int transition = 0; transition < rows[rowIndex].size(); transition++) {
                if (fingerprint + tables.change(state, rows[rowIndex], transition)
                        == targetFingerprint) {
                    var after = new Arrival(tables.width());
                    tables.apply(state, rows[rowIndex], transition, after);
                    ordinals.add(ordinal + transition);
                    return after.state();
                }
            }
            ordinal += rows[rowIndex].size();
        }
        throw new Mistake(
                        Mistake.Kind.UNSTABLE,
                        Mistake.Site.of(tables.instance().model().type()),
                        "a step taken by another cluster process cannot be reproduced",
                        "The step may depend on the system time, randomness, a static"
                                + " variable or hash iteration order. Make it depend only on"
                                + " its arguments.")
                .asException();
    }

    /// Expands a state and checks all claims on its successors.
    public void expand(long number, Monitor monitor, Findings findings, boolean deadlock) {
        var path = new Paths(tables, this, initial).to(number);
        try (var visitedStates = new FingerprintSet()) {
            var worker = new Worker(tables, monitor, visitedStates, findings, deadlock);
            worker.assumeUncheckedParents();
            var state = path.last();
            worker.expand(state, tables.fingerprint(state), number, new SuccessorSink());
        }
    }

    /// Assigns state numbers to successors and records the paths to them.
    private final class SuccessorSink implements StateSink {

        private int lastNumber;

        @Override
        public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
            lastNumber = (int) ClusterPaths.this.add(new ArrayList<>());
            return lastNumber;
        }

        @Override
        public void reachedFrom(long from, int ordinal) {
            var path = paths.get(lastNumber);
            path.addAll(paths.get((int) from));
            path.add(ordinal);
        }
    }
}
