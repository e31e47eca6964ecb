package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.internal.trace.SymmetryPathBuilder;
import dev.ironwright.explorer.partialorder.PartialOrderReducer;
import dev.ironwright.explorer.search.ExactKeyWorker;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.ObservedWorker;
import dev.ironwright.explorer.search.PartialOrderWorker;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.StateObserver;
import dev.ironwright.explorer.search.SymmetryWorker;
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
        var transitionTables = context.transitionTables();
        var plan = context.plan();
        var exactStateTree =
                plan.storage().identity() == Identity.EXACT
                        ? Optional.of(new StateTree(transitionTables.width()))
                        : Optional.<StateTree>empty();
        boolean hasSymmetry = !transitionTables.instance().setup().symmetries().isEmpty();
        if (plan.symmetry() == Plan.Symmetry.ON && hasSymmetry) {
            return SymmetryReduction.of(transitionTables, context.claimMonitor(), exactStateTree);
        }
        return exactStateTree
                .<StateReduction>map(it -> new ExactComparison(it, transitionTables))
                .orElse(new Unreduced(transitionTables, context.stateObserver()));
    }

    SearchWorker newWorker(
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            boolean checksDeadlock);

    /// Returns the state's key in the visited set.
    default long visitedSetKey(int[] state, Tables transitionTables) {
        return transitionTables.fingerprint(state);
    }

    /// Returns the heap memory in use, in bytes.
    default long heapBytes() {
        return 0;
    }

    /// Returns true if the workers need an id for every value and channel content of a state.
    default boolean needsInternedValues() {
        return true;
    }

    /// Returns the state to store instead of the given one.
    int[] representativeState(int[] state);

    /// Validates the initial states before the search starts.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if they are not closed under the
    ///   symmetry
    default void validateInitialStates(List<int[]> initialStates) {}

    /// Checks the reduction's assumptions against the steps reached since the last call.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if the model violates them
    default void verifyAssumptions() {}

    PathBuilder newPathBuilder(PredecessorLookup predecessorLookup, List<int[]> initialStates);

    /// Returns how many of the finished levels cover all executions of their length.
    default int completeLevelCount(int finishedLevelCount) {
        return finishedLevelCount;
    }

    /// Called before each level. Returns true to abort, so that the search can restart with
    /// another reduction.
    default boolean shouldRestart(long distinctStateCount) {
        return false;
    }

    /// Reports whether symmetry reduction was used.
    default SymmetryUse symmetryUse() {
        return SymmetryUse.NONE;
    }

    /// No reduction: every state is stored, and identified by its fingerprint.
    record Unreduced(Tables transitionTables, StateObserver observer) implements StateReduction {
        @Override
        public boolean needsInternedValues() {
            return false;
        }

        @Override
        public SearchWorker newWorker(
                Monitor claimMonitor,
                VisitedSet visitedStates,
                SearchFindings findings,
                boolean checksDeadlock) {
            return observer.isObserving()
                    ? new ObservedWorker(
                            observer,
                            transitionTables,
                            claimMonitor,
                            visitedStates,
                            findings,
                            checksDeadlock)
                    : new SearchWorker(
                            transitionTables,
                            claimMonitor,
                            visitedStates,
                            findings,
                            checksDeadlock);
        }

        @Override
        public int[] representativeState(int[] state) {
            return state;
        }

        @Override
        public PathBuilder newPathBuilder(
                PredecessorLookup predecessorLookup, List<int[]> initialStates) {
            return new PathBuilder(transitionTables, predecessorLookup, initialStates);
        }
    }

    /// No reduction: every state is stored, and identified by a collision-free key.
    record ExactComparison(StateTree exactStateTree, Tables transitionTables)
            implements StateReduction {

        @Override
        public SearchWorker newWorker(
                Monitor claimMonitor,
                VisitedSet visitedStates,
                SearchFindings findings,
                boolean checksDeadlock) {
            return new ExactKeyWorker(
                    exactStateTree,
                    transitionTables,
                    claimMonitor,
                    visitedStates,
                    findings,
                    checksDeadlock);
        }

        @Override
        public long visitedSetKey(int[] state, Tables transitionTables) {
            return exactStateTree.stateKey(state);
        }

        @Override
        public long heapBytes() {
            return exactStateTree.memoryBytes();
        }

        @Override
        public int[] representativeState(int[] state) {
            return state;
        }

        @Override
        public PathBuilder newPathBuilder(
                PredecessorLookup predecessorLookup, List<int[]> initialStates) {
            return new PathBuilder(transitionTables, predecessorLookup, initialStates);
        }
    }

    /// Symmetry reduction: one canonical state represents all of its permutations.
    ///
    /// @param exactStateTree provides collision-free keys, if the search is exact
    record SymmetryReduction(
            Symmetry symmetry,
            Tables transitionTables,
            Monitor claimMonitor,
            Equivariance equivarianceChecker,
            Optional<StateTree> exactStateTree)
            implements StateReduction {

        static SymmetryReduction of(
                Tables transitionTables, Monitor claimMonitor, Optional<StateTree> exactStateTree) {
            var symmetry = new Symmetry(transitionTables);
            var equivarianceChecker = new Equivariance(transitionTables, symmetry.exchanges());
            claimMonitor.expect(symmetry);
            return new SymmetryReduction(
                    symmetry, transitionTables, claimMonitor, equivarianceChecker, exactStateTree);
        }

        @Override
        public SearchWorker newWorker(
                Monitor workerMonitor,
                VisitedSet visitedStates,
                SearchFindings findings,
                boolean checksDeadlock) {
            var symmetryKeys = SymmetryWorker.SymmetryClassKeys.of(symmetry, exactStateTree);
            return new SymmetryWorker(
                    symmetryKeys,
                    transitionTables,
                    workerMonitor,
                    visitedStates,
                    findings,
                    checksDeadlock);
        }

        @Override
        public long visitedSetKey(int[] state, Tables transitionTables) {
            return exactStateTree
                    .map(it -> it.stateKey(state))
                    .orElseGet(() -> transitionTables.fingerprint(state));
        }

        @Override
        public long heapBytes() {
            return exactStateTree.map(StateTree::memoryBytes).orElse(0L);
        }

        @Override
        public int[] representativeState(int[] state) {
            var canonicalizer = symmetry.canonical();
            var _ = canonicalizer.find(state);
            return canonicalizer.state();
        }

        @Override
        public void validateInitialStates(List<int[]> initialStates) {
            symmetry.checkClosed(initialStates);
        }

        @Override
        public void verifyAssumptions() {
            equivarianceChecker.checkNewResults();
            claimMonitor.checkSymmetry();
        }

        @Override
        public PathBuilder newPathBuilder(
                PredecessorLookup predecessorLookup, List<int[]> initialStates) {
            return new SymmetryPathBuilder(
                    symmetry, transitionTables, predecessorLookup, initialStates);
        }

        @Override
        public SymmetryUse symmetryUse() {
            int uncheckedStepCount = equivarianceChecker.uncheckedCount();
            var permutationsClause =
                    uncheckedStepCount == 0
                            ? "including all of their permutations."
                            : "but %,d permuted steps were not checked."
                                    .formatted(uncheckedStepCount);
            return new SymmetryUse(
                    true,
                    "%,d steps were checked for symmetry in the %s, %s"
                            .formatted(
                                    equivarianceChecker.comparedCount(),
                                    symmetry.words(),
                                    permutationsClause));
        }
    }

    /// Partial-order reduction: prunes redundant interleavings, and removes packets that can
    /// never be received.
    record ReductionByPartialOrder(PartialOrderReducer reduction, Tables transitionTables)
            implements StateReduction {

        @Override
        public SearchWorker newWorker(
                Monitor workerMonitor,
                VisitedSet visitedStates,
                SearchFindings findings,
                boolean checksDeadlock) {
            return new PartialOrderWorker(
                    reduction.createSelector(),
                    transitionTables,
                    workerMonitor,
                    visitedStates,
                    findings,
                    checksDeadlock);
        }

        @Override
        public int[] representativeState(int[] state) {
            var stateBuffer = Arrival.at(state.clone());
            var _ = reduction.createSelector().removeDeadPackets(stateBuffer);
            return stateBuffer.state();
        }

        @Override
        public void verifyAssumptions() {
            reduction.extendLocalGraphs();
        }

        @Override
        public PathBuilder newPathBuilder(
                PredecessorLookup predecessorLookup, List<int[]> initialStates) {
            return new PathBuilder(transitionTables, predecessorLookup, initialStates);
        }

        @Override
        public int completeLevelCount(int finishedLevelCount) {
            return Math.min(1, finishedLevelCount);
        }
    }
}
