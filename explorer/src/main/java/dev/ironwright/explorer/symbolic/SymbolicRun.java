package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;

import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.search.ClaimQuery.Kind;
import dev.ironwright.explorer.search.Findings;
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
    private final Diagrams diagrams;
    private final boolean usesSaturation;
    private final Replay replay;
    private final Findings findings;
    private final List<int[]> initial = new ArrayList<>();

    /// The states reached after each round.
    private final IntList layers = new IntList();

    /// The pruned states that violate each constraint.
    private final IntList prunedBy = new IntList();

    private final Set<String> knownGoals;
    private int reachedStates;
    private int frontier;
    private int pruned;
    private int clockBlocked;
    private int maxDepth;
    private long saturationWork;
    private volatile Size size = new Size(BigInteger.ZERO, 0, 0, List.of(), 0);

    /// The extent of the search after a round.
    ///
    /// @param nodes the size of the diagram of the states
    /// @param depth the number of breadth-first levels that the states are known to include
    /// @param pruned the number of states that each constraint has pruned
    /// @param clockBlocked the number of states that only the clock bound blocks
    public record Size(
            BigInteger states, int nodes, int depth, List<Long> pruned, long clockBlocked) {}

    /// @param knownGoals the names of the goals that need not be searched for
    public SymbolicRun(SymbolicEngine engine, boolean usesSaturation, Set<String> knownGoals) {
        this.engine = engine;
        this.usesSaturation = usesSaturation;
        this.knownGoals = knownGoals;
        diagrams = engine.diagrams;
        replay = new Replay(engine.context, initial);
        findings = replay.findings();
    }

    public boolean saturates() {
        return usesSaturation;
    }

    /// Returns the coverage, and the pruning statistics after the last complete round.
    public SearchTotals totals() {
        return new SymbolicTotals(engine.counters, size);
    }

    public Findings findings() {
        return findings;
    }

    /// Returns the paths to the states that the findings refer to.
    public Paths paths() {
        return replay.paths();
    }

    /// Returns the extent after the last complete round. May be called from any thread.
    public Size size() {
        return size;
    }

    /// Returns the bound on the depth of values in the last round.
    public int maxDepth() {
        return maxDepth;
    }

    /// Returns the work of the last round's saturation.
    public long saturationWork() {
        return saturationWork;
    }

    /// Returns true if some reached states have not been expanded.
    public boolean hasFrontier() {
        return frontier != EMPTY;
    }

    /// Checks the initial states, and makes them the frontier.
    public void start(List<int[]> states) {
        engine.protect(this::roots);
        initial.addAll(states);
        var admittedStates = new ArrayList<int[]>();
        var prunedStates = new ArrayList<int[]>();
        replay.enter(admittedStates::add, prunedStates::add);
        reachedStates = engine.initialSet(admittedStates);
        pruned = engine.initialSet(prunedStates);
        if (!findings.any()) {
            var _ = violatingConstraints(pruned);
        }
        frontier = reachedStates;
        layers.add(reachedStates);
        updateSize();
    }

    /// Runs one round.
    public void expand() {
        engine.collectIfDue();
        int steps = engine.transitions.from(frontier);
        var error = engine.relation.firstError();
        int failingStates = error.isEmpty() ? EMPTY : engine.transitions.sourcesOfErrors(steps);
        if (failingStates != EMPTY) {
            confirmError(replay(failingStates, true), error);
            return;
        }
        checkDeadlock(steps);
        check(Kind.STEP, steps);
        if (usesSaturation && findings.any()) {
            return;
        }
        int newStates =
                diagrams.difference(
                        engine.transitions.targets(steps), diagrams.union(reachedStates, pruned));
        int prunedStates = violatingConstraints(newStates);
        pruned = diagrams.union(pruned, prunedStates);
        check(Kind.INVARIANT, prunedStates);
        frontier = diagrams.difference(newStates, prunedStates);
        if (frontier != EMPTY && findings.failure().isEmpty()) {
            addFrontier();
            check(Kind.INVARIANT, frontier);
            checkGoals();
        }
        updateSize();
    }

    private void addFrontier() {
        reachedStates = diagrams.union(reachedStates, frontier);
        if (usesSaturation) {
            maxDepth += Math.max(1, maxDepth / 2);
            long before = engine.work();
            reachedStates = engine.saturation.close(reachedStates, maxDepth);
            saturationWork = engine.work() - before;
            frontier = reachedStates;
        }
        layers.add(reachedStates);
    }

    private void updateSize() {
        var counts = IntStream.of(prunedBy.toArray()).mapToObj(this::count).toList();
        size =
                new Size(
                        diagrams.count(reachedStates),
                        diagrams.nodesOf(reachedStates),
                        layers.size(),
                        counts,
                        count(clockBlocked));
    }

    private long count(int set) {
        return diagrams.count(set).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }

    /// Checks the invariants on states, or the step claims on transitions.
    private void check(Kind kind, int set) {
        boolean onSteps = kind == Kind.STEP;
        for (var claim : engine.claims.of(kind)) {
            if (set == EMPTY || usesSaturation && findings.any()) {
                return;
            }
            var result = claim.on(set);
            if (result.throwing() != EMPTY) {
                confirmError(replay(statesOf(result.throwing(), onSteps), onSteps), result.error());
            } else if (result.failing() != EMPTY) {
                var _ = replay(statesOf(result.failing(), onSteps), onSteps);
                requireReproduced(findings.any());
            }
        }
    }

    private int statesOf(int set, boolean ofSteps) {
        return ofSteps ? engine.transitions.sources(set) : set;
    }

    private int violatingConstraints(int states) {
        var constraints = engine.claims.of(Kind.CONSTRAINT);
        int violatingStates = EMPTY;
        for (int i = 0; i < constraints.size(); i++) {
            var result = constraints.get(i).on(states);
            if (result.throwing() != EMPTY) {
                confirmError(replay(result.throwing(), false), result.error());
                return states;
            }
            prunedBy.set(i, diagrams.union(prunedBy.getOrZero(i), result.failing()));
            violatingStates = diagrams.union(violatingStates, result.failing());
        }
        return violatingStates;
    }

    private void checkGoals() {
        var goals = engine.claims.of(Kind.GOAL);
        var names = engine.context.monitor().goalNames();
        for (int goal = 0; goal < goals.size() && !findings.any(); goal++) {
            if (findings.isGoalReached(goal) || knownGoals.contains(names.get(goal))) {
                continue;
            }
            var result = goals.get(goal).on(frontier);
            if (result.failing() != EMPTY) {
                var _ = replay(result.failing(), false);
                requireReproduced(findings.isGoalReached(goal) || findings.any());
            } else if (result.throwing() != EMPTY) {
                long state = replay(result.throwing(), false);
                if (!findings.isGoalReached(goal)) {
                    confirmError(state, result.error());
                }
            }
        }
    }

    private void checkDeadlock(int steps) {
        if (!engine.context.plan().deadlock()) {
            return;
        }
        int withoutSuccessors =
                diagrams.difference(frontier, engine.transitions.sourcesOfSteps(steps));
        for (var finalClaim : engine.claims.of(Kind.FINAL)) {
            var result = finalClaim.on(withoutSuccessors);
            if (result.throwing() != EMPTY) {
                confirmError(replay(result.throwing(), true), result.error());
                return;
            }
            withoutSuccessors = result.failing();
        }
        withoutSuccessors = diagrams.difference(withoutSuccessors, clockBlocked);
        int clockBlockedStates = blockedByClocks(withoutSuccessors);
        clockBlocked = diagrams.union(clockBlocked, clockBlockedStates);
        int deadlockedStates = diagrams.difference(withoutSuccessors, clockBlockedStates);
        if (deadlockedStates != EMPTY) {
            var _ = replay(deadlockedStates, true);
            requireReproduced(findings.any());
        }
    }

    /// Returns those states without successors that are only waiting for time to pass: a later
    /// clock tick would enable an action.
    private int blockedByClocks(int withoutSuccessors) {
        var tables = engine.context.tables();
        var clockBlockedStates = new ArrayList<int[]>();
        if (tables.instance().setup().faults().clocks().isPresent()) {
            diagrams.forEach(
                    withoutSuccessors,
                    state -> {
                        diagrams.spend(StepGroup.EVALUATION);
                        if (tables.waitsForClocks(engine.relation.levels.decode(state))) {
                            clockBlockedStates.add(state);
                        }
                    });
        }
        return diagrams.setOf(clockBlockedStates);
    }

    /// Replays a path to one of the given states with the explicit-state engine. Returns the
    /// number that identifies the last expanded state.
    ///
    /// @param expandsLast whether to expand the path's final state too, because the violation
    /// or error is in one of its outgoing steps
    private long replay(int states, boolean expandsLast) {
        var path = new BackwardSearch(engine.relation, engine.transitions, layers).pathInto(states);
        // In a breadth-first round, the findings of all claims compete as in the explicit search.
        return replay.follow(
                expandsLast ? path : path.subList(0, path.size() - 1), !usesSaturation);
    }

    /// Records a model error that the symbolic search found, unless the explicit-state replay
    /// already reported a finding. The replay can miss the error if an action is
    /// nondeterministic.
    private void confirmError(long state, Optional<Mistake> error) {
        if (!findings.any()) {
            findings.failed(new Findings.Failure(error.orElseThrow(), state, -1));
        }
    }

    private static void requireReproduced(boolean reproduced) {
        if (!reproduced) {
            throw new IllegalStateException(
                    "a result of the symbolic search did not recur when its trace was replayed");
        }
    }

    private void roots(IntConsumer into) {
        layers.forEach(into);
        prunedBy.forEach(into);
        IntStream.of(reachedStates, frontier, pruned, clockBlocked).forEach(into);
    }
}
