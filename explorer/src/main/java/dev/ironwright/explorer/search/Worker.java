package dev.ironwright.explorer.search;

import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The inner loop of the search: generates the successors of states, and checks and stores
/// those that are new.
///
/// Successors are first computed as fingerprints only, and looked up in the visited set in
/// batches, so that cache misses overlap. Only new successors are built. A duplicate causes no
/// allocation.
public class Worker {

    private static final int BATCH = 512;

    /// The number of states per batch, reduced for long state vectors to bound memory.
    private static final int PARENTS = 256;

    private static final int PARENT_IDS = 1 << 22;

    /// The minimum chunk size that justifies building a [RowIndex].
    private static final int MIN_INDEXED_CHUNK = 64;

    private static final PackedLayout UNPACKED = new PackedLayout(new int[0]);

    final Tables tables;
    private final Monitor monitor;
    private final VisitedSet visited;
    private final Findings findings;
    private final SleepSets commuting;
    private @Nullable RowIndex index;
    private @Nullable RowIndex plain;
    final int[][] parents;
    protected final long[] numbers;
    private int parentCount;
    protected final Arrival next;
    protected final Candidates candidates = new Candidates(2 * BATCH);

    /// Receives new states. Must be set before the first expansion.
    @SuppressWarnings("NullAway.Init")
    private StateSink out;

    /// True if this monitor has already checked every state that is expanded.
    private boolean parentsChecked = true;

    private final RowCounts rowCounts;
    private final AtomicLong generated = new AtomicLong();
    private final AtomicLong distinct = new AtomicLong();
    private final AtomicLong expanded = new AtomicLong();
    private final boolean deadlock;
    private final boolean watchesSteps;
    private final boolean commutes;

    public Worker(
            Tables tables,
            Monitor monitor,
            VisitedSet visited,
            Findings findings,
            boolean deadlock) {
        this.tables = tables;
        this.monitor = monitor;
        this.visited = visited;
        this.findings = findings;
        this.deadlock = deadlock;
        commuting = new SleepSets(tables);
        watchesSteps = monitor.watchesSteps();
        commutes = commuting.possible() && !monitor.constrains();
        parents = new int[Math.clamp(PARENT_IDS / tables.width(), 1, PARENTS)][tables.width()];
        numbers = new long[parents.length];
        next = new Arrival(tables.width());
        rowCounts = new RowCounts(tables);
    }

    /// Expands chunks until the level is exhausted or the search is stopped.
    ///
    /// @param level supplies the chunks, then null
    /// @return a layout for the next level
    public PackedLayout expand(
            Supplier<@Nullable Chunk> level, Frontier.Writer writer, BooleanSupplier proceed) {
        out = writer;
        for (var chunk = level.get(); chunk != null; chunk = level.get()) {
            expand(chunk);
            if (!proceed.getAsBoolean()) {
                break;
            }
        }
        return writer.close();
    }

    /// Expands one state.
    ///
    /// @param state its vector; trailing zero slots may be omitted
    public void expand(int[] state, long fingerprint, long number, StateSink into) {
        out = into;
        var found = plainIndex();
        int parent = parentCount++;
        System.arraycopy(state, 0, parents[parent], 0, state.length);
        Arrays.fill(parents[parent], state.length, parents[parent].length, 0);
        numbers[parent] = number;
        try {
            found.find(parents[parent]);
            generateSuccessors(found, parent, fingerprint, 0);
        } catch (MistakeException e) {
            failed(e, parent, -1);
        }
        generated.setPlain(generated.getPlain() + found.enabled());
        flush();
        expanded.addAndGet(1);
    }

    /// Sets the sink for the new states that [#expand(Chunk)] finds.
    public final void writeTo(StateSink sink) {
        out = sink;
    }

