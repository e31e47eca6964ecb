package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.InternalMonitor;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ClaimSymmetryCheck;
import dev.ironwright.invariants.claims.FalseTuple;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.claims.cache.CacheContext;
import dev.ironwright.invariants.claims.cache.ClaimQueries;
import dev.ironwright.invariants.claims.cache.ClaimTable;
import dev.ironwright.invariants.claims.cache.StepCache;
import dev.ironwright.invariants.claims.refinement.RefinementTable;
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
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The search monitor that evaluates a model's invariants, step invariants, refinements,
/// constraints and reachability goals. Claims are identified by their index in the model.
public final class Claims implements InternalMonitor {

    private final ClaimTable[] claimTables;
    private final ClaimTable[] constraints;
    private final List<Integer> constraintIndices;
    private final int[] invariants;
    private final ClaimTable allInvariants;
    private final int[] stepClaims;
    private final ClaimTable allStepInvariants;
    private final Tables tables;
    private final CacheContext cacheContext;
    private final StepCache stepCache;
    private final boolean cachesSteps;
    private final Map<Integer, RefinementTable> refinements = new TreeMap<>();
    private final RefinementTable[] allRefinements;
    private final GoalTables goals;
    private final ClaimTable[] finalStateClaims;
    private List<Runnable> symmetryChecks = List.of();

    /// True while every expanded state satisfies all invariants, which [#nextViolation]
    /// relies on.
    private volatile boolean canCheckIncrementally;

    public Claims(Tables tables) {
        this(tables, CacheSettings.of(tables.optimizations()));
    }

    public Claims(Tables tables, CacheSettings settings) {
        this.tables = tables;
        cacheContext = new CacheContext(tables, settings);
        cachesSteps = settings.uses(ClaimCache.STEPS);
        canCheckIncrementally = tables.optimizations().enabled();
        claimTables =
                tables.instance().model().claims().stream()
                        .map(type -> new ClaimTable(tables, cacheContext, type))
                        .toArray(ClaimTable[]::new);
        constraints = tablesOf(Constraint.class);
        constraintIndices = indicesOf(Constraint.class).boxed().toList();
        goals = new GoalTables(tablesOf(Reachable.class));
        finalStateClaims = tablesOf(Final.class);
        invariants =
                IntStream.concat(indicesOf(Invariant.class), indicesOf(Witnessed.class))
                        .sorted()
                        .toArray();
        allInvariants = conjunctionOf(invariants);
        allStepInvariants = conjunctionOf(indicesOf(StepInvariant.class).toArray());
        stepClaims =
                IntStream.concat(indicesOf(StepInvariant.class), indicesOf(Refinement.class))
                        .sorted()
                        .toArray();
        indicesOf(Refinement.class)
                .forEach(i ->
                        refinements.put(
                                i,
                                new RefinementTable(
                                        tables,
                                        cacheContext.abstractions(),
                                        claimTables[i].type())));
        allRefinements = refinements.values().toArray(RefinementTable[]::new);
        stepCache = new StepCache(tables, cacheContext, allStepInvariants, allRefinements);
    }

    private ClaimTable conjunctionOf(int[] claims) {
        return ClaimTable.conjunctionOf(
                tables, cacheContext, Arrays.stream(claims).mapToObj(i -> claimTables[i]).toList());
    }

    private IntStream indicesOf(Class<? extends Claim> kind) {
        return IntStream.range(0, claimTables.length)
                .filter(i -> kind.isAssignableFrom(claimTables[i].type().record()));
    }

    private ClaimTable[] tablesOf(Class<? extends Claim> kind) {
        return indicesOf(kind).mapToObj(i -> claimTables[i]).toArray(ClaimTable[]::new);
    }

    @Override
    public void expect(Symmetry symmetry) {
        var exchanges = symmetry.exchanges();
        symmetryChecks =
                Stream.concat(
                                Stream.of(claimTables)
                                        .flatMap(ClaimTable::evaluators)
                                        .<Runnable>map(
                                                each -> ClaimSymmetryCheck.of(each, exchanges)),
                                refinements.values().stream()
                                        .<Runnable>map(each -> each.symmetryCheck(exchanges)))
                        .toList();
    }

    @Override
    public void checkSymmetry() {
        synchronized (tables) {
            symmetryChecks.forEach(Runnable::run);
        }
    }

    @Override
    public boolean supportsDirect() {
        return true;
    }

    /// Goals that have been reached are not evaluated again.
    @Override
    public boolean supportsBits() {
        var reachedGoals = goals.reachedTables();
        return Stream.of(claimTables)
                .filter(claim -> !claim.type().is(Temporal.class) && !reachedGoals.contains(claim))
                .noneMatch(ClaimTable::readsContents);
    }

