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
import java.util.function.IntUnaryOperator;
import java.util.function.LongUnaryOperator;

/// Collects the violations, deadlocks, reached goals and model errors that search workers find.
/// Thread-safe. The claim reported for a level does not depend on the number of workers.
public final class SearchFindings {

    /// A violation of a claim, in a state or on a transition.
    ///
    /// @param claimIndex the claim's index in the model
    /// @param stateNumber the number of the violating state or of the transition's source, or a
    ///   result of [#prunedInitialStateNumber]
    /// @param transitionIndex the index of the transition, or -1 if the state itself violates
    ///     the claim
    public record Violation(int claimIndex, long stateNumber, int transitionIndex) {}

    /// An error in the model's code, and the point of the search at which it occurred.
    ///
    /// @param stateNumber the state number, or -1 if there is none
    /// @param transitionIndex the index of the transition from that state, or -1 if there is none
    public record ModelFailure(Mistake modelError, long stateNumber, int transitionIndex) {}

    private static final long ABSENT_MARKER = -1;
    private static final int SAVED_GOALS_OFFSET = 5;

    private final boolean continuesAfterViolation;
    private final SortedMap<Integer, Violation> violationsByClaim = new TreeMap<>();
    private Optional<Long> deadlockStateNumber = Optional.empty();
    private long lowestDeadlockNumber;
    private Optional<ModelFailure> modelFailure = Optional.empty();
    private final LongUnaryOperator toStableStateNumber;
    private final long[] stateNumberByGoal;
    private volatile long reachedGoalBits;

    /// @param continuesAfterViolation whether to collect every violated claim instead of only
    ///     the first
    public SearchFindings(int goalCount, boolean continuesAfterViolation) {
        this(goalCount, continuesAfterViolation, LongUnaryOperator.identity());
    }

    /// @param toStableStateNumber converts a state number to one that stays valid as the search
    ///     continues
    public SearchFindings(
            int goalCount, boolean continuesAfterViolation, LongUnaryOperator toStableStateNumber) {
        stateNumberByGoal = new long[goalCount];
        this.continuesAfterViolation = continuesAfterViolation;
        this.toStableStateNumber = toStableStateNumber;
    }

    /// Returns a negative placeholder number for an initial state that a constraint pruned.
    public static long prunedInitialStateNumber(int initialStateIndex) {
        return -2L - initialStateIndex;
    }

    /// The inverse of [#prunedInitialStateNumber]. Returns -1 for an ordinary state number.
    public static int prunedInitialStateIndex(long stateNumber) {
        return (int) Math.max(-1, -2 - stateNumber);
    }

    /// Records a violation. A keep-going search also checks the other claims here.
    ///
    /// @param reportedClaimIndex the claim that the monitor reported
    public void recordViolations(
            int reportedClaimIndex,
            Monitor claimMonitor,
            Arrival successor,
            long stateNumber,
            int transitionIndex) {
        recordViolation(new Violation(reportedClaimIndex, stateNumber, transitionIndex));
        if (continuesAfterViolation) {
            claimMonitor
                    .invariants()
                    .filter(claimIndex ->
                            isUnreported(claimIndex) && claimMonitor.breaks(claimIndex, successor))
                    .forEach(claimIndex ->
                            recordViolation(
                                    new Violation(claimIndex, stateNumber, transitionIndex)));
        }
    }

    private synchronized boolean isUnreported(int claimIndex) {
        return !violationsByClaim.containsKey(claimIndex);
    }

    private synchronized void recordViolation(Violation violation) {
        boolean shouldRecord =
                violationsByClaim.isEmpty()
                        || (continuesAfterViolation
                                ? isUnreported(violation.claimIndex)
                                : violation.claimIndex < violationsByClaim.firstKey());
        if (shouldRecord) {
            if (!continuesAfterViolation) {
                violationsByClaim.clear();
            }
            long stableStateNumber =
                    violation.stateNumber < 0
                            ? violation.stateNumber
                            : toStableStateNumber.applyAsLong(violation.stateNumber);
            violationsByClaim.put(
                    violation.claimIndex,
                    new Violation(
                            violation.claimIndex, stableStateNumber, violation.transitionIndex));
        }
    }

    public synchronized void recordDeadlock(long stateNumber) {
        if (deadlockStateNumber.isEmpty() || stateNumber < lowestDeadlockNumber) {
            lowestDeadlockNumber = stateNumber;
            deadlockStateNumber = Optional.of(toStableStateNumber.applyAsLong(stateNumber));
        }
    }

    /// Records the first model error. A hanging step overrides it, because the tables then stay
    /// locked.
    public synchronized void recordFailure(ModelFailure newFailure) {
        if (modelFailure.isEmpty() || newFailure.modelError.kind() == Mistake.Kind.STEP_HANGS) {
            long stableStateNumber =
                    newFailure.stateNumber < 0
                            ? newFailure.stateNumber
                            : toStableStateNumber.applyAsLong(newFailure.stateNumber);
            modelFailure =
                    Optional.of(
                            new ModelFailure(
                                    newFailure.modelError,
                                    stableStateNumber,
                                    newFailure.transitionIndex));
        }
    }

