package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.StateTree;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

/// A search worker that identifies states by collision-free [StateTree] keys instead of
/// fingerprints.
public final class ExactKeyWorker extends SearchWorker {

    private static final long NO_PARENT = -1;

    private final StateTree.Cursor stateTreeView;
    private long loadedParentNumber = NO_PARENT;

    public ExactKeyWorker(
            StateTree stateTree,
            Tables transitionTables,
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            boolean checksDeadlock) {
        super(transitionTables, claimMonitor, visitedStates, findings, checksDeadlock);
        stateTreeView = stateTree.newCursor();
    }

    /// Recomputes the key, because tree nodes are renumbered when a checkpoint is resumed.
    @Override
    protected long currentStateKey(int parentIndex, long savedKey) {
        loadParent(parentIndex);
        return stateTreeView.stateKey();
    }

    @Override
    protected long successorKeyOf(
            int parentIndex, Moves transitionGroup, int indexInGroup, long parentKey) {
        loadParent(parentIndex);
        transitionTables.apply(parentStates[parentIndex], transitionGroup, indexInGroup, successor);
        return successor.changes() == 0 ? parentKey : computeSuccessorKey();
    }

    private void loadParent(int parentIndex) {
        if (loadedParentNumber != parentStateNumbers[parentIndex]) {
            loadedParentNumber = parentStateNumbers[parentIndex];
            stateTreeView.loadState(parentStates[parentIndex], transitionTables.slots());
        }
    }

    private long computeSuccessorKey() {
        for (int i = 0; i < successor.changes(); i++) {
            int changedSlot = successor.changed(i);
            stateTreeView.setSlot(changedSlot, successor.state()[changedSlot]);
        }
        long successorKey = stateTreeView.stateKey();
        stateTreeView.undoChanges();
        return successorKey;
    }
}