    /// Expands all states of a chunk.
    public final void expand(Chunk chunk) {
        var known = index;
        boolean packed =
                chunk.size() >= tables.optimizations().threshold(MIN_INDEXED_CHUNK, 1)
                        || known != null && known.supports(chunk.layout(), tables);
        var found = packed ? indexFor(chunk.layout()) : plainIndex();
        for (int i = 0; i < chunk.size(); i++) {
            int parent = parentCount++;
            chunk.get(i, parents[parent], tables.slots());
            numbers[parent] = chunk.numberOf(i);
            try {
                if (packed) {
                    found.find(chunk, i, parents[parent]);
                } else {
                    found.find(parents[parent]);
                }
                generateSuccessors(found, parent, chunk.fingerprint(i), chunk.asleep(i));
            } catch (MistakeException e) {
                failed(e, parent, -1);
            }
            generated.setPlain(generated.getPlain() + found.enabled());
            if (parentCount == parents.length || candidates.count() >= BATCH) {
                flush();
            }
        }
        flush();
        expanded.addAndGet(chunk.size());
    }

    private RowIndex indexFor(PackedLayout layout) {
        var known = index;
        if (known == null || !known.supports(layout, tables)) {
            known = new RowIndex(tables, layout, rowCounts);
            index = known;
        }
        return known;
    }

    /// Returns the index for unpacked states.
    private RowIndex plainIndex() {
        var known = plain;
        if (known == null || !known.supports(UNPACKED, tables)) {
            known = new RowIndex(tables, UNPACKED, rowCounts);
            plain = known;
        }
        return known;
    }

    private void generateSuccessors(RowIndex found, int parent, long fingerprint, long asleep) {
        var state = parents[parent];
        beforeExpansion(state);
        long own = currentKey(parent, fingerprint);
        int context = watchesSteps ? monitor.stepContext(state) : Monitor.NONE;
        boolean atRest = watchesSteps && monitor.rightAtRest(context, state);
        for (int i = 0; i < found.count(); i++) {
            var bundle = found.bundle(i);
            int ordinal = found.ordinal(i);
            if (watchesSteps) {
                checkSteps(parent, context, atRest, bundle, ordinal);
            }
            collect(parent, bundle, ordinal, own, asleep);
        }
        if (deadlock && !found.progresses() && !monitor.isFinal(state)) {
            if (tables.waitsForClocks(state)) {
                rowCounts.countClockBlocked();
            } else {
                findings.deadlock(numbers[parent]);
            }
        }
    }

    /// Returns the state's current key, which may differ from its checkpointed key.
    protected long currentKey(int parent, long saved) {
        return saved;
    }

    /// Called before the successors of a state are generated.
    protected void beforeExpansion(int[] state) {}

    /// Adds the successors of a bundle's moves to the candidates.
    private void collect(int parent, Bundle rows, int ordinal, long fingerprint, long asleep) {
        int moves = rows.moves();
        candidates.reserve(moves);
        long origin = Candidates.origin(parent, ordinal);
        for (int move = 0; move < moves; move++) {
            if (!rows.sleeps(move, asleep)) {
                long found = successor(parent, rows, move, fingerprint);
                if (found != fingerprint) {
                    candidates.add(found, rows, origin, move);
                }
            }
        }
    }

    /// Returns the successor's fingerprint, or the parent's if the move changes nothing or is
    /// pruned.
    protected long successor(int parent, Bundle rows, int move, long fingerprint) {
        long found = fingerprint + rows.change(move);
        return rows.isOpen(move)
                ? found
                        + tables.changeBeyond(
                                parents[parent], rows.rowAt(move), rows.transition(move))
                : found;
    }

    private void checkSteps(int parent, int context, boolean atRest, Bundle rows, int ordinal) {
        for (int r = 0; r < rows.rows(); r++) {
            int first = ordinal + rows.ordinal(r);
            if (atRest) {
                checkChangingSteps(parent, context, rows.row(r), first);
            } else {
                checkSteps(parent, rows.row(r), first);
            }
        }
    }

    private void checkSteps(int parent, Row row, int ordinal) {
        for (int t = 0; t < row.size(); t++) {
            tables.apply(parents[parent], row, t, next);
            var _ = checkStep(parent, ordinal + t, false);
        }
    }

    /// Like [#checkSteps], but skips stuttering steps and those cached as valid in this
    /// context.
    private void checkChangingSteps(int parent, int context, Row row, int ordinal) {
        for (int i = 0; i < row.moving(); i++) {
            int t = row.moving(i);
            int event = row.event(t).id();
            if (context == Monitor.NONE || !monitor.knownRight(context, event)) {
                tables.apply(parents[parent], row, t, next);
                if (checkStep(parent, ordinal + t, true) && context != Monitor.NONE) {
                    monitor.right(context, event);
                }
            }
        }
    }

