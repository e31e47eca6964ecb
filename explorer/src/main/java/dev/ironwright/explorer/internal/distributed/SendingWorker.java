package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

/// A worker of a distributed search, which sends each successor to the partition that owns it
/// for duplicate detection.
///
/// States are numbered by their index in the current chunk. A finding in a successor is
/// attributed to its parent.
final class SendingWorker extends SearchWorker {

    private final Monitor claimMonitor;
    private final long unreachedGoalBits;
    private final StateOutbox outbox;
    private StateChunk currentChunk = new StateChunk(0, new PackedLayout(new int[0]));

    SendingWorker(
            Tables transitionTables,
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            LevelTask task,
            StateOutbox outbox) {
        super(transitionTables, claimMonitor, visitedStates, findings, task.deadlock());
        this.claimMonitor = claimMonitor;
        unreachedGoalBits = task.goals();
        this.outbox = outbox;
        assumeUncheckedParents();
    }

    /// Expands states and sends their successors.
    void expandAndSend(StateChunk stateChunk) {
        currentChunk = stateChunk;
        expand(stateChunk);
    }

    /// Returns the fingerprint of a state in the chunk that is being expanded.
    long fingerprintOf(long stateNumber) {
        return currentChunk.fingerprint((int) stateNumber);
    }

    @Override
    protected long storeSuccessor(int candidateIndex) {
        long parentStateNumber = parentStateNumbers[candidates.parentIndexOf(candidateIndex)];

        outbox.addSuccessor(
                candidates.fingerprints().fingerprint(candidateIndex),
                fingerprintOf(parentStateNumber),
                sleepSetOf(candidateIndex),
                candidates.actionIndexOf(candidateIndex),
                successor.state());
        return parentStateNumber;
    }

    @Override
    protected void countPrunedState(int candidateIndex) {
        long violatedConstraintBits = 0;
        var constraintIndexes = claimMonitor.constraints();
        for (int i = 0; i < constraintIndexes.size(); i++) {
            if (claimMonitor.breaks(constraintIndexes.get(i), successor)) {
                violatedConstraintBits |= 1L << i;
            }
        }
        outbox.addPrunedState(
                candidates.fingerprints().fingerprint(candidateIndex),
                violatedConstraintBits,
                successor.state());
    }

    /// Bypasses the monitor's record of reached goals, so that a retried task reports them
    /// again.
    @Override
    protected long satisfiedGoalBits() {
        long reachedGoalBits = 0;
        for (long remainingGoalBits = unreachedGoalBits;
                remainingGoalBits != 0;
                remainingGoalBits &= remainingGoalBits - 1) {
            int goalIndex = Long.numberOfTrailingZeros(remainingGoalBits);
            reachedGoalBits |= claimMonitor.meets(goalIndex, successor) ? 1L << goalIndex : 0;
        }
        return reachedGoalBits;
    }
}
