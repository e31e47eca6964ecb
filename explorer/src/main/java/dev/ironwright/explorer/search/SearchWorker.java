package dev.ironwright.explorer.search;

import dev.ironwright.explorer.checkpoint.Manifest.SearchCounts;
import dev.ironwright.explorer.direct.SlotInterningPolicy;
import dev.ironwright.explorer.direct.StepObserver;
import dev.ironwright.explorer.direct.UninternedSlotValues;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.rows.PacketBits;
import dev.ironwright.explorer.steps.CallAbortedError;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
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
///
/// A worker keeps these rules, and asserts them where that is cheap:
///
/// 1. **A state's key is its fingerprint,** unless a subclass defines another. A successor's key
///    is computed from its parent's, so one wrong key would spread to all descendants.
/// 2. **A batch lives within one call.** A candidate refers to its parent by an index into
///    `parentStates`, and may refer to temporary values. The batch is therefore flushed before
///    a parent is overwritten, and is empty when the encoding of states changes.
/// 3. **Whoever adds a fingerprint checks its state.** The visited set reports a fingerprint as
///    new only once, so no other worker would store or check that state.
/// 4. **Incremental checks need a checked parent.** They evaluate only the tuples that a step
///    changed. Once that is in doubt, [#assumeUncheckedParents] disables them for good.
/// 5. **One thread expands at a time.** Other threads only read the counters, unless the worker
///    is paused.
public class SearchWorker {

    private static final int CANDIDATE_BATCH_SIZE = 512;

    /// The number of states per batch, reduced for long state vectors to bound memory.
    private static final int MAX_PARENTS_PER_BATCH = 256;

    private static final int MAX_PARENT_BUFFER_INTS = 1 << 22;

    final Tables transitionTables;
    private final Monitor internedStateMonitor;
    private final VisitedSet visitedStates;
    private final SearchFindings findings;
    private final SleepSets sleepSets;
    private final PacketBits packetBitsets;
    private final EnabledTransitions enabledTransitions = new EnabledTransitions();
    private CachedSuccessorFinder cachedSuccessorFinder;
    SuccessorFinder successorFinder;
    Monitor claimMonitor;
    private @Nullable StepClaimChecker stepClaimChecker;
    final int[][] parentStates;
    protected final long[] parentStateNumbers;
    private int parentCount;
    protected Arrival successor;
    protected final SuccessorCandidates candidates =
            new SuccessorCandidates(2 * CANDIDATE_BATCH_SIZE);

    /// Receives new states. Must be set before the first expansion.
    @SuppressWarnings("NullAway.Init")
    private StateSink stateSink;

    /// True if this monitor has already checked every state that is expanded.
    private boolean areParentsChecked = true;

    private boolean mayHavePacketBitsets;
    private boolean mayHaveDirectValues;

    private final CoverageCounters coverageCounters;
    private final AtomicLong generatedStateCount = new AtomicLong();
    private final AtomicLong distinctStateCount = new AtomicLong();
    private final AtomicLong expandedStateCount = new AtomicLong();
    private final boolean checksDeadlock;
    private final boolean hasStepClaims;
    private final boolean usesSleepSets;

    public SearchWorker(
            Tables transitionTables,
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            boolean checksDeadlock) {
        this.transitionTables = transitionTables;
        this.claimMonitor = claimMonitor;
        this.visitedStates = visitedStates;
        this.findings = findings;
        this.checksDeadlock = checksDeadlock;
        sleepSets = new SleepSets(transitionTables);
        packetBitsets = transitionTables.packetBits();
        hasStepClaims = claimMonitor.watchesSteps();
        usesSleepSets = sleepSets.isApplicable() && !claimMonitor.constrains();
        parentStates =
                new int
                        [Math.clamp(
                                MAX_PARENT_BUFFER_INTS / transitionTables.width(),
                                1,
                                MAX_PARENTS_PER_BATCH)]
                        [transitionTables.width()];
        parentStateNumbers = new long[parentStates.length];
        successor = new Arrival(transitionTables.width());
        coverageCounters = new CoverageCounters(transitionTables);
        internedStateMonitor = claimMonitor;
        cachedSuccessorFinder = new CachedSuccessorFinder(transitionTables, coverageCounters, true);
        successorFinder = cachedSuccessorFinder;
    }

