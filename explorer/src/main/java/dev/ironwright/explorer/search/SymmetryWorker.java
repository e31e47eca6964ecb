package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.store.StateTree;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.symmetry.CanonicalStates;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Tables;

import java.util.Optional;

/// A search worker that applies symmetry reduction by storing one canonical state per
/// equivalence class.
///
/// Claims are evaluated on the successor before it is canonicalized, because incremental
/// evaluation relies on it differing from its predecessor only by one step.
public final class SymmetryWorker extends Worker {

    private final Classes classes;

    public SymmetryWorker(
            Classes classes,
            Tables tables,
            Monitor monitor,
            VisitedSet visited,
            Findings findings,
            boolean deadlock) {
        super(tables, monitor, visited, findings, deadlock);
        this.classes = classes;
        assumeUncheckedParents();
    }

    /// Computes the visited-set key of a state's symmetry class. Not thread-safe.
    ///
    /// @param view provides collision-free keys; if empty, fingerprints are used
    public record Classes(CanonicalStates canonical, Optional<StateTree.View> view) {

        public static Classes of(Symmetry symmetry, Optional<StateTree> tree) {
            return new Classes(symmetry.canonical(), tree.map(StateTree::view));
        }

        /// Exact keys must be recomputed after a resume, whereas fingerprints are stable.
        long currentKey(int[] representative, long savedKey, Tables tables) {
            return view.isEmpty() ? savedKey : exactKey(representative, tables);
        }

        private long exactKey(int[] representative, Tables tables) {
            view.orElseThrow().begin(representative, tables.slots());
            return view.orElseThrow().word();
        }

        /// May allocate slots, because a permutation can map a channel to one that has not been
        /// used yet.
        long key(int[] state, Tables tables) {
            long fingerprint = canonical.find(state);
            return view.isEmpty() ? fingerprint : exactKey(canonical.state(), tables);
        }
    }

    @Override
    protected long currentKey(int parent, long savedKey) {
        return classes.currentKey(parents[parent], savedKey, tables);
    }

    @Override
    protected long successor(int parent, Moves moves, int move, long parentKey) {
        tables.apply(parents[parent], moves, move, next);
        return next.changes() == 0 ? parentKey : classes.key(next.state(), tables);
    }

    /// Stores an empty sleep set, because canonicalization renames the hosts.
    @Override
    protected long store(int candidate) {
        var canonical = classes.canonical;
        var _ = canonical.find(next.state());
        return add(candidate, 0, canonical.state());
    }
}
