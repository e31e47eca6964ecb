package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.partialorder.PartialOrderReducer;
import dev.ironwright.explorer.search.ExactKeyWorker;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.ObservedWorker;
import dev.ironwright.explorer.search.PartialOrderWorker;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.StateObserver;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.store.StateTree;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Arrival;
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
            return new SymmetryReduction(
                    transitionTables,
                    context.claimMonitor(),
                    exactStateTree,
                    context.unreducedSizeListener());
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

    /// Returns true if slots may become direct.
    default boolean allowsDirectSlots() {
        return !needsInternedValues();
    }

    /// Returns the same number for slots that must become direct together.
    default int groupOfSlot(int slot) {
        return slot;
    }

    /// Returns false if the direct slots may change only before a level is expanded.
    default boolean allowsSlotChangeWithinLevel() {
        return true;
    }

    /// Called when the direct slots change, with the depth of the level to expand.
    default void onSlotChange(int depth) {}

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

    /// Precedes [#verifyAssumptions] in a search without checkpoints. It postpones checks that cost
    /// more than the search so far, and divides others among the pool's threads, which must be idle.
    default void startVerification(long stateCount, WorkerPool pool) {}

    /// Runs the postponed checks at the end of a search, if they are affordable.
    default void finishVerification(long stateCount, WorkerPool pool) {}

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