    /// Looks up deliveries by channel content, which gives the rows of [Tables#rowsOf].
    final void lookUpByChannelContent() {
        cachedSuccessorFinder =
                new CachedSuccessorFinder(transitionTables, coverageCounters, false);
        successorFinder = cachedSuccessorFinder;
    }

    /// Returns true if the network and the packets so far allow states in bit form.
    public final boolean supportsPacketBitsets() {
        return cachedSuccessorFinder.supportsPacketBitsets();
    }

    /// Stores states in the form of [PacketBits] from now on, while
    /// that is possible. All workers must be paused, and must all be switched.
    public final void allowPacketBitsets() {
        assert isBatchEmpty() : "the candidates would lose their parents";
        int stateVectorLength = Math.max(transitionTables.width(), packetBitsets.width());
        Arrays.setAll(parentStates, _ -> new int[stateVectorLength]);
        successor = new Arrival(stateVectorLength);
        mayHavePacketBitsets = true;
        cachedSuccessorFinder.allowPacketBitsets();
    }

    /// Returns the number of state-vector entries in use. The network has two encodings, one
    /// entry per channel or one bit per packet. If both can occur, returns the larger number.
    private int slotsInUse() {
        return mayHavePacketBitsets
                ? Math.max(transitionTables.slots(), packetBitsets.slots())
                : transitionTables.slots();
    }

    /// Sets the slots whose values are not interned. The worker must be paused.
    public void setUninternedSlots(int[] uninternedSlots, SlotInterningPolicy interningPolicy) {
        assert isBatchEmpty() : "the candidates would be built from another finder's values";
        // The monitor that takes over has not seen the queued states, so its caches lack them.
        assumeUncheckedParents();
        mayHaveDirectValues = true;

        if (uninternedSlots.length == 0) {
            successorFinder = cachedSuccessorFinder;
            claimMonitor = internedStateMonitor;
        } else {
            var slotValues =
                    new UninternedSlotValues(transitionTables, interningPolicy, uninternedSlots);
            successorFinder =
                    new UncachedSuccessorFinder(
                            transitionTables,
                            interningPolicy,
                            slotValues,
                            cachedSuccessorFinder,
                            coverageCounters.uncachedActionCounters(),
                            prepareForDirectSlots(slotValues, interningPolicy));
            claimMonitor = internedStateMonitor.direct(slotValues);
        }
    }

    /// Called when slots become direct. Returns an observer of the evaluated steps, or null.
    protected @Nullable StepObserver prepareForDirectSlots(
            UninternedSlotValues slotValues, SlotInterningPolicy interningPolicy) {
        return null;
    }

    /// Expands chunks until the level is exhausted or the search is stopped.
    ///
    /// @param chunkSupplier supplies the chunks, then null
    /// @return a layout for the next level
    public PackedLayout expand(
            Supplier<@Nullable StateChunk> chunkSupplier,
            Frontier.Writer writer,
            BooleanSupplier shouldContinue) {
        stateSink = successorFinder.successorSink(writer);
        for (var chunk = chunkSupplier.get(); chunk != null; chunk = chunkSupplier.get()) {
            try {
                expand(chunk);
            } catch (CallAbortedError e) {
                // The findings so far refer to states that the writer still holds.
                var _ = writer.finishAndGetLayout();
                throw e;
            }
            writer.recycle(chunk);
            if (!shouldContinue.getAsBoolean()) {
                break;
            }
        }
        return writer.finishAndGetLayout();
    }

    /// Expands one state.
    ///
    /// @param state its vector; trailing zero slots may be omitted
    public void expand(int[] state, long fingerprint, long stateNumber, StateSink targetSink) {
        stateSink = targetSink;
        int parentIndex = parentCount++;
        System.arraycopy(state, 0, parentStates[parentIndex], 0, state.length);
        Arrays.fill(parentStates[parentIndex], state.length, parentStates[parentIndex].length, 0);
        parentStateNumbers[parentIndex] = stateNumber;
        enabledTransitions.clear();
        try {
            cachedSuccessorFinder.findUnpackedTransitions(
                    parentStates[parentIndex], enabledTransitions);
            generateSuccessors(parentIndex, fingerprint, 0);
        } catch (MistakeException e) {
            recordFailure(e, parentIndex, -1);
        }
        generatedStateCount.setPlain(
                generatedStateCount.getPlain() + enabledTransitions.transitionCount());
        assert expandedStateCount.getPlain() % CachedInputVerifier.STATES_PER_CHECK != 0
                || cachedInputsMatchState();
        flushCandidates();
        expandedStateCount.addAndGet(1);
    }

