package dev.ironwright.explorer.search;

import dev.ironwright.explorer.partialorder.TransitionSelector;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A search worker that applies partial-order reduction. Pruned transitions are still counted
/// and checked against step invariants.
public final class PartialOrderWorker extends Worker {

    private final TransitionSelector selector;
    private boolean prunes;

    public PartialOrderWorker(
            TransitionSelector selector,
            Tables tables,
            Monitor monitor,
            VisitedSet visited,
            Findings findings,
            boolean deadlock) {
        super(tables, monitor, visited, findings, deadlock);
        useWholeChannels();
        this.selector = selector;
        assumeUncheckedParents();
    }

    @Override
    public PackedLayout expand(
            Supplier<@Nullable Chunk> level,
            Frontier.Writer writer,
            BooleanSupplier shouldContinue) {
        selector.refresh();
        return super.expand(level, writer, shouldContinue);
    }

    @Override
    protected void beforeExpansion(int[] state) {
        prunes = selector.choose(state);
    }

    @Override
    protected long successor(int parent, Moves moves, int move, long fingerprint) {
        var rows = (Bundle) moves;
        var row = rows.rowAt(move);
        int transition = rows.transition(move);
        return prunes && !selector.takes(row, transition)
                ? fingerprint
                : fingerprint + selector.change(parents[parent], row, transition);
    }

    /// Stores an empty sleep set, because sleep sets assume that no other transitions are
    /// pruned.
    @Override
    protected long store(int candidate) {
        var _ = selector.removeDeadPackets(next);
        return add(candidate, 0, next.state());
    }
}
