package dev.ironwright.explorer.internal.algorithm;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.equivalence.SymmetryScan;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.internal.trace.SymmetryPathBuilder;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.SymmetryWorker;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.store.StateTree;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.symmetry.SymmetrySampling;
import dev.ironwright.explorer.tables.Equivariance;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Temporal;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;

/// Symmetry reduction: one state represents all of its permutations.
final class SymmetryReduction implements StateReduction {

    private static final int ALL_LEVELS = Integer.MAX_VALUE;

    /// Searches with fewer states check the images of unreached steps only when they end. Until
    /// then, it is not known whether a slot becomes direct, which makes most of those steps unused.
    private static final int SMALL_SEARCH_STATES = 1 << 13;

    /// Once a slot has been direct, one unreached step is checked for this many states.
    private static final int STATES_PER_UNREACHED_CHECK = 64;

    private final Symmetry symmetry;
    private final Tables transitionTables;
    private final Monitor claimMonitor;
    private final Equivariance equivarianceChecker;
    private final Optional<StateTree> exactStateTree;
    private final DoubleConsumer unreducedSizeListener;

    /// Created when the search has ended, so that it knows all specifications.
    private final Supplier<SymmetryScan> scan;

    private final Map<Class<?>, Optional<String>> obstacles = new HashMap<>();

    /// The number of levels that consist of canonical states. Later ones hold states as found.
    private volatile int canonicalLevelCount = ALL_LEVELS;

    /// False in a resumed search. Its journal repeats the comparisons of steps, but nothing records
    /// which permutations of claims the earlier process left unchecked.
    private volatile boolean hasExpandedAllLevels;

    /// @param exactStateTree provides collision-free keys, if the search is exact
    SymmetryReduction(
            Tables transitionTables,
            Monitor claimMonitor,
            Optional<StateTree> exactStateTree,
            DoubleConsumer unreducedSizeListener) {
        this.unreducedSizeListener = unreducedSizeListener;
        this.transitionTables = transitionTables;
        this.claimMonitor = claimMonitor;
        this.exactStateTree = exactStateTree;
        symmetry = new Symmetry(transitionTables);
        equivarianceChecker = new Equivariance(transitionTables, symmetry.exchanges());
        claimMonitor.expect(symmetry);
        var sampling = symmetry.sampling();
        scan =
                Suppliers.memoize(() ->
                        new SymmetryScan(transitionTables.instance(), sampling.specifications()));
    }

    @Override
    public boolean allowsDirectSlots() {
        return exactStateTree.isEmpty();
    }

    @Override
    public int groupOfSlot(int slot) {
        return symmetry.leastImageOf(slot);
    }

    /// A trace can be rebuilt only if each level holds one kind of representative.
    @Override
    public boolean allowsSlotChangeWithinLevel() {
        return canonicalLevelCount != ALL_LEVELS;
    }

    @Override
    public void onSlotChange(int depth) {
        canonicalLevelCount = Math.min(canonicalLevelCount, depth);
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
        hasExpandedAllLevels = true;
    }

    @Override
    public void startVerification(long stateCount, WorkerPool pool) {
        limitUnreachedChecks(
                stateCount < SMALL_SEARCH_STATES || canonicalLevelCount != ALL_LEVELS
                        ? stateCount / STATES_PER_UNREACHED_CHECK
                        : Long.MAX_VALUE);
        verifyInParallel(pool);
    }

    @Override
    public void finishVerification(long stateCount, WorkerPool pool) {
        unreducedSizeListener.accept(symmetry.unreducedSize().lowerBound());
        // Following the images cannot complete a sample, and costs more than the confirmation.
        boolean isLeftToConfirmation =
                transitionTables.optimizations() == Optimizations.ON
                        && !symmetry.sampling().coversAllDirectEvaluations()
                        && stateCount * Symmetry.groupOrder(transitionTables.instance().setup())
                                < SymmetrySampling.CONFIRMATION_STATE_LIMIT;
        if (stateCount < SMALL_SEARCH_STATES && !isLeftToConfirmation) {
            limitUnreachedChecks(Long.MAX_VALUE);
            verifyInParallel(pool);
            verifyAssumptions();
        }
        finishClaimsThatTheCodeDoesNotSettle(pool);
    }

    /// Follows further images of claims, if only those claims keep the symmetry in doubt.
    private void finishClaimsThatTheCodeDoesNotSettle(WorkerPool pool) {
        var uncheckedClaims = symmetry.sampling().uncheckedClaims();
        if (uncheckedClaims.isEmpty()) {
            return;
        }
        var unsettledParts =
                Set.copyOf(Sets.filter(incompleteParts(), it -> obstacleIn(it).isPresent()));
        if (!unsettledParts.isEmpty() && uncheckedClaims.containsAll(unsettledParts)) {
            symmetry.sampling().insistOn(unsettledParts);
            verifyInParallel(pool);
            verifyAssumptions();
        }
    }

