package dev.ironwright.explorer.search;

import com.google.common.base.Throwables;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/// Collects the violations, deadlocks, reached goals and model errors that search workers find.
/// Thread-safe. The claim reported for a level does not depend on the number of workers.
public final class Findings {

    /// A violation of a claim, in a state or on a transition.
    ///
    /// @param claim the claim's index in the model
    /// @param state the number of the violating state or of the transition's source, or a
    ///   result of [#initial]
    /// @param ordinal the index of the transition, or -1 if the state itself violates the claim
    public record Violation(int claim, long state, int ordinal) {}

    /// An error in the model's code, and the point of the search at which it occurred.
    ///
    /// @param state the state number, or -1 if there is none
    /// @param ordinal the index of the transition from that state, or -1 if there is none
    public record Failure(Mistake mistake, long state, int ordinal) {}

    private static final long NONE = -1;
    private static final int GOALS_OFFSET = 5;

    private final boolean keepsGoing;
    private final SortedMap<Integer, Violation> violations = new TreeMap<>();
    private Optional<Long> deadlock = Optional.empty();
    private long firstDeadlock;
    private Optional<Failure> failure = Optional.empty();
    private final LongUnaryOperator stableNumber;
    private final long[] goalStates;
    private volatile long reachedGoals;

    /// @param keepsGoing whether to collect every violated claim instead of only the first
    public Findings(int goals, boolean keepsGoing) {
        this(goals, keepsGoing, LongUnaryOperator.identity());
    }

    /// @param stableNumber converts a state number to one that stays valid as the search continues
    public Findings(int goals, boolean keepsGoing, LongUnaryOperator stableNumber) {
        goalStates = new long[goals];
        this.keepsGoing = keepsGoing;
        this.stableNumber = stableNumber;
    }

    /// Returns a negative placeholder number for an initial state that a constraint pruned.
    public static long initial(int index) {
        return -2L - index;
    }

    /// The inverse of [#initial]. Returns -1 for an ordinary state number.
    public static int initialIndex(long state) {
        return (int) Math.max(-1, -2 - state);
    }

    /// Records a violation. A keep-going search also checks the other claims here.
    ///
    /// @param first the claim that the monitor reported
    public void broken(int first, Monitor monitor, Arrival arrival, long state, int ordinal) {
        broken(new Violation(first, state, ordinal));
        if (keepsGoing) {
            monitor.invariants()
                    .filter(claim -> isUnreported(claim) && monitor.breaks(claim, arrival))
                    .forEach(claim -> broken(new Violation(claim, state, ordinal)));
        }
    }

    private synchronized boolean isUnreported(int claim) {
        return !violations.containsKey(claim);
    }

    private synchronized void broken(Violation violation) {
        boolean shouldRecord =
                violations.isEmpty()
                        || (keepsGoing
                                ? isUnreported(violation.claim)
                                : violation.claim < violations.firstKey());
        if (shouldRecord) {
            if (!keepsGoing) {
                violations.clear();
            }
            long stableState =
                    violation.state < 0
                            ? violation.state
                            : stableNumber.applyAsLong(violation.state);
            violations.put(
                    violation.claim,
                    new Violation(violation.claim, stableState, violation.ordinal));
        }
    }

    public synchronized void deadlock(long state) {
        if (deadlock.isEmpty() || state < firstDeadlock) {
            firstDeadlock = state;
            deadlock = Optional.of(stableNumber.applyAsLong(state));
        }
    }

    /// Records the first model error. A hanging step overrides it, because the tables then stay
    /// locked.
    public synchronized void failed(Failure newFailure) {
        if (failure.isEmpty() || newFailure.mistake.kind() == Mistake.Kind.STEP_HANGS) {
            long stableState =
                    newFailure.state < 0
                            ? newFailure.state
                            : stableNumber.applyAsLong(newFailure.state);
            failure = Optional.of(new Failure(newFailure.mistake, stableState, newFailure.ordinal));
        }
    }

    /// Records an exception that ended a search, if the model caused it, and otherwise rethrows it.
    public void failed(Tables tables, Throwable thrown) {
        var modelError =
                thrown instanceof MistakeException e
                        ? Optional.of(e.mistake())
                        : tables.stray(thrown);
        if (modelError.isEmpty()) {
            Throwables.throwIfUnchecked(thrown);
        }
        failed(new Failure(modelError.orElseThrow(), -1, -1));
    }

    /// Encodes the findings for a checkpoint, excluding model errors.
    public synchronized ImmutableLongArray saved() {
        var savedFindings = ImmutableLongArray.builder();
        savedFindings.add(reachedGoals);
        var allViolations = List.copyOf(violations.values());
        add(
                allViolations.isEmpty()
                        ? new Violation((int) NONE, NONE, (int) NONE)
                        : allViolations.getFirst(),
                savedFindings);
        savedFindings.add(deadlock.orElse(NONE));
        savedFindings.addAll(goalStates);
        allViolations.stream().skip(1).forEach(each -> add(each, savedFindings));
        return savedFindings.build();
    }

    private static void add(Violation violation, ImmutableLongArray.Builder into) {
        into.add(violation.claim).add(violation.state).add(violation.ordinal);
    }

    /// Restores the findings that [#saved] encoded.
    public synchronized void restore(ImmutableLongArray savedFindings) {
        reachedGoals = savedFindings.get(0);
        if (savedFindings.get(1) != NONE) {
            restoreViolation(savedFindings, 1);
        }
        for (int offset = GOALS_OFFSET + goalStates.length;
                offset < savedFindings.length();
                offset += 3) {
            restoreViolation(savedFindings, offset);
        }
        deadlock = Optional.of(savedFindings.get(4)).filter(state -> state != NONE);
        for (int goal = 0; goal < goalStates.length; goal++) {
            goalStates[goal] = savedFindings.get(GOALS_OFFSET + goal);
        }
    }

    private void restoreViolation(ImmutableLongArray savedFindings, int offset) {
        int claim = (int) savedFindings.get(offset);
        violations.put(
                claim,
                new Violation(
                        claim, savedFindings.get(offset + 1), (int) savedFindings.get(offset + 2)));
    }

    /// Records the first state that satisfies each goal in the bit set.
    public void goals(long satisfiedGoals, long state) {
        if ((satisfiedGoals & ~reachedGoals) != 0) {
            recordNewGoals(satisfiedGoals, state);
        }
    }

    private synchronized void recordNewGoals(long satisfiedGoals, long state) {
        for (int goal = 0; goal < goalStates.length; goal++) {
            if ((satisfiedGoals & ~reachedGoals & 1L << goal) != 0) {
                goalStates[goal] = stableNumber.applyAsLong(state);
                reachedGoals |= 1L << goal;
            }
        }
    }

    public boolean isGoalReached(int goal) {
        return (reachedGoals & 1L << goal) != 0;
    }

    /// Returns the number of the first state that satisfied a goal.
    public long goalState(int goal) {
        return goalStates[goal];
    }

    /// Returns the recorded violations, ordered by claim index.
    public synchronized List<Violation> broken() {
        return List.copyOf(violations.values());
    }

    public synchronized Optional<Long> deadlock() {
        return deadlock;
    }

    public synchronized Optional<Failure> failure() {
        return failure;
    }

    public synchronized boolean any() {
        return !violations.isEmpty() || deadlock.isPresent() || failure.isPresent();
    }

    public boolean keepsGoing() {
        return keepsGoing;
    }

    /// Returns true if the findings so far end the search.
    public synchronized boolean shouldStop() {
        return keepsGoing ? failure.isPresent() : any();
    }
}
