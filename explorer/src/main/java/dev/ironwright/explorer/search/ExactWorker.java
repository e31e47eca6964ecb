package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.StateTree;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

/// A search worker that identifies states by collision-free [StateTree] keys instead of
/// fingerprints.
public final class ExactWorker extends Worker {

    private static final long NONE = -1;

    private final StateTree.View view;
    private long loadedParent = NONE;

    public ExactWorker(
            StateTree tree,
            Tables tables,
            Monitor monitor,
            VisitedSet visited,
            Findings findings,
            boolean deadlock) {
        super(tables, monitor, visited, findings, deadlock);
        view = tree.view();
    }

    /// Recomputes the key, because tree nodes are renumbered when a checkpoint is resumed.
    @Override
    protected long currentKey(int parent, long savedKey) {
        loadParent(parent);
        return view.word();
    }

    @Override
    protected long successor(int parent, Moves moves, int move, long key) {
        loadParent(parent);
        tables.apply(parents[parent], moves, move, next);
        return next.changes() == 0 ? key : successorKey();
    }

    private void loadParent(int parent) {
        if (loadedParent != numbers[parent]) {
            loadedParent = numbers[parent];
            view.begin(parents[parent], tables.slots());
        }
    }

    private long successorKey() {
        for (int i = 0; i < next.changes(); i++) {
            int slot = next.changed(i);
            view.set(slot, next.state()[slot]);
        }
        long key = view.word();
        view.restore();
        return key;
    }
}