    /// Sets the sink for the new states that [#expand(StateChunk)] finds.
    public final void setStateSink(StateSink stateSink) {
        this.stateSink = stateSink;
    }

    /// Expands all states of a chunk.
    public final void expand(StateChunk chunk) {
        successorFinder.beginChunk(chunk);
        int slotCount = slotsInUse();
        for (int i = 0; i < chunk.size(); i++) {
            expand(chunk, i, slotCount);
            assert i % CachedInputVerifier.STATES_PER_CHECK != 0 || cachedInputsMatchState();
            // The next parent needs a free buffer, and a flush releases all of them.
            if (parentCount == parentStates.length || candidates.size() >= CANDIDATE_BATCH_SIZE) {
                flushCandidates();
            }
        }
        flushCandidates();
        expandedStateCount.addAndGet(chunk.size());
    }

    private void expand(StateChunk chunk, int stateIndex, int slotCount) {
        int parentIndex = parentCount++;
        chunk.unpackState(stateIndex, parentStates[parentIndex], slotCount);
        parentStateNumbers[parentIndex] = chunk.stateNumberOf(stateIndex);
        enabledTransitions.clear();
        try {
            if (successorFinder.findTransitions(
                    chunk, stateIndex, parentStates[parentIndex], enabledTransitions)) {
                // A checkpoint has sleep sets even if the edited model no longer allows them.
                long sleepSet = usesSleepSets ? chunk.sleepSetOf(stateIndex) : 0;
                generateSuccessors(parentIndex, chunk.fingerprint(stateIndex), sleepSet);
            }
        } catch (MistakeException e) {
            recordFailure(e, parentIndex, -1);
        }
        generatedStateCount.setPlain(
                generatedStateCount.getPlain() + enabledTransitions.transitionCount());
    }

    /// Audits the transition cache for the most recently expanded state. Returns true if the
    /// cached transitions were computed from the same input values that this state contains.
    private boolean cachedInputsMatchState() {
        return CachedInputVerifier.inputsMatchState(
                transitionTables, parentStates[parentCount - 1], enabledTransitions);
    }

    private boolean isBatchEmpty() {
        return parentCount == 0 && candidates.size() == 0;
    }

    /// Recomputes a sample of the keys that were derived incrementally. [Tables#fingerprint]
    /// reads only interned ids, so it cannot confirm a state with bits or direct values.
    private boolean isFingerprintOfParent(int parentIndex, long key) {
        var state = parentStates[parentIndex];
        return key % CachedInputVerifier.STATES_PER_CHECK != 0
                || mayHaveDirectValues
                || packetBitsets.isBits(state)
                || transitionTables.fingerprint(state) == key;
    }

    private void generateSuccessors(int parentIndex, long fingerprint, long sleepSet) {
        var state = parentStates[parentIndex];
        beforeExpansion(state);
        long parentKey = currentStateKey(parentIndex, fingerprint);
        // A step claim concerns every transition, so it cannot wait for the new successors: those
        // omit the steps that sleep, stutter or lead to a visited state.
        if (hasStepClaims) {

            currentStepClaimChecker().checkStepsFrom(state, parentStateNumbers[parentIndex]);
        }
        int firstTransitionIndex = 0;
        for (int i = 0; i < enabledTransitions.groupCount(); i++) {
            var transitionGroup = enabledTransitions.groupAt(i);
            collectCandidates(
                    parentIndex, transitionGroup, firstTransitionIndex, parentKey, sleepSet);
            firstTransitionIndex += transitionGroup.size();
        }
        // A fault need not happen, so it cannot save a state from being a deadlock.
        if (checksDeadlock
                && !enabledTransitions.hasNonFaultTransition()
                && !claimMonitor.isFinal(state)) {
            if (transitionTables.hasEnvironment()
                    && transitionTables.waitsForClocks(successorFinder.withInternedIds(state))) {
                coverageCounters.countClockBlockedState();
            } else {
                findings.recordDeadlock(parentStateNumbers[parentIndex]);
            }
        }
    }

