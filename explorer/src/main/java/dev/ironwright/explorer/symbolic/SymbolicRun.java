package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PathReplayer;
import dev.ironwright.explorer.search.ClaimQuery.Kind;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.protocols.model.Mistake;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// Computes the reachable states in rounds, and checks the claims after each.
///
/// A round adds all successors of the states so far. With saturation, it then adds everything
/// that is reachable through values up to a depth that grows from round to round. Without it,
/// the rounds are the levels of a breadth-first search. In both cases the search ends only when a
/// round finds no new successor.
public final class SymbolicRun {
    private final SymbolicEngine engine;
    private final DecisionDiagrams diagrams;
    private final boolean usesSaturation;
    private final PathReplayer replayer;
    private final SearchFindings findings;
    private final List<int[]> initialStates = new ArrayList<>();

    /// The states reached after each round.
    private final IntList reachedByRound = new IntList();

    /// The pruned states that violate each constraint.
    private final IntList prunedByConstraint = new IntList();

    private final Set<String> skippedGoalNames;
    private int reachedStates;
    private int frontier;
    private int allPrunedStates;
    private int allClockBlockedStates;
    private int maxValueDepth;
    private long saturationWork;
    private volatile Progress progress = new Progress(BigInteger.ZERO, 0, 0, List.of(), 0);

    /// The extent of the search after a round.
    ///
    /// @param nodeCount the size of the diagram of the states
    /// @param searchDepth the number of breadth-first levels that the states are known to include
    /// @param prunedCounts the number of states that each constraint has pruned
    /// @param clockBlockedCount the number of states that only the clock bound blocks
    public record Progress(
            BigInteger stateCount,
            int nodeCount,
            int searchDepth,
            List<Long> prunedCounts,
            long clockBlockedCount) {}

    /// @param skippedGoalNames the names of the goals that need not be searched for
    public SymbolicRun(
            SymbolicEngine engine, boolean usesSaturation, Set<String> skippedGoalNames) {
        this.engine = engine;
        this.usesSaturation = usesSaturation;
        this.skippedGoalNames = skippedGoalNames;
        diagrams = engine.diagrams;
        replayer = new PathReplayer(engine.context, initialStates);
        findings = replayer.findings();
    }

    public boolean usesSaturation() {
        return usesSaturation;
    }

    /// Returns the coverage, and the pruning statistics after the last complete round.
    public SearchTotals totals() {
        var constraints = engine.context.claimMonitor().constraints();
        var pruned = progress.prunedCounts();
        return engine.totals.with(
                claim -> BigInteger.valueOf(Iterables.get(pruned, constraints.indexOf(claim), 0L)),
                progress.clockBlockedCount());
    }

    public SearchFindings findings() {
        return findings;
    }

    /// Returns the paths to the states that the findings refer to.
    public PathBuilder pathsToFindings() {
        return replayer.pathsToFindings();
    }

    /// Returns the extent after the last complete round. May be called from any thread.
    public Progress progress() {
        return progress;
    }

    /// Returns the bound on the depth of values in the last round.
    public int maxValueDepth() {
        return maxValueDepth;
    }

    /// Returns the work of the last round's saturation.
    public long saturationWork() {
        return saturationWork;
    }

    /// Returns true if some reached states have not been expanded.
    public boolean hasFrontier() {
        return frontier != EMPTY_SET;
    }

    /// Checks the initial states, and makes them the frontier.
    public void start(List<int[]> startStates) {
        engine.setGcRoots(this::forEachRoot);
        initialStates.addAll(startStates);
        var admittedStates = new ArrayList<int[]>();
        var prunedStates = new ArrayList<int[]>();
        replayer.checkInitialStates(admittedStates::add, prunedStates::add);
        reachedStates = engine.initialStateSet(admittedStates);
        allPrunedStates = engine.initialStateSet(prunedStates);
        if (!findings.hasViolationOrFailure()) {
            var _ = statesViolatingConstraints(allPrunedStates);
        }
        frontier = reachedStates;
        reachedByRound.add(reachedStates);
        updateProgress();
    }

