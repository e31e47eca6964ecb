package dev.ironwright.explorer.search;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.SearchCounts;
import dev.ironwright.explorer.direct.ActionOutcomeCounters;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.PackedTransitionIndex.CountedRowGroup;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// One worker's coverage counters: uses of each transition-table row, and new states per
/// action.
///
/// The counts of enabled and disabled actions are later derived from the rows, which avoids
/// updating a counter for every successor.
public final class CoverageCounters {

    private long[] visitCountByRow = new long[64];
    private final List<CountedRowGroup> countedRowGroups = new ArrayList<>();
    private final List<Runnable> flushTasks = new ArrayList<>();
    private final long[] newStatesByAction;
    private final long[] prunedByConstraint;
    private final List<ActionOutcomeCounters> uncachedActionCounters;
    private long clockBlockedStateCount;
    private Optional<ImmutableLongArray> savedClaimEvaluations = Optional.empty();
    private ImmutableLongArray prunedBeforeResume = ImmutableLongArray.of();

    public CoverageCounters(Tables transitionTables) {
        uncachedActionCounters = ActionOutcomeCounters.forAllActions(transitionTables.instance());
        newStatesByAction = new long[transitionTables.instance().model().actions().size()];
        prunedByConstraint = new long[transitionTables.instance().model().claims().size()];
    }

    /// Counts a use of the row with this id.
    public void countRowVisit(int transitionRowId) {
        countRowVisits(transitionRowId, 1);
    }

    void countRowVisits(int transitionRowId, long visitCount) {
        if (transitionRowId >= visitCountByRow.length) {
            visitCountByRow =
                    Arrays.copyOf(
                            visitCountByRow,
                            Math.max(2 * visitCountByRow.length, transitionRowId + 1));
        }
        visitCountByRow[transitionRowId] += visitCount;
    }

    /// Registers rows that share one visit counter.
    CountedRowGroup registerRowGroup(List<Row> transitionRows) {
        var rowGroup = new CountedRowGroup(new Bundle(transitionRows));
        countedRowGroups.add(rowGroup);
        return rowGroup;
    }

    /// Registers a task that adds visits that were counted elsewhere.
    void addFlushTask(Runnable task) {
        flushTasks.add(task);
    }

    /// Adds the bundle counters to the row counters. Must be called before they are read.
    public void flushGroupCounts() {
        flushTasks.forEach(Runnable::run);
        for (var rowGroup : countedRowGroups) {
            rowGroup.transitions
                    .allRows()
                    .forEach(transitionRow ->
                            countRowVisits(transitionRow.id(), rowGroup.visitCount));
            rowGroup.visitCount = 0;
        }
    }

    /// Flushes and unregisters all row groups, which must not be visited afterwards.
    void releaseRowGroups() {
        flushGroupCounts();
        countedRowGroups.clear();
    }

    /// Returns the counters of direct evaluations, for each action of the instance.
    public List<ActionOutcomeCounters> uncachedActionCounters() {
        return uncachedActionCounters;
    }

    /// Counts a new state for the action with this index in the model, or -1 for the environment.
    public void countNewState(int actionIndex) {
        if (actionIndex >= 0) {
            newStatesByAction[actionIndex]++;
        }
    }

    /// Counts a pruned state once for each constraint that it violates.
    void countPrunedState(Arrival prunedState, Monitor claimMonitor) {
        var constraints = claimMonitor.constraints();
        for (int constraintIndex : constraints) {
            if (constraints.size() == 1 || claimMonitor.breaks(constraintIndex, prunedState)) {
                prunedByConstraint[constraintIndex]++;
            }
        }
    }

    /// Restores the counters from a checkpoint.
    public void restore(SearchCounts savedCounts) {
        visitCountByRow =
                Arrays.copyOf(
                        savedCounts.transitionRowUseCounts().toArray(),
                        Math.max(64, savedCounts.transitionRowUseCounts().length()));
        Arrays.setAll(newStatesByAction, savedCounts.newStatesByAction()::get);
        savedClaimEvaluations = Optional.of(savedCounts.evaluationsByClaim());
        prunedBeforeResume = savedCounts.prunedByConstraint();
        clockBlockedStateCount = savedCounts.clockBlockedStates();
    }

    /// Returns each claim's evaluation count at the checkpoint, if the search was resumed.
    public Optional<ImmutableLongArray> savedClaimEvaluations() {
        return savedClaimEvaluations;
    }

    /// Counts a state that is blocked only by the clock bound.
    void countClockBlockedState() {
        clockBlockedStateCount++;
    }

    public long clockBlockedStateCount() {
        return clockBlockedStateCount;
    }

    /// Returns the number of states that a constraint pruned since the search started or
    /// resumed.
    public long prunedStateCount(int constraintIndex) {
        return prunedByConstraint[constraintIndex];
    }

    /// Returns the number pruned before the checkpoint, which may overlap with later counts.
    long prunedCountBeforeResume(int constraintIndex) {
        return constraintIndex < prunedBeforeResume.length()
                ? prunedBeforeResume.get(constraintIndex)
                : 0;
    }

    public long rowVisitCount(int transitionRowId) {
        return transitionRowId < visitCountByRow.length ? visitCountByRow[transitionRowId] : 0;
    }

    public long newStateCount(int actionIndex) {
        return newStatesByAction[actionIndex];
    }
}
