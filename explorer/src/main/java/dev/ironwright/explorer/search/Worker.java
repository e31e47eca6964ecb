package dev.ironwright.explorer.search;

import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.direct.DirectPolicy;
import dev.ironwright.explorer.direct.DirectValues;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.rows.PacketBits;
import dev.ironwright.explorer.steps.CallAbortedError;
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

    final Tables tables;
    private final Monitor tableMonitor;
    private final VisitedSet visited;
    private final Findings findings;
    private final SleepSets sleepSets;
    private final PacketBits bits;
    private final EnabledMoves enabled = new EnabledMoves();
    private TableSuccessors tableSuccessors;
    private SuccessorFinder successors;
    private Monitor monitor;
    final int[][] parents;
    protected final long[] numbers;
    private int parentCount;
    protected Arrival next;
    protected final Candidates candidates = new Candidates(2 * BATCH);

    /// Receives new states. Must be set before the first expansion.
    @SuppressWarnings("NullAway.Init")
    private StateSink sink;

    /// True if this monitor has already checked every state that is expanded.
    private boolean parentsChecked = true;

    private boolean mayHaveBits;

    private final RowCounts rowCounts;
    private final AtomicLong generated = new AtomicLong();
    private final AtomicLong distinct = new AtomicLong();
    private final AtomicLong expandedCount = new AtomicLong();
    private final boolean checksDeadlock;
    private final boolean watchesSteps;
    private final boolean usesSleepSets;

    public Worker(
            Tables tables,
            Monitor monitor,
            VisitedSet visited,
            Findings findings,
            boolean checksDeadlock) {
        this.tables = tables;
        this.monitor = monitor;
        this.visited = visited;
        this.findings = findings;
        this.checksDeadlock = checksDeadlock;
        sleepSets = new SleepSets(tables);
        bits = tables.packetBits();
        watchesSteps = monitor.watchesSteps();
        usesSleepSets = sleepSets.possible() && !monitor.constrains();
        parents = new int[Math.clamp(PARENT_IDS / tables.width(), 1, PARENTS)][tables.width()];
        numbers = new long[parents.length];
        next = new Arrival(tables.width());
        rowCounts = new RowCounts(tables);
        tableMonitor = monitor;
        tableSuccessors = new TableSuccessors(tables, rowCounts, true);
        successors = tableSuccessors;
    }

    /// Looks up deliveries by channel content, which gives the rows of [Tables#rowsOf].
    final void useWholeChannels() {
        tableSuccessors = new TableSuccessors(tables, rowCounts, false);
        successors = tableSuccessors;
    }

    /// Returns true if the network and the packets so far allow states in bit form.
    public final boolean supportsBits() {
        return tableSuccessors.hasPacketBits();
    }

    /// Stores states in the form of [PacketBits] from now on, while
    /// that is possible. All workers must be paused, and must all be switched.
    public final void allowBits() {
        int width = Math.max(tables.width(), bits.width());
        Arrays.setAll(parents, _ -> new int[width]);
        next = new Arrival(width);
        mayHaveBits = true;
        tableSuccessors.allowBits();
    }

    /// Returns the number of state-vector entries in use. If the network may be encoded either
    /// as channel ids or as packet bits, returns the larger of the two lengths.
    private int slots() {
        return mayHaveBits ? Math.max(tables.slots(), bits.slots()) : tables.slots();
    }

    /// Sets the slots whose values are not interned. The worker must be paused.
    public final void evaluateDirectly(int[] slots, DirectPolicy policy) {
        assumeUncheckedParents();
        if (slots.length == 0) {
            successors = tableSuccessors;
            monitor = tableMonitor;
        } else {
            var values = new DirectValues(tables, policy, slots);
            successors =
                    new DirectSuccessors(
                            tables, policy, values, tableSuccessors, rowCounts.direct());
            monitor = tableMonitor.direct(values);
        }
    }

    /// Expands chunks until the level is exhausted or the search is stopped.
    ///
    /// @param level supplies the chunks, then null
    /// @return a layout for the next level
    public PackedLayout expand(
            Supplier<@Nullable Chunk> level,
            Frontier.Writer writer,
            BooleanSupplier shouldContinue) {
        sink = successors.sink(writer);
        for (var chunk = level.get(); chunk != null; chunk = level.get()) {
            try {
                expand(chunk);
            } catch (CallAbortedError e) {
                // The findings so far refer to states that the writer still holds.
                var _ = writer.close();
                throw e;
            }
            writer.recycle(chunk);
            if (!shouldContinue.getAsBoolean()) {
                break;
            }
        }
        return writer.close();
    }

    /// Expands one state.
    ///
    /// @param state its vector; trailing zero slots may be omitted
    public void expand(int[] state, long fingerprint, long number, StateSink into) {
        sink = into;
        int parent = parentCount++;
        System.arraycopy(state, 0, parents[parent], 0, state.length);
        Arrays.fill(parents[parent], state.length, parents[parent].length, 0);
        numbers[parent] = number;
        enabled.clear();
        try {
            tableSuccessors.find(parents[parent], enabled);
            generateSuccessors(parent, fingerprint, 0);
        } catch (MistakeException e) {
            failed(e, parent, -1);
        }
        generated.setPlain(generated.getPlain() + enabled.transitions());
        assert expandedCount.getPlain() % RowInputs.CHECKED_ONE_IN != 0 || lastRowsMatch();
        flush();
        expandedCount.addAndGet(1);
    }

    /// Sets the sink for the new states that [#expand(Chunk)] finds.
    public final void writeTo(StateSink sink) {
        this.sink = sink;
    }

    /// Expands all states of a chunk.
    public final void expand(Chunk chunk) {
        successors.begin(chunk);
        int slots = slots();
        for (int i = 0; i < chunk.size(); i++) {
            expand(chunk, i, slots);
            assert i % RowInputs.CHECKED_ONE_IN != 0 || lastRowsMatch();
            if (parentCount == parents.length || candidates.count() >= BATCH) {
                flush();
            }
        }
        flush();
        expandedCount.addAndGet(chunk.size());
    }

    private void expand(Chunk chunk, int index, int slots) {
        int parent = parentCount++;
        chunk.get(index, parents[parent], slots);
        numbers[parent] = chunk.numberOf(index);
        enabled.clear();
        try {
            if (successors.find(chunk, index, parents[parent], enabled)) {
                generateSuccessors(parent, chunk.fingerprint(index), chunk.asleep(index));
            }
        } catch (MistakeException e) {
            failed(e, parent, -1);
        }
        generated.setPlain(generated.getPlain() + enabled.transitions());
    }

    /// Returns true if the cached transitions used for the last expanded state were computed
    /// from that state's values.
    private boolean lastRowsMatch() {
        return RowInputs.match(tables, parents[parentCount - 1], enabled);
    }

    private void generateSuccessors(int parent, long fingerprint, long sleepingHosts) {
        var state = parents[parent];
        beforeExpansion(state);
        long parentKey = currentKey(parent, fingerprint);
        if (watchesSteps) {
            next.fixPredecessor(true);
            try {
                checkSteps(parent);
            } finally {
                next.fixPredecessor(false);
            }
        }
        int ordinal = 0;
        for (int i = 0; i < enabled.count(); i++) {
            var moves = enabled.get(i);
            collect(parent, moves, ordinal, parentKey, sleepingHosts);
            ordinal += moves.size();
        }
        if (checksDeadlock && !enabled.progresses() && !monitor.isFinal(state)) {
            if (tables.hasEnvironment() && tables.waitsForClocks(successors.interned(state))) {
                rowCounts.countClockBlocked();
            } else {
                findings.deadlock(numbers[parent]);
            }
        }
    }

    /// Returns the state's current key, which may differ from its checkpointed key.
    protected long currentKey(int parent, long savedKey) {
        return savedKey;
    }

    /// Called before the successors of a state are generated.
    protected void beforeExpansion(int[] state) {}

    /// Adds the fingerprint of each move's successor to the batch of candidate states. Skips
    /// moves that are in the sleep set or leave the state unchanged.
    private void collect(
            int parent, Moves rows, int ordinal, long fingerprint, long sleepingHosts) {
        int moves = rows.moves();
        candidates.reserve(moves);
        long origin = Candidates.origin(parent, ordinal);
        for (int move = 0; move < moves; move++) {
            if (!rows.sleeps(move, sleepingHosts)) {
                long successorKey = successor(parent, rows, move, fingerprint);
                if (successorKey != fingerprint) {
                    candidates.add(successorKey, rows, origin, move);
                }
            }
        }
    }

    /// Returns the successor's fingerprint, or the parent's if the move changes nothing or is
    /// pruned.
    protected long successor(int parent, Moves moves, int move, long fingerprint) {
        long successorKey = fingerprint + moves.change(move);
        if (!moves.isOpen(move)) {
            return successorKey;
        }
        int packet = moves.onlyPacket(move);
        if (packet >= 0 && bits.isBits(parents[parent])) {
            return successorKey + bits.changeBySending(parents[parent], packet);
        }
        var rows = (Bundle) moves;
        return successorKey
                + tables.changeBeyond(parents[parent], rows.rowAt(move), rows.transition(move));
    }

    private void checkSteps(int parent) {
        int context = monitor.stepContext(parents[parent]);
        boolean stutteringAllowed = monitor.allowsStuttering(context, parents[parent]);
        var passed =
                stutteringAllowed && context != Monitor.NONE
                        ? monitor.rightEvents(context)
                        : Monitor.NO_EVENTS;
        int ordinal = 0;
        for (int i = 0; i < enabled.count(); i++) {
            var moves = enabled.get(i);
            if (!stutteringAllowed && moves instanceof Bundle bundle) {
                checkAllSteps(parent, bundle, ordinal);
            } else {
                for (int move = 0; move < moves.moves(); move++) {
                    int bit = moves.event(move) + 1;
                    if (bit == 0
                            || bit >>> 6 >= passed.length
                            || (passed[bit >>> 6] >>> bit & 1) == 0) {
                        checkMove(parent, context, stutteringAllowed, moves, move, ordinal);
                    }
                }
            }
            ordinal += moves.size();
        }
    }

    private void checkAllSteps(int parent, Bundle bundle, int first) {
        int ordinal = first;
        for (var row : bundle.allRows()) {
            for (int transition = 0; transition < row.size(); transition++) {
                tables.apply(parents[parent], row, transition, next);
                var _ = checkStep(parent, ordinal++, false);
            }
        }
    }

    private void checkMove(
            int parent, int context, boolean stutteringAllowed, Moves moves, int move, int first) {
        tables.apply(parents[parent], moves, move, next);
        boolean stepClaimsHold =
                checkStep(parent, first + moves.ordinalAt(move), stutteringAllowed);
        if (stepClaimsHold && context != Monitor.NONE && moves.event(move) >= 0) {
            monitor.right(context, moves.event(move));
        }
    }

    /// Checks the step claims on the transition to the successor state [#next]. Returns false
    /// if the transition violates a claim or a claim throws.
    private boolean checkStep(int parent, int ordinal, boolean stutteringAllowed) {
        try {
            int claim =
                    stutteringAllowed ? monitor.changeViolation(next) : monitor.stepViolation(next);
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

    /// Adds the batch of successor states to the visited set, and stores and checks those that
    /// are new.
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
            successors.release();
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
        tables.apply(
                parents[parent], candidates.moves(candidate), candidates.move(candidate), next);
        if (!monitor.admits(next)) {
            checkPrunedState(candidate);
            return;
        }
        distinct.setRelease(distinct.getPlain() + 1);
        rowCounts.countFresh(candidates.action(candidate));
        checkInvariants(store(candidate));
    }

    /// Checks the claims in a state that violates a state constraint. Such a state is neither
    /// stored nor counted as distinct.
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
        if (sink.isFirst(candidates.batch().fingerprint(candidate))) {
            rowCounts.countPruned(next, monitor);
        }
    }

    /// Stores the new state and returns its number.
    protected long store(int candidate) {
        return add(candidate, sleepSet(candidate), next.state());
    }

    /// Adds the new state, or its representative, to the next level.
    final long add(int candidate, long sleepingHosts, int[] state) {
        long fingerprint = candidates.batch().fingerprint(candidate);
        long number = sink.add(fingerprint, sleepingHosts, state, slots());
        sink.reachedFrom(numbers[candidates.parent(candidate)], candidates.ordinal(candidate));
        return number;
    }

    /// Returns the sleep set of the new state.
    protected final long sleepSet(int candidate) {
        return usesSleepSets && candidates.moves(candidate) instanceof Bundle rows
                ? sleepSets.asleep(rows.rowAt(candidates.move(candidate)), next)
                : 0;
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
        expandedCount.set(counts.expanded());
        rowCounts.restore(counts);
    }

    public long generated() {
        return generated.getAcquire();
    }

    public long distinct() {
        return distinct.getAcquire();
    }

    public long expanded() {
        return expandedCount.getAcquire();
    }

    public RowCounts counts() {
        return rowCounts;
    }
}
