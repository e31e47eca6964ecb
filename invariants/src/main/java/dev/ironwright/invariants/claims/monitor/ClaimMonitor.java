package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.FailingBinding;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.claims.cache.CacheContext;
import dev.ironwright.invariants.claims.cache.CachedClaimChecker;
import dev.ironwright.invariants.claims.cache.ClaimQueries;
import dev.ironwright.invariants.claims.cache.StepClaimCache;
import dev.ironwright.invariants.claims.refinement.RefinementChecker;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Witnessed;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The search monitor that evaluates a model's invariants, step invariants, refinements,
/// constraints and reachability goals. Claims are identified by their index in the model.
public final class ClaimMonitor implements Monitor {

    private final CachedClaimChecker[] claimTables;
    private final CachedClaimChecker[] constraintTables;
    private final List<Integer> constraintIndices;
    private final int[] invariantIndices;
    private final CachedClaimChecker allInvariants;
    private final NarrowedInvariants narrowedInvariants;
    private final int[] stepClaimIndices;
    private final CachedClaimChecker allStepInvariants;
    private final Tables transitionTables;
    private final CacheContext cacheContext;
    private final StepClaimCache stepCache;
    private final boolean cachesSteps;
    private final Map<Integer, RefinementChecker> refinementsByClaimIndex = new TreeMap<>();
    private final RefinementChecker[] allRefinements;
    private final ReachabilityGoals goalTables;
    private final CachedClaimChecker[] finalStateClaims;
    private Optional<SymmetryChecks> symmetryChecks = Optional.empty();

    /// True while every expanded state satisfies all invariants, which [#nextViolation]
    /// relies on.
    private volatile boolean canCheckIncrementally;

    public ClaimMonitor(Tables transitionTables) {
        this(transitionTables, CacheSettings.of(transitionTables.optimizations()));
    }

    public ClaimMonitor(Tables transitionTables, CacheSettings settings) {
        this.transitionTables = transitionTables;
        cacheContext = new CacheContext(transitionTables, settings);
        cachesSteps = settings.usesCache(ClaimCache.STEPS);
        canCheckIncrementally = transitionTables.optimizations().enabled();
        claimTables =
                transitionTables.instance().model().claims().stream()
                        .map(claimType ->
                                new CachedClaimChecker(transitionTables, cacheContext, claimType))
                        .toArray(CachedClaimChecker[]::new);
        constraintTables = claimTablesOf(Constraint.class);
        constraintIndices = claimIndicesOf(Constraint.class).boxed().toList();
        goalTables = new ReachabilityGoals(claimTablesOf(Reachable.class));
        finalStateClaims = claimTablesOf(Final.class);
        invariantIndices =
                IntStream.concat(claimIndicesOf(Invariant.class), claimIndicesOf(Witnessed.class))
                        .sorted()
                        .toArray();
        allInvariants = conjunctionOf(invariantIndices);
        narrowedInvariants = new NarrowedInvariants(allInvariants, settings);
        allStepInvariants = conjunctionOf(claimIndicesOf(StepInvariant.class).toArray());
        stepClaimIndices =
                IntStream.concat(
                                claimIndicesOf(StepInvariant.class),
                                claimIndicesOf(Refinement.class))
                        .sorted()
                        .toArray();
        claimIndicesOf(Refinement.class)
                .forEach(i ->
                        refinementsByClaimIndex.put(
                                i,
                                new RefinementChecker(
                                        transitionTables,
                                        cacheContext.abstractions(),
                                        claimTables[i].firstClaimType())));
        allRefinements = refinementsByClaimIndex.values().toArray(RefinementChecker[]::new);
        stepCache =
                new StepClaimCache(
                        transitionTables, cacheContext, allStepInvariants, allRefinements);
    }

    private CachedClaimChecker conjunctionOf(int[] claimIndices) {
        return CachedClaimChecker.conjunctionOf(
                transitionTables,
                cacheContext,
                Arrays.stream(claimIndices).mapToObj(i -> claimTables[i]).toList());
    }

