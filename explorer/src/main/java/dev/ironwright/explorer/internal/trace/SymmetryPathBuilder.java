package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.AsymmetryErrors;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.List;

/// Reconstructs concrete traces from a symmetry-reduced search.
///
/// Stored transition indexes refer to canonical states. Each transition is applied to the
/// canonical state, the result is permuted back, and the concrete transition that reaches it is
/// looked up.
///
/// From some level on, a search may have stored states as it found them. The path up to that
/// level is then permuted to end in the stored state, and continues without permutations.
public final class SymmetryPathBuilder extends PathBuilder {

    private final Symmetry symmetry;
    private final Row[] transitionRows;
    private final int canonicalLevelCount;

    /// @param canonicalLevelCount the number of levels that consist of canonical states
    public SymmetryPathBuilder(
            Symmetry symmetry,
            Tables transitionTables,
            PredecessorLookup predecessorLookup,
            List<int[]> initialStates,
            int canonicalLevelCount) {
        super(transitionTables, predecessorLookup, initialStates);
        this.symmetry = symmetry;
        this.canonicalLevelCount = canonicalLevelCount;
        transitionRows = new Row[transitionTables.rowsAtMost()];
    }

    @Override
    ReplayedStep replayTransition(StatePath path, int transitionIndex) {
        if (path.states().size() < canonicalLevelCount) {
            return replayFromCanonicalState(path.lastState(), transitionIndex);
        }
        if (path.states().size() == canonicalLevelCount) {
            permuteToCanonicalEnd(path);
        }
        return super.replayTransition(path, transitionIndex);
    }

    private void permuteToCanonicalEnd(StatePath path) {
        var canonicalizer = symmetry.canonical();
        var _ = canonicalizer.find(path.lastState());
        path.states().replaceAll(state -> canonicalizer.word().applyTo(symmetry, state));
        for (int i = 0; i < path.events().size(); i++) {
            path.events().set(i, eventBetween(path.states().get(i), path.states().get(i + 1)));
        }
    }

    private ReplayedStep replayFromCanonicalState(int[] state, int transitionIndex) {
        var canonicalizer = symmetry.canonical();
        var _ = canonicalizer.find(state);
        var canonicalStep = applyTransition(canonicalizer.state(), transitionIndex);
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
        var stateCodec = new StateVectorCodec(transitionTables);
        throw AsymmetryErrors.createMismatchError(
                transitionTables.instance().model().type(),
                "a step of a trace is impossible",
                "interchangeable hosts or values",
                "a permutation of the step was explored",
                "no step leads from %s to %s"
                        .formatted(stateCodec.decode(stateBefore), stateCodec.decode(stateAfter)));
    }
}
