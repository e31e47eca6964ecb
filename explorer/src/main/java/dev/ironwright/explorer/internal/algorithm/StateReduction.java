package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.internal.trace.ReducedPaths;
import dev.ironwright.explorer.partialorder.Reduction;
import dev.ironwright.explorer.search.ExactWorker;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.PartialOrderWorker;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SymmetryWorker;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.store.StateTree;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Equivariance;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.Optional;

/// Determines how a search identifies states and which ones it stores: by fingerprint, by exact
/// comparison, or with symmetry or partial-order reduction.
interface StateReduction {

    /// Returns the strategy for a plan. Symmetry reduction requires the model to declare a
    /// symmetry.
    static StateReduction of(SearchContext context) {
        var tables = context.tables();
        var plan = context.plan();
        var tree =
                plan.storage().identity() == Identity.EXACT
                        ? Optional.of(new StateTree(tables.width()))
                        : Optional.<StateTree>empty();
        boolean hasSymmetry = !tables.instance().setup().symmetries().isEmpty();
        if (plan.symmetry() == Plan.Symmetry.ON && hasSymmetry) {
            return BySymmetry.of(tables, context.monitor(), tree);
        }
        return tree.<StateReduction>map(it -> new Exact(it, tables)).orElse(new Unreduced(tables));
    }

    Worker worker(Monitor monitor, VisitedSet visited, Findings findings, boolean deadlock);

    /// Returns the state's key in the visited set.
    default long key(int[] state, Tables tables) {
        return tables.fingerprint(state);
    }

    /// Returns the heap memory in use, in bytes.
    default long bytes() {
        return 0;
    }

    /// Returns true if the workers need an id for every value and channel content of a state.
    default boolean needsIds() {
        return true;
    }

    /// Returns the state to store instead of the given one.
    int[] representative(int[] state);

    /// Validates the initial states before the search starts.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if they are not closed under the
    ///   symmetry
    default void begin(List<int[]> initial) {}

    /// Checks the reduction's assumptions against the steps reached since the last call.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if the model violates them
    default void verify() {}

    Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial);

    /// Returns how many of the finished levels cover all executions of their length.
    default int completeLevels(int levels) {
        return levels;
    }

    /// Called before each level. Returns true to abort, so that the search can restart with
    /// another reduction.
    default boolean shouldRestart(long distinct) {
        return false;
    }

    /// Reports whether symmetry reduction was used.
    default SymmetryUse use() {
        return SymmetryUse.NONE;
    }

    /// No reduction: every state is stored, and identified by its fingerprint.
    record Unreduced(Tables tables) implements StateReduction {
        @Override
        public boolean needsIds() {
            return false;
        }

        @Override
        public Worker worker(
                Monitor monitor, VisitedSet visited, Findings findings, boolean deadlock) {
            return new Worker(tables, monitor, visited, findings, deadlock);
        }

        @Override
        public int[] representative(int[] state) {
            return state;
        }

        @Override
        public Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial) {
            return new Paths(tables, predecessorLookup, initial);
        }
    }

    /// No reduction: every state is stored, and identified by a collision-free key.
    record Exact(StateTree tree, Tables tables) implements StateReduction {

        @Override
        public Worker worker(
                Monitor monitor, VisitedSet visited, Findings findings, boolean deadlock) {
            return new ExactWorker(tree, tables, monitor, visited, findings, deadlock);
        }

        @Override
        public long key(int[] state, Tables tables) {
            return tree.word(state);
        }

        @Override
        public long bytes() {
            return tree.bytes();
        }

        @Override
        public int[] representative(int[] state) {
            return state;
        }

        @Override
        public Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial) {
            return new Paths(tables, predecessorLookup, initial);
        }
    }

    /// Symmetry reduction: one canonical state represents all of its permutations.
    ///
    /// @param tree provides collision-free keys, if the search is exact
    record BySymmetry(
            Symmetry symmetry,
            Tables tables,
            Monitor monitor,
            Equivariance steps,
            Optional<StateTree> tree)
            implements StateReduction {

        static BySymmetry of(Tables tables, Monitor monitor, Optional<StateTree> tree) {
            var symmetry = new Symmetry(tables);
            var steps = new Equivariance(tables, symmetry.exchanges());
            monitor.expect(symmetry);
            return new BySymmetry(symmetry, tables, monitor, steps, tree);
        }

        @Override
        public Worker worker(
                Monitor claims, VisitedSet visited, Findings findings, boolean deadlock) {
            var classes = SymmetryWorker.Classes.of(symmetry, tree);
            return new SymmetryWorker(classes, tables, claims, visited, findings, deadlock);
        }

        @Override
        public long key(int[] state, Tables tables) {
            return tree.map(it -> it.word(state)).orElseGet(() -> tables.fingerprint(state));
        }

        @Override
        public long bytes() {
            return tree.map(StateTree::bytes).orElse(0L);
        }

        @Override
        public int[] representative(int[] state) {
            var canonical = symmetry.canonical();
            var _ = canonical.find(state);
            return canonical.state();
        }

        @Override
        public void begin(List<int[]> initial) {
            symmetry.checkClosed(initial);
        }

        @Override
        public void verify() {
            steps.check();
            monitor.checkSymmetry();
        }

        @Override
        public Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial) {
            return new ReducedPaths(symmetry, tables, predecessorLookup, initial);
        }

        @Override
        public SymmetryUse use() {
            int uncheckedCount = steps.left();
            var images =
                    uncheckedCount == 0
                            ? "including all of their permutations."
                            : "but %,d permuted steps were not checked.".formatted(uncheckedCount);
            return new SymmetryUse(
                    true,
                    "%,d steps were checked for symmetry in the %s, %s"
                            .formatted(steps.compared(), symmetry.words(), images));
        }
    }

    /// Partial-order reduction: prunes redundant interleavings, and removes packets that can
    /// never be received.
    record ByPartialOrder(Reduction reduction, Tables tables) implements StateReduction {

        @Override
        public Worker worker(
                Monitor claims, VisitedSet visited, Findings findings, boolean deadlock) {
            return new PartialOrderWorker(
                    reduction.createSelector(), tables, claims, visited, findings, deadlock);
        }

        @Override
        public int[] representative(int[] state) {
            var arrival = Arrival.at(state.clone());
            var _ = reduction.createSelector().removeDeadPackets(arrival);
            return arrival.state();
        }

        @Override
        public void verify() {
            reduction.learn();
        }

        @Override
        public Paths paths(PredecessorLookup predecessorLookup, List<int[]> initial) {
            return new Paths(tables, predecessorLookup, initial);
        }

        @Override
        public int completeLevels(int levels) {
            return Math.min(1, levels);
        }
    }
}