    /// Runs one round.
    public void runRound() {
        engine.collectGarbageIfDue();
        int transitionSet = engine.transitions.transitionsFrom(frontier);
        var error = engine.relation.firstError();
        int failingStates =
                error.isEmpty() ? EMPTY_SET : engine.transitions.sourcesOfErrors(transitionSet);
        if (failingStates != EMPTY_SET) {
            recordErrorIfMissed(replayPathTo(failingStates, true), error);
            return;
        }
        checkDeadlock(transitionSet);
        checkClaims(Kind.STEP, transitionSet);
        if (usesSaturation && findings.hasViolationOrFailure()) {
            return;
        }
        int newStates =
                diagrams.difference(
                        engine.transitions.targetStates(transitionSet),
                        diagrams.union(reachedStates, allPrunedStates));
        int prunedStates = statesViolatingConstraints(newStates);
        allPrunedStates = diagrams.union(allPrunedStates, prunedStates);
        checkClaims(Kind.INVARIANT, prunedStates);
        frontier = diagrams.difference(newStates, prunedStates);
        if (frontier != EMPTY_SET && findings.modelFailure().isEmpty()) {
            addFrontierToReached();
            checkClaims(Kind.INVARIANT, frontier);
            checkGoals();
        }
        updateProgress();
    }

    private void addFrontierToReached() {
        reachedStates = diagrams.union(reachedStates, frontier);
        if (usesSaturation) {
            maxValueDepth += Math.max(1, maxValueDepth / 2);
            long workBefore = engine.workUnits();
            reachedStates = engine.saturation.computeClosure(reachedStates, maxValueDepth);
            saturationWork = engine.workUnits() - workBefore;
            frontier = reachedStates;
        }
        reachedByRound.add(reachedStates);
    }

    private void updateProgress() {
        var prunedCounts =
                IntStream.of(prunedByConstraint.toArray()).mapToObj(this::countStates).toList();
        progress =
                new Progress(
                        diagrams.countTuples(reachedStates),
                        diagrams.countNodes(reachedStates),
                        reachedByRound.size(),
                        prunedCounts,
                        countStates(allClockBlockedStates));
    }

    private long countStates(int stateSet) {
        return diagrams.countTuples(stateSet).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }

    /// Checks the invariants on states, or the step claims on transitions.
    private void checkClaims(Kind claimKind, int statesOrTransitions) {
        boolean isStepClaim = claimKind == Kind.STEP;
        for (var claimCheck : engine.claims.checksOf(claimKind)) {
            if (statesOrTransitions == EMPTY_SET
                    || usesSaturation && findings.hasViolationOrFailure()) {
                return;
            }
            var claimResult = claimCheck.evaluate(statesOrTransitions);
            if (claimResult.throwingSet() != EMPTY_SET) {
                recordErrorIfMissed(
                        replayPathTo(statesOf(claimResult.throwingSet(), isStepClaim), isStepClaim),
                        claimResult.error());
            } else if (claimResult.failingSet() != EMPTY_SET) {
                var _ = replayPathTo(statesOf(claimResult.failingSet(), isStepClaim), isStepClaim);
                requireReproduced(findings.hasViolationOrFailure());
            }
        }
    }

    private int statesOf(int statesOrTransitions, boolean isTransitionSet) {
        return isTransitionSet
                ? engine.transitions.sourceStates(statesOrTransitions)
                : statesOrTransitions;
    }

    private int statesViolatingConstraints(int stateSet) {
        var constraintChecks = engine.claims.checksOf(Kind.CONSTRAINT);
        int violatingStates = EMPTY_SET;
        for (int i = 0; i < constraintChecks.size(); i++) {
            var claimResult = constraintChecks.get(i).evaluate(stateSet);
            if (claimResult.throwingSet() != EMPTY_SET) {
                recordErrorIfMissed(
                        replayPathTo(claimResult.throwingSet(), false), claimResult.error());
                return stateSet;
            }
            prunedByConstraint.set(
                    i, diagrams.union(prunedByConstraint.getOrZero(i), claimResult.failingSet()));
            violatingStates = diagrams.union(violatingStates, claimResult.failingSet());
        }
        return violatingStates;
    }