    private StepClaimChecker currentStepClaimChecker() {
        if (stepClaimChecker == null || !stepClaimChecker.isFor(claimMonitor, successor)) {
            stepClaimChecker =
                    new StepClaimChecker(
                            transitionTables,
                            findings,
                            enabledTransitions,
                            claimMonitor,
                            successor);
        }
        return stepClaimChecker;
    }

    /// Returns the state's current key, which may differ from its checkpointed key.
    protected long currentStateKey(int parentIndex, long savedKey) {
        assert isFingerprintOfParent(parentIndex, savedKey);
        return savedKey;
    }

    /// Called before the successors of a state are generated.
    protected void beforeExpansion(int[] state) {}

    /// Adds the successors that a group of transitions produces to the batch that will be
    /// looked up in the visited set. Skips transitions that are in the sleep set or leave the
    /// state unchanged.
    private void collectCandidates(
            int parentIndex,
            Moves transitionGroup,
            int firstTransitionIndex,
            long fingerprint,
            long sleepSet) {
        int changingTransitionCount = transitionGroup.moves();
        candidates.ensureExtraCapacity(changingTransitionCount);
        long encodedOrigin = SuccessorCandidates.encodeOrigin(parentIndex, firstTransitionIndex);
        for (int indexInGroup = 0; indexInGroup < changingTransitionCount; indexInGroup++) {
            if (!transitionGroup.sleeps(indexInGroup, sleepSet)) {
                long successorKey =
                        successorKeyOf(parentIndex, transitionGroup, indexInGroup, fingerprint);
                if (successorKey != fingerprint) {
                    candidates.add(successorKey, transitionGroup, encodedOrigin, indexInGroup);
                }
            }
        }
    }

    /// Returns the successor's fingerprint, or the parent's if the move changes nothing or is
    /// pruned.
    protected long successorKeyOf(
            int parentIndex, Moves transitionGroup, int indexInGroup, long fingerprint) {
        long successorKey = fingerprint + transitionGroup.change(indexInGroup);
        if (!transitionGroup.isOpen(indexInGroup)) {
            return successorKey;
        }
        int packetNumber = transitionGroup.onlyPacket(indexInGroup);
        if (packetNumber >= 0 && packetBitsets.isBits(parentStates[parentIndex])) {
            return successorKey
                    + packetBitsets.changeBySending(parentStates[parentIndex], packetNumber);
        }
        var cachedTransitions = (Bundle) transitionGroup;
        return successorKey
                + transitionTables.changeBeyond(
                        parentStates[parentIndex],
                        cachedTransitions.rowAt(indexInGroup),
                        cachedTransitions.transition(indexInGroup));
    }

    private void recordFailure(MistakeException thrown, int parentIndex, int transitionIndex) {
        findings.recordFailure(
                new SearchFindings.ModelFailure(
                        thrown.mistake(), parentStateNumbers[parentIndex], transitionIndex));
    }

    /// Adds the batch of successor states to the visited set, and stores and checks those that
    /// are new.
    private void flushCandidates() {
        var fingerprintBatch = candidates.fingerprints();
        try {
            visitedStates.addAll(fingerprintBatch);
        } finally {
            // The set may fail partway, for lack of memory. The fingerprints that it has taken
            // will never be new again, so their states must be stored and checked now.
            for (int i = 0; i < fingerprintBatch.size(); i++) {
                if (fingerprintBatch.isNewAt(i)) {
                    tryAcceptCandidate(i);
                }
            }
            candidates.clear();
            successorFinder.releaseTemporaryValues();
            parentCount = 0;
        }
        generatedStateCount.setRelease(generatedStateCount.getPlain());
    }

    private void tryAcceptCandidate(int candidateIndex) {
        try {
            acceptCandidate(candidateIndex);
        } catch (MistakeException e) {
            recordFailure(
                    e,
                    candidates.parentIndexOf(candidateIndex),
                    candidates.transitionIndexOf(candidateIndex));
        }
    }