    private IntStream claimIndicesOf(Class<? extends Claim> claimClass) {
        return IntStream.range(0, claimTables.length)
                .filter(i -> claimClass.isAssignableFrom(claimTables[i].firstClaimType().record()));
    }

    private CachedClaimChecker[] claimTablesOf(Class<? extends Claim> claimClass) {
        return claimIndicesOf(claimClass)
                .mapToObj(i -> claimTables[i])
                .toArray(CachedClaimChecker[]::new);
    }

    @Override
    public void expect(Symmetry symmetry) {
        symmetryChecks = Optional.of(new SymmetryChecks(symmetry, claimTables, allRefinements));
    }

    @Override
    public void checkSymmetry() {
        synchronized (transitionTables) {
            symmetryChecks.ifPresent(SymmetryChecks::checkRecordedEvaluations);
        }
    }

    @Override
    public void checkSymmetryInParallel(Consumer<Runnable> allThreads) {
        symmetryChecks.ifPresent(it -> it.checkInParallel(allThreads, transitionTables));
    }

    @Override
    public boolean supportsDirect() {
        return symmetryChecks.map(SymmetryChecks::supportsDirectSlots).orElse(true);
    }

    /// Goals that have been reached are not evaluated again.
    @Override
    public boolean supportsBits() {
        var reachedGoals = goalTables.reachedGoalTables();
        return Stream.of(claimTables)
                .filter(claimTable ->
                        !claimTable.firstClaimType().is(Temporal.class)
                                && !reachedGoals.contains(claimTable))
                .noneMatch(CachedClaimChecker::readsChannelContents);
    }

    @Override
    public Monitor direct(SlotValues slotValues) {
        symmetryChecks.ifPresent(
                it -> it.sampleClaimsReading(slotValues, transitionTables.firstChannelSlot()));
        return new UncachedClaimMonitor(transitionTables, this, cacheContext, slotValues);
    }

    @Override
    public boolean supportsQueries() {
        return true;
    }

    @Override
    public Monitor newMonitor(Tables tables) {
        return new ClaimMonitor(tables);
    }

    @Override
    public List<List<ClaimQuery>> queries(ClaimQuery.Kind queryKind) {
        var claimIndices =
                switch (queryKind) {
                    case INVARIANT -> IntStream.of(invariantIndices);
                    case STEP -> IntStream.of(stepClaimIndices);
                    case CONSTRAINT -> claimIndicesOf(Constraint.class);
                    case GOAL -> claimIndicesOf(Reachable.class);
                    case FINAL -> claimIndicesOf(Final.class);
                };
        synchronized (transitionTables) {
            return claimIndices
                    .mapToObj(i ->
                            new ClaimQueries(
                                            transitionTables,
                                            cacheContext,
                                            claimTables[i].firstClaim(),
                                            refinementTable(i))
                                    .allQueries())
                    .toList();
        }
    }

    CachedClaimChecker claimTable(int claimIndex) {
        return claimTables[claimIndex];
    }

    @Nullable RefinementChecker refinementTable(int claimIndex) {
        return refinementsByClaimIndex.get(claimIndex);
    }

    @Override
    public boolean constrains() {
        return constraintTables.length > 0;
    }

    @Override
    public List<Integer> constraints() {
        return constraintIndices;
    }

    @Override
    public IntStream invariants() {
        return IntStream.concat(Arrays.stream(invariantIndices), Arrays.stream(stepClaimIndices))
                .sorted();
    }

    @Override
    public boolean breaks(int claimIndex, Arrival state) {
        var stateBefore = state.before();
        if (Arrays.binarySearch(stepClaimIndices, claimIndex) < 0) {
            return !claimTables[claimIndex].holdsIfHeldBefore(state);
        }
        return stateBefore == null
                ? transitionTables.leadIn().isEmpty()
                        && initialRefinementViolations(state.state()).anyMatch(i -> i == claimIndex)
                : !holdsForStep(claimIndex, state, stateBefore);
    }