    /// Returns false if the step to [#next] violates a claim or its evaluation fails.
    private boolean checkStep(int parent, int ordinal, boolean fromRest) {
        try {
            int claim = fromRest ? monitor.changeViolation(next) : monitor.stepViolation(next);
            if (claim != Monitor.NONE) {
                findings.broken(claim, monitor, next, numbers[parent], ordinal);
            }
            return claim == Monitor.NONE;
        } catch (MistakeException e) {
            failed(e, parent, ordinal);
            return false;
        }
    }

    private void failed(MistakeException thrown, int parent, int ordinal) {
        findings.failed(new Findings.Failure(thrown.mistake(), numbers[parent], ordinal));
    }

    private void flush() {
        var batch = candidates.batch();
        try {
            visited.addAll(batch);
        } finally {
            for (int i = 0; i < batch.size(); i++) {
                if (batch.isFresh(i)) {
                    tryToAccept(i);
                }
            }
            candidates.clear();
            parentCount = 0;
        }
        generated.setRelease(generated.getPlain());
    }

    private void tryToAccept(int candidate) {
        try {
            accept(candidate);
        } catch (MistakeException e) {
            failed(e, candidates.parent(candidate), candidates.ordinal(candidate));
        }
    }

    private void accept(int candidate) {
        int parent = candidates.parent(candidate);
        int transition = candidates.transition(candidate);
        var row = candidates.row(candidate);
        tables.apply(parents[parent], row, transition, next);
        if (!monitor.admits(next)) {
            checkPrunedState(candidate);
            return;
        }
        distinct.setRelease(distinct.getPlain() + 1);
        rowCounts.fresh(row, transition);
        checkInvariants(store(candidate));
    }

    /// Checks claims in a state that a constraint prunes. It is neither stored nor counted as
    /// distinct.
    private void checkPrunedState(int candidate) {
        countPruned(candidate);
        int claim = monitor.violation(next);
        if (claim != Monitor.NONE) {
            long from = numbers[candidates.parent(candidate)];
            findings.broken(claim, monitor, next, from, candidates.ordinal(candidate));
        }
    }

    /// Counts a state that a constraint prunes.
    protected void countPruned(int candidate) {
        if (out.isFirst(candidates.batch().fingerprint(candidate))) {
            rowCounts.countPruned(next, monitor);
        }
    }

    /// Stores the new state and returns its number.
    protected long store(int candidate) {
        return add(candidate, sleepSet(candidates.row(candidate)), next.state());
    }

    /// Adds the new state, or its representative, to the next level.
    final long add(int candidate, long asleep, int[] state) {
        long fingerprint = candidates.batch().fingerprint(candidate);
        long number = out.add(fingerprint, asleep, state, tables.slots());
        out.reachedFrom(numbers[candidates.parent(candidate)], candidates.ordinal(candidate));
        return number;
    }

    /// Returns the sleep set of the new state, which a transition of this row produced.
    protected final long sleepSet(Row row) {
        return commutes ? commuting.asleep(row, next) : 0;
    }

    private void checkInvariants(long number) {
        int claim = parentsChecked ? monitor.nextViolation(next) : monitor.violation(next);
        if (claim != Monitor.NONE) {
            findings.broken(claim, monitor, next, number, -1);
        }
        findings.goals(goals(), number);
    }

    /// Returns the goals that the new state satisfies. Goals reached earlier may be omitted.
    protected long goals() {
        return monitor.goals(next);
    }

    /// Declares that this monitor may not have checked the expanded states, as with restored or
    /// permuted states.
    public final void assumeUncheckedParents() {
        parentsChecked = false;
    }

    /// Restores the counters from a checkpoint.
    public void restore(Counts counts) {
        generated.set(counts.generated());
        distinct.set(counts.distinct());
        expanded.set(counts.expanded());
        rowCounts.restore(counts);
    }

    public long generated() {
        return generated.getAcquire();
    }

    public long distinct() {
        return distinct.getAcquire();
    }

    public long expanded() {
        return expanded.getAcquire();
    }

    public RowCounts counts() {
        return rowCounts;
    }
}