    private void checkGoals() {
        var goalChecks = engine.claims.checksOf(Kind.GOAL);
        var goalNames = engine.context.claimMonitor().goalNames();
        for (int goalIndex = 0;
                goalIndex < goalChecks.size() && !findings.hasViolationOrFailure();
                goalIndex++) {
            if (findings.isGoalReached(goalIndex)
                    || skippedGoalNames.contains(goalNames.get(goalIndex))) {
                continue;
            }
            var claimResult = goalChecks.get(goalIndex).evaluate(frontier);
            if (claimResult.failingSet() != EMPTY_SET) {
                var _ = replayPathTo(claimResult.failingSet(), false);
                requireReproduced(
                        findings.isGoalReached(goalIndex) || findings.hasViolationOrFailure());
            } else if (claimResult.throwingSet() != EMPTY_SET) {
                long stateId = replayPathTo(claimResult.throwingSet(), false);
                if (!findings.isGoalReached(goalIndex)) {
                    recordErrorIfMissed(stateId, claimResult.error());
                }
            }
        }
    }

    private void checkDeadlock(int transitionSet) {
        if (!engine.context.plan().deadlock()) {
            return;
        }
        int terminalStates =
                diagrams.difference(frontier, engine.transitions.sourcesOfNonFaults(transitionSet));
        for (var finalClaim : engine.claims.checksOf(Kind.FINAL)) {
            var claimResult = finalClaim.evaluate(terminalStates);
            if (claimResult.throwingSet() != EMPTY_SET) {
                recordErrorIfMissed(
                        replayPathTo(claimResult.throwingSet(), true), claimResult.error());
                return;
            }
            terminalStates = claimResult.failingSet();
        }
        if (engine.context.transitionTables().instance().setup().allowsStopping()) {
            return;
        }
        terminalStates = diagrams.difference(terminalStates, allClockBlockedStates);
        int clockBlockedStates = statesBlockedByClocks(terminalStates);
        allClockBlockedStates = diagrams.union(allClockBlockedStates, clockBlockedStates);
        int deadlockedStates = diagrams.difference(terminalStates, clockBlockedStates);
        if (deadlockedStates != EMPTY_SET) {
            var _ = replayPathTo(deadlockedStates, true);
            requireReproduced(findings.hasViolationOrFailure());
        }
    }

    /// Returns the subset of `terminalStates` in which an action would become enabled if the
    /// clocks advanced further.
    private int statesBlockedByClocks(int terminalStates) {
        var transitionTables = engine.context.transitionTables();
        var clockBlockedStates = new ArrayList<int[]>();
        if (transitionTables.instance().setup().faults().clocks().isPresent()) {
            diagrams.forEachTuple(
                    terminalStates,
                    state -> {
                        diagrams.countWork(StepGroup.WORK_PER_EVALUATION);
                        if (transitionTables.waitsForClocks(engine.relation.levels.decode(state))) {
                            clockBlockedStates.add(state);
                        }
                    });
        }
        return diagrams.setOf(clockBlockedStates);
    }

    /// Finds a path to a state in `stateSet` and replays it with the explicit-state engine.
    /// Returns that engine's id for the last state that it expanded.
    ///
    /// @param expandsLastState whether to expand the path's final state too, because the
    /// violation or error is in one of its outgoing steps
    private long replayPathTo(int stateSet, boolean expandsLastState) {
        var path =
                new BackwardSearch(engine.relation, engine.transitions, reachedByRound)
                        .pathInto(stateSet);
        // In a breadth-first round, the findings of all claims compete as in the explicit search.
        return replayer.replayPath(
                expandsLastState ? path : path.subList(0, path.size() - 1), !usesSaturation);
    }

    /// Records a model error that the symbolic search found, unless the explicit-state replay
    /// already reported a finding. The replay can miss the error if an action is
    /// nondeterministic.
    private void recordErrorIfMissed(long stateId, Optional<Mistake> error) {
        if (!findings.hasViolationOrFailure()) {
            findings.recordFailure(
                    new SearchFindings.ModelFailure(error.orElseThrow(), stateId, -1));
        }
    }

    private static void requireReproduced(boolean wasReproduced) {
        if (!wasReproduced) {
            throw new IllegalStateException(
                    "a result of the symbolic search did not recur when its trace was replayed");
        }
    }

    private void forEachRoot(IntConsumer rootConsumer) {
        reachedByRound.forEach(rootConsumer);
        prunedByConstraint.forEach(rootConsumer);
        IntStream.of(reachedStates, frontier, allPrunedStates, allClockBlockedStates)
                .forEach(rootConsumer);
    }
}
