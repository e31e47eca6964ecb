package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.List;

/// Reconstructs concrete traces from a symmetry-reduced search.
///
/// Stored transition indexes refer to canonical states. Each transition is applied to the
/// canonical state, the result is permuted back, and the concrete transition that reaches it is
/// looked up.
public final class SymmetryPathBuilder extends PathBuilder {

    private final Symmetry symmetry;
    private final Row[] transitionRows;

    public SymmetryPathBuilder(
            Symmetry symmetry,
            Tables transitionTables,
            PredecessorLookup predecessorLookup,
            List<int[]> initialStates) {
        super(transitionTables, predecessorLookup, initialStates);
        this.symmetry = symmetry;
        transitionRows = new Row[transitionTables.rowsAtMost()];
    }

    @Override
    ReplayedStep replayTransition(int[] state, int transitionIndex) {
        var canonicalizer = symmetry.canonical();
        var _ = canonicalizer.find(state);
        var canonicalStep = super.replayTransition(canonicalizer.state(), transitionIndex);
        var stateAfter =
                canonicalizer.word().undone(symmetry, transitionTables, canonicalStep.stateAfter());
        return new ReplayedStep(eventBetween(state, stateAfter), stateAfter);
    }

    private Event eventBetween(int[] stateBefore, int[] stateAfter) {
        int transitionRowCount = transitionTables.rowsOf(stateBefore, transitionRows);
        var successor = new Arrival(transitionTables.width());
        for (int rowIndex = 0; rowIndex < transitionRowCount; rowIndex++) {
            for (int transitionIndex = 0;
                    transitionIndex < transitionRows[rowIndex].size();
                    transitionIndex++) {
                transitionTables.apply(
                        stateBefore, transitionRows[rowIndex], transitionIndex, successor);
                if (Arrays.equals(successor.state(), stateAfter)) {
                    return transitionRows[rowIndex].event(transitionIndex);
                }
            }
        }
        throw new IllegalStateException(
                "no concrete step matches a step of the symmetry-reduced trace");
    }
}