    @Override
    public Monitor direct(SlotValues values) {
        return new DirectClaims(tables, this, values);
    }

    @Override
    public boolean supportsQueries() {
        return true;
    }

    @Override
    public List<List<ClaimQuery>> queries(ClaimQuery.Kind kind) {
        var claims =
                switch (kind) {
                    case INVARIANT -> IntStream.of(invariants);
                    case STEP -> IntStream.of(stepClaims);
                    case CONSTRAINT -> indicesOf(Constraint.class);
                    case GOAL -> indicesOf(Reachable.class);
                    case FINAL -> indicesOf(Final.class);
                };
        synchronized (tables) {
            return claims.mapToObj(i ->
                            new ClaimQueries(
                                            tables,
                                            cacheContext,
                                            claimTables[i].claim(),
                                            refinement(i))
                                    .all())
                    .toList();
        }
    }

    ClaimTable table(int claim) {
        return claimTables[claim];
    }

    @Nullable RefinementTable refinement(int claim) {
        return refinements.get(claim);
    }

    @Override
    public boolean constrains() {
        return constraints.length > 0;
    }

    @Override
    public List<Integer> constraints() {
        return constraintIndices;
    }

    @Override
    public IntStream invariants() {
        return IntStream.concat(Arrays.stream(invariants), Arrays.stream(stepClaims)).sorted();
    }

    @Override
    public boolean breaks(int claim, Arrival state) {
        var before = state.before();
        if (Arrays.binarySearch(stepClaims, claim) < 0) {
            return !claimTables[claim].holdsIfHeldBefore(state);
        }
        return before == null
                ? tables.leadIn().isEmpty()
                        && initialRefinementViolations(state.state()).anyMatch(i -> i == claim)
                : !holdsForStep(claim, state, before);
    }

