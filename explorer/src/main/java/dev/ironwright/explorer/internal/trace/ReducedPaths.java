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
public final class ReducedPaths extends Paths {

    private final Symmetry symmetry;
    private final Row[] rows;

    public ReducedPaths(
            Symmetry symmetry,
            Tables tables,
            PredecessorLookup predecessorLookup,
            List<int[]> initial) {
        super(tables, predecessorLookup, initial);
        this.symmetry = symmetry;
        rows = new Row[tables.rowsAtMost()];
    }

    @Override
    Replayed replay(int[] state, int ordinal) {
        var canonical = symmetry.canonical();
        var _ = canonical.find(state);
        var canonicalStep = super.replay(canonical.state(), ordinal);
        var after = canonical.word().undone(symmetry, tables, canonicalStep.after());
        return new Replayed(eventBetween(state, after), after);
    }

    private Event eventBetween(int[] before, int[] after) {
        int rowCount = tables.rowsOf(before, rows);
        var successor = new Arrival(tables.width());
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            for (int transition = 0; transition < rows[rowIndex].size(); transition++) {
                tables.apply(before, rows[rowIndex], transition, successor);
                if (Arrays.equals(successor.state(), after)) {
                    return rows[rowIndex].event(transition);
                }
            }
        }
        throw new IllegalStateException(
                "no concrete step matches a step of the symmetry-reduced trace");
    }
}