    private void verifyInParallel(WorkerPool pool) {
        equivarianceChecker.checkInParallel(pool::runOnAllThreads);
        // An asymmetric step explains more than the claims that it makes fail, so it is reported
        // first.
        equivarianceChecker.checkNewResults();
        symmetry.sampling().throwIfAsymmetric();
        claimMonitor.checkSymmetryInParallel(pool::runOnAllThreads);
    }

    private void limitUnreachedChecks(long limit) {
        equivarianceChecker.limitUnreachedChecks(limit);
        symmetry.sampling().setUnreachedCheckLimit(limit);
    }

    @Override
    public void verifyAssumptions() {
        equivarianceChecker.checkNewResults();
        symmetry.sampling().throwIfAsymmetric();
        claimMonitor.checkSymmetry();
    }

    @Override
    public PathBuilder newPathBuilder(
            PredecessorLookup predecessorLookup, List<int[]> initialStates) {
        return new SymmetryPathBuilder(
                symmetry, transitionTables, predecessorLookup, initialStates, canonicalLevelCount);
    }

    @Override
    public SymmetryUse symmetryUse() {
        int uncheckedStepCount = equivarianceChecker.uncheckedCount();
        var permutationsClause =
                uncheckedStepCount == 0
                        ? "including all of their permutations."
                        : String.format(
                                Locale.ROOT,
                                "but %,d permuted steps were not checked.",
                                uncheckedStepCount);
        var sampling = symmetry.sampling();
        boolean hasOtherUncheckedImages =
                !sampling.uncheckedClaims().isEmpty() || equivarianceChecker.hasDiscardedImages();
        var description =
                String.format(
                                Locale.ROOT,
                                "%,d steps were checked for symmetry in the %s, %s",
                                equivarianceChecker.comparedCount(),
                                symmetry.words(),
                                permutationsClause)
                        + (hasOtherUncheckedImages
                                ? " Some permuted claims, ghost updates or crashes were not"
                                        + " checked."
                                : "")
                        + sampling.describeSample().map(it -> " " + it).orElse("");
        var incompleteParts = incompleteParts();
        if (incompleteParts.isEmpty() && !equivarianceChecker.hasDiscardedCrashImages()) {
            return new SymmetryUse(true, description);
        }
        return findObstacle(incompleteParts)
                .map(obstacle ->
                        SymmetryUse.ofSample(
                                "%s The code does not establish the symmetry: %s."
                                        .formatted(description, obstacle)))
                .orElseGet(() ->
                        new SymmetryUse(
                                true,
                                "The symmetry in the %s was established from the code, wherever the"
                                                .formatted(symmetry.words())
                                        + " search did not verify it completely."));
    }

    /// Returns the classes of the actions, ghost variables and claims that were not compared under
    /// every permutation.
    private Set<Class<?>> incompleteParts() {
        var instance = transitionTables.instance();
        var parts = new LinkedHashSet<>(equivarianceChecker.incompleteActions());
        if (!symmetry.sampling().coversAllDirectEvaluations()) {
            instance.model().actions().forEach(action -> parts.add(action.record()));
        }
        if (!parts.isEmpty()) {
            instance.model().limits().forEach(stepConstraint -> parts.add(stepConstraint.record()));
        }
        // An update of the ghost variables is compared only together with its step.
        if (!parts.isEmpty() || equivarianceChecker.hasDiscardedImages()) {
            instance.setup().ghosts().forEach(ghost -> parts.add(ghost.getClass()));
        }
        parts.addAll(symmetry.sampling().incompleteClaims());
        if (!hasExpandedAllLevels) {
            instance.model().claims().stream()
                    .filter(claim -> !claim.is(Temporal.class))
                    .forEach(claim -> parts.add(claim.record()));
        }
        return parts;
    }

    private Optional<String> findObstacle(Set<Class<?>> parts) {
        if (equivarianceChecker.hasDiscardedCrashImages()) {
            return Optional.of("crash functions are not scanned");
        }
        if (!equivarianceChecker.hasSymmetricDomains()) {
            return Optional.of("a parameter of an action ranges over only some of them");
        }
        return parts.stream().flatMap(part -> obstacleIn(part).stream()).findFirst();
    }

    private Optional<String> obstacleIn(Class<?> part) {
        return obstacles.computeIfAbsent(part, it -> scan.get().findObstacle(it));
    }
}
