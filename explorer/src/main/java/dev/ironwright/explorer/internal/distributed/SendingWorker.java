package dev.ironwright.explorer.internal.distributed;

import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

/// A worker of a distributed search, which sends each successor to the partition that owns it
/// for duplicate detection.
///
/// States are numbered by their index in the current chunk. A finding in a successor is
/// attributed to its parent.
final class SendingWorker extends Worker {

    private final Monitor monitor;
    private final long openGoals;
    private final StateOutbox outbox;
    private Chunk chunk = new Chunk(0, new PackedLayout(new int[0]));

    SendingWorker(
            Tables tables,
            Monitor monitor,
            VisitedSet visited,
            Findings findings,
            LevelTask task,
            StateOutbox outbox) {
        super(tables, monitor, visited, findings, task.deadlock());
        this.monitor = monitor;
        openGoals = task.goals();
        this.outbox = outbox;
        assumeUncheckedParents();
    }

    /// Expands states and sends their successors.
    void send(Chunk states) {
        chunk = states;
        expand(states);
    }

    /// Returns the fingerprint of a state in the chunk that is being expanded.
    long fingerprint(long number) {
        return chunk.fingerprint((int) number);
    }

    @Override
    protected long store(int candidate) {
        long parent = numbers[candidates.parent(candidate)];

        outbox.add(
                candidates.batch().fingerprint(candidate),
                fingerprint(parent),
                sleepSet(candidate),
                candidates.action(candidate),
                next.state());
        return parent;
    }

    @Override
    protected void countPruned(int candidate) {
        long violated = 0;
        var constraints = monitor.constraints();
        for (int i = 0; i < constraints.size(); i++) {
            if (monitor.breaks(constraints.get(i), next)) {
                violated |= 1L << i;
            }
        }
        outbox.addPruned(candidates.batch().fingerprint(candidate), violated, next.state());
    }

    /// Bypasses the monitor's record of reached goals, so that a retried task reports them
    /// again.
    @Override
    protected long goals() {
        long reachedGoals = 0;
        for (long remainingGoals = openGoals;
                remainingGoals != 0;
                remainingGoals &= remainingGoals - 1) {
            int goal = Long.numberOfTrailingZeros(remainingGoals);
            reachedGoals |= monitor.meets(goal, next) ? 1L << goal : 0;
        }
        return reachedGoals;
    }
}