    @Override
    public boolean admits(Arrival state) {
        for (var constraint : constraints) {
            if (!constraint.holdsIfHeldBefore(state)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int violation(Arrival state) {
        int violatedClaim = stateViolation(state);
        boolean checkInitial = state.before() == null && tables.leadIn().isEmpty();
        return violatedClaim == NONE && checkInitial
                ? firstInitialViolation(state.state())
                : violatedClaim;
    }

    @Override
    public int nextViolation(Arrival state) {
        var before = Objects.requireNonNull(state.before());
        return canCheckIncrementally && allInvariants.holdsIfCheckedBefore(state, before)
                ? NONE
                : violation(state);
    }

    /// Returns the first invariant that a state violates, or [#NONE].
    public int stateViolation(Arrival state) {
        if (allInvariants.holdsIfHeldBefore(state)) {
            return NONE;
        }
        canCheckIncrementally = false;
        return firstViolated(
                invariants,
                claim -> claimTables[claim].holdsFromScratch(state.state(), state.state()));
    }

    /// Checks the invariants with a time limit, which does not apply to identifying a
    /// violated one.
    ///
    /// @throws SlowClaimException if the limit is exceeded
    public int stateViolation(Arrival state, Duration timeLimit) {
        return allInvariants.holdsIfHeldBefore(state, timeLimit) ? NONE : stateViolation(state);
    }

    /// Equivalent to [#stateViolation], but bypasses all caches.
    public int uncachedStateViolation(int[] state) {
        return Arrays.stream(invariants)
                .filter(claim -> !claimTables[claim].holdsWithoutCache(state))
                .findFirst()
                .orElse(NONE);
    }

    /// Returns all invariants that a state violates.
    public IntStream violatedInvariants(int[] state) {
        return allInvariants.holdsFromScratch(state, state)
                ? IntStream.empty()
                : Arrays.stream(invariants)
                        .filter(claim -> !claimTables[claim].holdsFromScratch(state, state));
    }

    /// Returns all step invariants and refinements that a step violates.
    public IntStream violatedStepClaims(Arrival step) {
        var before = Objects.requireNonNull(step.before());
        return Arrays.stream(stepClaims).filter(claim -> !holdsForStep(claim, step, before));
    }

    /// Returns the refinements that map an initial state to a non-initial specification
    /// state.
    public IntStream initialRefinementViolations(int[] initial) {
        return refinements.entrySet().stream()
                .filter(each -> !each.getValue().checkInitial(initial))
                .mapToInt(Map.Entry::getKey);
    }

    /// Returns the names of the goals that a state satisfies.
    public List<String> goalsReachedIn(int[] state) {
        return goals.namesReachedIn(state);
    }

    /// Returns the index of the first claim that does not hold. The caller has already found
    /// that one of the claims fails, so if all hold now, a nondeterministic claim is reported.
    private int firstViolated(int[] claims, IntPredicate holds) {
        return Arrays.stream(claims)
                .filter(claim -> !holds.test(claim))
                .findFirst()
                .orElseThrow(() -> firstEvaluatorWithFailure(claims).nondeterminismError());
    }

    private ClaimEvaluator firstEvaluatorWithFailure(int[] claims) {
        return Arrays.stream(claims)
                .mapToObj(claim -> claimTables[claim])
                .filter(ClaimTable::failed)
                .findFirst()
                .orElseThrow()
                .claim()
                .evaluator();
    }

    private int firstInitialViolation(int[] initial) {
        return initialRefinementViolations(initial).findFirst().orElse(NONE);
    }

    @Override
    public Optional<Function<LocalGraph, ClaimVisibility>> visibilityAnalysis() {
        return Optional.of(graph -> new LocalClaimVisibility(tables, graph));
    }

    @Override
    public boolean watchesSteps() {
        return stepClaims.length > 0;
    }

    @Override
    public int stepViolation(Arrival step) {
        var before = Objects.requireNonNull(step.before());
        boolean holds =
                allStepInvariants.holdsFromScratch(before, step.state())
                        && RefinementTable.allAllow(allRefinements, step);
        return holds ? NONE : firstViolated(stepClaims, claim -> holdsForStep(claim, step, before));
    }

    @Override
    public boolean allowsStuttering(int context, int[] state) {
        return context == NONE
                ? tables.optimizations().enabled() && allStepInvariants.holdsWhenStuttering(state)
                : stepCache.holdsWhenStuttering(context, state);
    }

    @Override
    public int changeViolation(Arrival step) {
        if (CacheAudit.ENABLED && stepCache.auditIfWithheld(step)) {
            return NONE;
        }
        boolean holds =
                allStepInvariants.holdsIfCheckedBefore(step, Objects.requireNonNull(step.before()))
                        && RefinementTable.allAllow(allRefinements, step);
        return holds ? NONE : stepViolation(step);
    }

    @Override
    public int stepContext(int[] state) {
        return cachesSteps ? stepCache.contextOf(state) : NONE;
    }

    @Override
    public long[] rightEvents(int context) {
        return stepCache.knownToHold(context);
    }

    @Override
    public void right(int context, int event) {
        stepCache.recordPass(context, event);
    }

    private boolean holdsForStep(int claim, Arrival step, int[] before) {
        var refinement = refinements.get(claim);
        return refinement == null
                ? claimTables[claim].holdsFromScratch(before, step.state())
                : refinement.allows(step);
    }

    @Override
    public long goals(Arrival state) {
        return goals.checkOpenGoals(state);
    }

    GoalTables goalTables() {
        return goals;
    }

    @Override
    public boolean meets(int goal, Arrival state) {
        return goals.isReachedIn(goal, state);
    }

    @Override
    public List<String> goalNames() {
        return goals.names();
    }

    @Override
    public boolean isFinal(int[] state) {
        for (var each : finalStateClaims) {
            if (each.holdsFromScratch(state, state)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Optional<AbstractRun> specificationRun(int claim, List<int[]> states) {
        return Optional.ofNullable(refinements.get(claim)).map(it -> it.abstractRun(states));
    }

    @Override
    public Claim failure(int claim, int @Nullable [] before, int[] after) {
        var refinement = refinements.get(claim);
        if (refinement != null) {
            return refinement.claim(after);
        }
        return claimTables[claim]
                .failure(before == null ? after : before, after)
                .orElseThrow(() -> claimTables[claim].claim().evaluator().nondeterminismError());
    }

    /// Returns all tuples that violate a claim.
    public List<FalseTuple> failures(int claim, int[] before, int[] after) {
        return refinements.containsKey(claim)
                ? List.of(new FalseTuple(failure(claim, before, after), List.of()))
                : claimTables[claim].failures(before, after);
    }

    /// Runs a method of a claim, converting exceptions into model errors.
    public <T> T invoke(int claim, Claim tuple, String method, Supplier<T> code) {
        return claimTables[claim].invoke(tuple, method, code);
    }

    @Override
    public long[] tuples() {
        return IntStream.range(0, claimTables.length)
                .mapToLong(i ->
                        refinements.containsKey(i)
                                ? refinements.get(i).evaluations()
                                : claimTables[i].evaluationCount())
                .toArray();
    }

    @Override
    public List<Map<String, Long>> premises() {
        return Arrays.stream(claimTables).map(ClaimTable::premises).toList();
    }
}