    @Override
    public boolean admits(Arrival state) {
        for (var constraint : constraintTables) {
            if (!constraint.holdsIfHeldBefore(state)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int violation(Arrival state) {
        int violatedClaimIndex = firstViolatedInvariant(state);
        boolean isInitialState = state.before() == null && transitionTables.leadIn().isEmpty();
        return violatedClaimIndex == NONE && isInitialState
                ? firstInitialRefinementViolation(state.state())
                : violatedClaimIndex;
    }

    @Override
    public int nextViolation(Arrival state) {
        var stateBefore = Objects.requireNonNull(state.before());
        return canCheckIncrementally && allInvariants.holdsIfCheckedBefore(state, stateBefore)
                ? NONE
                : violation(state);
    }

    /// Returns the first invariant that a state violates, or [#NONE].
    public int firstViolatedInvariant(Arrival state) {
        if (narrowedInvariants.areKnownToHold(state) || allInvariants.holdsIfHeldBefore(state)) {
            return NONE;
        }
        canCheckIncrementally = false;
        return ViolatedClaims.firstAmong(
                claimTables,
                invariantIndices,
                claimIndex ->
                        claimTables[claimIndex].holdsFromScratch(state.state(), state.state()));
    }

    /// Checks the invariants with a time limit, which does not apply to identifying a
    /// violated one.
    ///
    /// @throws SlowClaimException if the limit is exceeded
    public int firstViolatedInvariant(Arrival state, Duration timeLimit) {
        return allInvariants.holdsIfHeldBefore(state, timeLimit)
                ? NONE
                : firstViolatedInvariant(state);
    }

    /// Equivalent to [#firstViolatedInvariant], but bypasses all caches.
    public int firstViolationUncached(int[] state) {
        return Arrays.stream(invariantIndices)
                .filter(claimIndex -> !claimTables[claimIndex].holdsWithoutCache(state))
                .findFirst()
                .orElse(NONE);
    }

    /// Returns all invariants that a state violates.
    public IntStream violatedInvariants(int[] state) {
        return allInvariants.holdsFromScratch(state, state)
                ? IntStream.empty()
                : Arrays.stream(invariantIndices)
                        .filter(claimIndex ->
                                !claimTables[claimIndex].holdsFromScratch(state, state));
    }

    /// Returns all step invariants and refinements that a step violates.
    public IntStream violatedStepClaims(Arrival step) {
        var stateBefore = Objects.requireNonNull(step.before());
        return Arrays.stream(stepClaimIndices)
                .filter(claimIndex -> !holdsForStep(claimIndex, step, stateBefore));
    }

    /// Returns the refinements that map an initial state to a non-initial specification
    /// state.
    public IntStream initialRefinementViolations(int[] initialState) {
        return refinementsByClaimIndex.entrySet().stream()
                .filter(refinementEntry ->
                        !refinementEntry.getValue().checkInitialState(initialState))
                .mapToInt(Map.Entry::getKey);
    }

    /// Returns the names of the goals that a state satisfies.
    public List<String> goalsReachedIn(int[] state) {
        return goalTables.goalNamesReachedIn(state);
    }

    private int firstInitialRefinementViolation(int[] initialState) {
        return initialRefinementViolations(initialState).findFirst().orElse(NONE);
    }

    @Override
    public Optional<Function<LocalGraph, ClaimVisibility>> visibilityAnalysis() {
        return Optional.of(localGraph -> new LocalClaimVisibility(transitionTables, localGraph));
    }

    @Override
    public boolean watchesSteps() {
        return stepClaimIndices.length > 0;
    }

    @Override
    public int stepViolation(Arrival step) {
        var stateBefore = Objects.requireNonNull(step.before());
        boolean stepClaimsHold =
                allStepInvariants.holdsFromScratch(stateBefore, step.state())
                        && RefinementChecker.allAllowStep(allRefinements, step);
        return stepClaimsHold
                ? NONE
                : ViolatedClaims.firstAmong(
                        claimTables,
                        stepClaimIndices,
                        claimIndex -> holdsForStep(claimIndex, step, stateBefore));
    }

    @Override
    public boolean allowsStuttering(int contextId, int[] state) {
        return contextId == NONE
                ? transitionTables.optimizations().enabled()
                        && allStepInvariants.holdsWhenStuttering(state)
                : stepCache.holdsWhenStuttering(contextId, state);
    }

    @Override
    public int changeViolation(Arrival step) {
        if (CacheAudit.ENABLED && stepCache.auditIfWithheld(step)) {
            return NONE;
        }
        boolean stepClaimsHold =
                allStepInvariants.holdsIfCheckedBefore(step, Objects.requireNonNull(step.before()))
                        && RefinementChecker.allAllowStep(allRefinements, step);
        return stepClaimsHold ? NONE : stepViolation(step);
    }

    @Override
    public int stepContext(int[] state) {
        return cachesSteps ? stepCache.contextIdOf(state) : NONE;
    }

    @Override
    public long[] rightEvents(int contextId) {
        return stepCache.passingEventBits(contextId);
    }

    @Override
    public void right(int contextId, int eventId) {
        stepCache.recordPassingEvent(contextId, eventId);
    }

    private boolean holdsForStep(int claimIndex, Arrival step, int[] stateBefore) {
        var refinement = refinementsByClaimIndex.get(claimIndex);
        return refinement == null
                ? claimTables[claimIndex].holdsFromScratch(stateBefore, step.state())
                : refinement.allowsStep(step);
    }

    @Override
    public long goals(Arrival state) {
        return goalTables.markGoalsReachedIn(state);
    }

    ReachabilityGoals goalTables() {
        return goalTables;
    }

    @Override
    public boolean meets(int goalIndex, Arrival state) {
        return goalTables.isReachedIn(goalIndex, state);
    }

    @Override
    public List<String> goalNames() {
        return goalTables.goalNames();
    }

    @Override
    public boolean isFinal(int[] state) {
        for (var finalStateClaim : finalStateClaims) {
            if (finalStateClaim.holdsFromScratch(state, state)) {
                return true;
            }
        }
        return transitionTables.instance().setup().allowsStopping();
    }

    @Override
    public Optional<AbstractRun> specificationTrace(int claimIndex, List<int[]> states) {
        return Optional.ofNullable(refinementsByClaimIndex.get(claimIndex))
                .map(it -> it.abstractTrace(states));
    }

    @Override
    public Claim failure(int claimIndex, int @Nullable [] stateBefore, int[] stateAfter) {
        var refinement = refinementsByClaimIndex.get(claimIndex);
        if (refinement != null) {
            return refinement.instantiateRefinement(stateAfter);
        }
        var checker = claimTables[claimIndex];
        return checker.firstFailingBinding(
                        stateBefore == null ? stateAfter : stateBefore, stateAfter)
                .orElseThrow(() -> checker.firstClaim().evaluator().nondeterminismError());
    }

    /// Returns all tuples that violate a claim.
    public List<FailingBinding> failingBindings(
            int claimIndex, int[] stateBefore, int[] stateAfter) {
        return refinementsByClaimIndex.containsKey(claimIndex)
                ? List.of(
                        new FailingBinding(failure(claimIndex, stateBefore, stateAfter), List.of()))
                : claimTables[claimIndex].failingBindings(stateBefore, stateAfter);
    }

    /// Runs a method of a claim, converting exceptions into model errors.
    public <T> T invokeClaimMethod(
            int claimIndex, Claim claimInstance, String methodName, Supplier<T> methodCall) {
        return claimTables[claimIndex].invokeClaimMethod(claimInstance, methodName, methodCall);
    }

    @Override
    public long[] tuples() {
        return IntStream.range(0, claimTables.length)
                .mapToLong(i ->
                        refinementsByClaimIndex.containsKey(i)
                                ? refinementsByClaimIndex.get(i).evaluationCount()
                                : claimTables[i].evaluationCount())
                .toArray();
    }

    @Override
    public List<Map<String, Long>> premises() {
        return Arrays.stream(claimTables).map(CachedClaimChecker::premiseTrueCounts).toList();
    }
}