    private void acceptCandidate(int candidateIndex) {
        int parentIndex = candidates.parentIndexOf(candidateIndex);
        transitionTables.apply(
                parentStates[parentIndex],
                candidates.transitionGroupOf(candidateIndex),
                candidates.indexInGroup(candidateIndex),
                successor);
        if (!claimMonitor.admits(successor)) {
            checkPrunedState(candidateIndex);
            return;
        }
        distinctStateCount.setRelease(distinctStateCount.getPlain() + 1);
        coverageCounters.countNewState(candidates.actionIndexOf(candidateIndex));
        checkInvariants(storeSuccessor(candidateIndex));
    }

    /// Checks the claims in a state that violates a state constraint. Such a state is neither
    /// stored nor counted as distinct.
    private void checkPrunedState(int candidateIndex) {
        countPrunedState(candidateIndex);
        int claimIndex = claimMonitor.violation(successor);
        if (claimIndex != Monitor.NONE) {
            long parentStateNumber = parentStateNumbers[candidates.parentIndexOf(candidateIndex)];
            findings.recordViolations(
                    claimIndex,
                    claimMonitor,
                    successor,
                    parentStateNumber,
                    candidates.transitionIndexOf(candidateIndex));
        }
    }

    /// Counts a state that a constraint prunes.
    protected void countPrunedState(int candidateIndex) {
        if (stateSink.isFirstVisit(candidates.fingerprints().fingerprint(candidateIndex))) {
            coverageCounters.countPrunedState(successor, claimMonitor);
        }
    }

    /// Stores the new state and returns its number.
    protected long storeSuccessor(int candidateIndex) {
        return addToNextLevel(candidateIndex, sleepSetOf(candidateIndex), successor.state());
    }

    /// Adds the new state, or its representative, to the next level.
    final long addToNextLevel(int candidateIndex, long sleepSet, int[] state) {
        long fingerprint = candidates.fingerprints().fingerprint(candidateIndex);
        long stateNumber = stateSink.add(fingerprint, sleepSet, state, slotsInUse());
        stateSink.recordPredecessor(
                parentStateNumbers[candidates.parentIndexOf(candidateIndex)],
                candidates.transitionIndexOf(candidateIndex));
        return stateNumber;
    }

    /// Returns the sleep set of the new state.
    protected final long sleepSetOf(int candidateIndex) {
        return usesSleepSets
                        && candidates.transitionGroupOf(candidateIndex)
                                instanceof Bundle cachedTransitions
                ? sleepSets.sleepSetOf(
                        cachedTransitions.rowAt(candidates.indexInGroup(candidateIndex)), successor)
                : 0;
    }

    private void checkInvariants(long stateNumber) {
        int claimIndex =
                areParentsChecked
                        ? claimMonitor.nextViolation(successor)
                        : claimMonitor.violation(successor);
        if (claimIndex != Monitor.NONE) {
            findings.recordViolations(claimIndex, claimMonitor, successor, stateNumber, -1);
        }
        findings.recordGoals(satisfiedGoalBits(), stateNumber);
    }

    /// Returns the goals that the new state satisfies. Goals reached earlier may be omitted.
    protected long satisfiedGoalBits() {
        return claimMonitor.goals(successor);
    }

    /// Declares that this monitor may not have checked the expanded states, as with restored or
    /// permuted states.
    public final void assumeUncheckedParents() {
        areParentsChecked = false;
    }

    /// Drops the references to evicted rows. The worker must be paused.
    public final void releaseEvictedRows() {
        cachedSuccessorFinder.releaseEvictedRows();
    }

    /// Restores the counters from a checkpoint.
    public void restoreCounters(SearchCounts savedCounts) {
        assert expandedStateCount() == 0 : "this worker's own counts would be overwritten";

        generatedStateCount.set(savedCounts.generatedStates());
        distinctStateCount.set(savedCounts.distinctStates());
        expandedStateCount.set(savedCounts.expandedStates());
        coverageCounters.restore(savedCounts);
    }

    public long generatedStateCount() {
        return generatedStateCount.getAcquire();
    }

    public long distinctStateCount() {
        return distinctStateCount.getAcquire();
    }

    public long expandedStateCount() {
        return expandedStateCount.getAcquire();
    }

    public CoverageCounters coverageCounters() {
        return coverageCounters;
    }
}
