package dev.ironwright.explorer.search;

import dev.ironwright.explorer.partialorder.TransitionSelector;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A search worker that applies partial-order reduction. Pruned transitions are still counted
/// and checked against step invariants.
public final class PartialOrderWorker extends SearchWorker {

    private final TransitionSelector transitionSelector;
    private boolean isPruningCurrentState;

    public PartialOrderWorker(
            TransitionSelector transitionSelector,
            Tables transitionTables,
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            boolean checksDeadlock) {
        super(transitionTables, claimMonitor, visitedStates, findings, checksDeadlock);
        lookUpByChannelContent();
        this.transitionSelector = transitionSelector;
        assumeUncheckedParents();
    }

    @Override
    public PackedLayout expand(
            Supplier<@Nullable StateChunk> chunkSupplier,
            Frontier.Writer writer,
            BooleanSupplier shouldContinue) {
        transitionSelector.refreshSnapshot();
        return super.expand(chunkSupplier, writer, shouldContinue);
    }

    @Override
    protected void beforeExpansion(int[] state) {
        isPruningCurrentState = transitionSelector.selectStubbornSet(state);
    }

    @Override
    protected long successorKeyOf(
            int parentIndex, Moves transitionGroup, int indexInGroup, long parentFingerprint) {
        var cachedTransitions = (Bundle) transitionGroup;
        var transitionRow = cachedTransitions.rowAt(indexInGroup);
        int transitionIndex = cachedTransitions.transition(indexInGroup);
        return isPruningCurrentState
                        && !transitionSelector.isSelected(transitionRow, transitionIndex)
                ? parentFingerprint
                : parentFingerprint
                        + transitionSelector.fingerprintDelta(
                                parentStates[parentIndex], transitionRow, transitionIndex);
    }

    /// Stores an empty sleep set, because sleep sets assume that no other transitions are
    /// pruned.
    @Override
    protected long storeSuccessor(int candidateIndex) {
        var _ = transitionSelector.removeDeadPackets(successor);
        return addToNextLevel(candidateIndex, 0, successor.state());
    }
}
