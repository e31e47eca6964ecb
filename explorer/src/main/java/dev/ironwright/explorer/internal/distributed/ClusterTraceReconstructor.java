package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.StateSink;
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
public final class ClusterTraceReconstructor implements PredecessorLookup {

    private final Tables transitionTables;
    private final List<int[]> initialStates;
    private final List<List<Integer>> pathsByStateNumber = new ArrayList<>();

    /// @param initialStates the initial states; the caller may fill this list later
    public ClusterTraceReconstructor(Tables transitionTables, List<int[]> initialStates) {
        this.transitionTables = transitionTables;
        this.initialStates = initialStates;
    }

    @Override
    public List<Integer> transitionIndexesTo(long stateNumber) {
        return pathsByStateNumber.get((int) stateNumber);
    }

    private long registerPath(List<Integer> transitionIndexes) {
        pathsByStateNumber.add(transitionIndexes);
        return pathsByStateNumber.size() - 1L;
    }

    /// Assigns a state number to the initial state with the given index.
    public long registerInitialState(int initialStateIndex) {
        return registerPath(List.of(initialStateIndex));
    }

    /// Reconstructs the path to a state of the task's level, and returns its state number.
    public long reconstructPathTo(long fingerprint, LevelTask task) {
        var pathFingerprints = new ArrayList<Long>();
        long currentFingerprint = fingerprint;
        for (int searchLevel = task.level(); searchLevel > 0; searchLevel--) {
            pathFingerprints.addFirst(currentFingerprint);
            long state = currentFingerprint;
            currentFingerprint =
                    task.files()
                            .before(
                                    searchLevel,
                                    task.partitionOf(currentFingerprint),
                                    currentFingerprint)
                            .orElseThrow(() ->
                                    new IllegalStateException(
                                            "the level files contain no state with"
                                                    + " fingerprint "
                                                    + Long.toHexString(state)));
        }
        int initialStateIndex = (int) currentFingerprint;
        var transitionIndexes = new ArrayList<Integer>();
        transitionIndexes.add(initialStateIndex);
        var state = initialStates.get(initialStateIndex);
        for (long nextFingerprint : pathFingerprints.subList(1, pathFingerprints.size())) {
            state = findSuccessor(state, nextFingerprint, transitionIndexes);
        }
        return registerPath(transitionIndexes);
    }

    private int[] findSuccessor(
            int[] state, long targetFingerprint, List<Integer> transitionIndexes) {
        var transitionRows = new Row[transitionTables.rowsAtMost()];
        int transitionRowCount = transitionTables.rowsOf(state, transitionRows);
        long fingerprint = transitionTables.fingerprint(state);
        int firstTransitionIndex = 0;
        for (int rowIndex = 0; rowIndex < transitionRowCount; rowIndex++) {
            for (int indexInRow = 0; indexInRow < transitionRows[rowIndex].size(); indexInRow++) {
                if (fingerprint
                                + transitionTables.change(
                                        state, transitionRows[rowIndex], indexInRow)
                        == targetFingerprint) {
                    var successor = new Arrival(transitionTables.width());
                    transitionTables.apply(state, transitionRows[rowIndex], indexInRow, successor);
                    transitionIndexes.add(firstTransitionIndex + indexInRow);
                    return successor.state();
                }
            }
            firstTransitionIndex += transitionRows[rowIndex].size();
        }
        throw new Mistake(
                        Mistake.Kind.UNSTABLE,
                        Mistake.Site.of(transitionTables.instance().model().type()),
                        "a step taken by another cluster process cannot be reproduced",
                        "The step may depend on the system time, randomness, a static"
                                + " variable or hash iteration order. Make it depend only on"
                                + " its arguments.")
                .asException();
    }

    /// Expands a state and checks all claims on its successors.
    public void expandAndCheckState(
            long stateNumber,
            Monitor claimMonitor,
            SearchFindings findings,
            boolean checksDeadlock) {
        var path = new PathBuilder(transitionTables, this, initialStates).pathToState(stateNumber);
        try (var visitedStates = new FingerprintSet()) {
            var worker =
                    new SearchWorker(
                            transitionTables,
                            claimMonitor,
                            visitedStates,
                            findings,
                            checksDeadlock);
            worker.assumeUncheckedParents();
            var state = path.lastState();
            worker.expand(
                    state, transitionTables.fingerprint(state), stateNumber, new SuccessorSink());
        }
    }

    /// Assigns state numbers to successors and records the paths to them.
    private final class SuccessorSink implements StateSink {

        private int lastStateNumber;

        @Override
        public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
            lastStateNumber = (int) ClusterTraceReconstructor.this.registerPath(new ArrayList<>());
            return lastStateNumber;
        }

        @Override
        public void recordPredecessor(long predecessorNumber, int transitionIndex) {
            var transitionIndexes = pathsByStateNumber.get(lastStateNumber);
            transitionIndexes.addAll(pathsByStateNumber.get((int) predecessorNumber));
            transitionIndexes.add(transitionIndex);
        }
    }
}