    /// Records an exception that ended a search, if the model caused it, and otherwise rethrows it.
    public void recordFailure(Tables transitionTables, Throwable thrown) {
        var modelError =
                thrown instanceof MistakeException e
                        ? Optional.of(e.mistake())
                        : transitionTables.stray(thrown);
        if (modelError.isEmpty()) {
            Throwables.throwIfUnchecked(thrown);
        }
        recordFailure(new ModelFailure(modelError.orElseThrow(), -1, -1));
    }

    /// Encodes the findings for a checkpoint, excluding model errors.
    public synchronized ImmutableLongArray encodeForCheckpoint() {
        var savedFindings = ImmutableLongArray.builder();
        savedFindings.add(reachedGoalBits);
        var allViolations = List.copyOf(violationsByClaim.values());
        encodeViolation(
                allViolations.isEmpty()
                        ? new Violation((int) ABSENT_MARKER, ABSENT_MARKER, (int) ABSENT_MARKER)
                        : allViolations.getFirst(),
                savedFindings);
        savedFindings.add(deadlockStateNumber.orElse(ABSENT_MARKER));
        savedFindings.addAll(stateNumberByGoal);
        allViolations.stream()
                .skip(1)
                .forEach(violation -> encodeViolation(violation, savedFindings));
        return savedFindings.build();
    }

    private static void encodeViolation(
            Violation violation, ImmutableLongArray.Builder encodedFindings) {
        encodedFindings
                .add(violation.claimIndex)
                .add(violation.stateNumber)
                .add(violation.transitionIndex);
    }

    /// Restores the findings that [#encodeForCheckpoint] encoded.
    ///
    /// @param toClaimIndex converts a saved claim index to the claim's current index
    public synchronized void restore(
            ImmutableLongArray savedFindings, IntUnaryOperator toClaimIndex) {
        reachedGoalBits = savedFindings.get(0);
        if (savedFindings.get(1) != ABSENT_MARKER) {
            restoreViolation(savedFindings, 1, toClaimIndex);
        }
        for (int offset = SAVED_GOALS_OFFSET + stateNumberByGoal.length;
                offset < savedFindings.length();
                offset += 3) {
            restoreViolation(savedFindings, offset, toClaimIndex);
        }
        deadlockStateNumber =
                Optional.of(savedFindings.get(4))
                        .filter(stateNumber -> stateNumber != ABSENT_MARKER);
        for (int goalIndex = 0; goalIndex < stateNumberByGoal.length; goalIndex++) {
            stateNumberByGoal[goalIndex] = savedFindings.get(SAVED_GOALS_OFFSET + goalIndex);
        }
    }

    private void restoreViolation(
            ImmutableLongArray savedFindings, int offset, IntUnaryOperator toClaimIndex) {
        int claimIndex = toClaimIndex.applyAsInt((int) savedFindings.get(offset));
        violationsByClaim.put(
                claimIndex,
                new Violation(
                        claimIndex,
                        savedFindings.get(offset + 1),
                        (int) savedFindings.get(offset + 2)));
    }

    /// Records the first state that satisfies each goal in the bit set.
    public void recordGoals(long satisfiedGoalBits, long stateNumber) {
        if ((satisfiedGoalBits & ~reachedGoalBits) != 0) {
            recordNewGoals(satisfiedGoalBits, stateNumber);
        }
    }

    private synchronized void recordNewGoals(long satisfiedGoalBits, long stateNumber) {
        for (int goalIndex = 0; goalIndex < stateNumberByGoal.length; goalIndex++) {
            if ((satisfiedGoalBits & ~reachedGoalBits & 1L << goalIndex) != 0) {
                stateNumberByGoal[goalIndex] = toStableStateNumber.applyAsLong(stateNumber);
                reachedGoalBits |= 1L << goalIndex;
            }
        }
    }

    public boolean isGoalReached(int goalIndex) {
        return (reachedGoalBits & 1L << goalIndex) != 0;
    }

    /// Returns the number of the first state that satisfied a goal.
    public long goalStateNumber(int goalIndex) {
        return stateNumberByGoal[goalIndex];
    }

    /// Returns the recorded violations, ordered by claim index.
    public synchronized List<Violation> violations() {
        return List.copyOf(violationsByClaim.values());
    }

    public synchronized Optional<Long> deadlockStateNumber() {
        return deadlockStateNumber;
    }

    public synchronized Optional<ModelFailure> modelFailure() {
        return modelFailure;
    }

    public synchronized boolean hasViolationOrFailure() {
        return !violationsByClaim.isEmpty()
                || deadlockStateNumber.isPresent()
                || modelFailure.isPresent();
    }

    public boolean continuesAfterViolation() {
        return continuesAfterViolation;
    }

    /// Returns true if the findings so far end the search.
    public synchronized boolean shouldStop() {
        return continuesAfterViolation ? modelFailure.isPresent() : hasViolationOrFailure();
    }
}
