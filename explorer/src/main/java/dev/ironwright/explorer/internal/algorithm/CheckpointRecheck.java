package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.checkpoint.SearchIdentity;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.search.CoverageCounters;
import dev.ironwright.explorer.search.Frontier;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.StateSink;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Verifies that the current model yields the states and findings of a local checkpoint.
///
/// Expands every state that the saved search had expanded, and evaluates all claims. This
/// fills the visited set, which must be empty at the start, and writes nothing to disk.
final class CheckpointRecheck implements StateSink {

    private final Tables transitionTables;
    private final SearchContext context;
    private final StateReduction reduction;
    private final FingerprintSet visitedStates;
    private final ChunkLog stateLog;
    private final SearchFindings findings;

    /// The hashes of the reached states minus those of the saved states.
    private final LongAdder stateHashDifference = new LongAdder();

    CheckpointRecheck(
            SearchContext context,
            StateReduction reduction,
            FingerprintSet visitedStates,
            ChunkLog stateLog) {
        transitionTables = context.transitionTables();
        this.context = context;
        this.reduction = reduction;
        this.visitedStates = visitedStates;
        this.stateLog = stateLog;
        findings = context.newFindings();
    }

    /// Returns the checkpoint's counts and findings, indexed by the current actions and claims.
    ///
    /// @throws dev.ironwright.explorer.CheckpointException if the results differ
    /// @throws LimitReachedException if `shouldContinue` returns false
    Manifest.SearchCounts run(
            Manifest savedManifest,
            List<int[]> initialStates,
            WorkerPool pool,
            BooleanSupplier shouldContinue,
            Runnable progressCallback) {
        var workers =
                Stream.generate(() -> newWorker(findings)).limit(context.plan().workers()).toList();
        var initialCounters = workers.getFirst().coverageCounters();
        pool.runAndWait(() -> addInitialStates(initialStates, initialCounters), progressCallback);
        var savedChunks = new Frontier(stateLog, 0, stateLog.chunkCount());
        int expandedChunkCount = savedManifest.searchPosition().currentLevel().nextChunk();
        UnaryOperator<SearchWorker> expansion =
                worker -> reexpandChunks(worker, savedChunks, expandedChunkCount, shouldContinue);
        var tasks = workers.stream().map(it -> pool.submit(() -> expansion.apply(it))).toList();
        var _ = pool.awaitAll(tasks, progressCallback);
        findings.modelFailure()
                .ifPresent(failure -> {
                    throw CheckpointException.modelChanged(failure.modelError().what());
                });
        if (!savedChunks.isExhausted()) {
            throw new LimitReachedException();
        }
        var savedCounts = savedManifest.counts();
        var savedFindings = decodeFindings(savedManifest);
        pool.runAndWait(
                () -> requireSameResults(savedCounts, savedFindings, workers), progressCallback);
        return new CheckpointCountCollector(transitionTables, workers)
                .collectCounts(
                        savedCounts.distinctInitialStates(),
                        savedCounts.elapsedNanos(),
                        new WorkerTotals(transitionTables, context.claimMonitor(), workers),
                        savedFindings);
    }

    private void addInitialStates(List<int[]> initialStates, CoverageCounters counters) {
        reduction.validateInitialStates(initialStates);
        var initialStateFilter =
                new InitialStateFilter(
                        transitionTables, context.claimMonitor(), findings, counters);
        for (int i = 0; i < initialStates.size(); i++) {
            var state = reduction.representativeState(initialStates.get(i));
            long stateKey = reduction.visitedSetKey(state, transitionTables);
            if (visitedStates.add(stateKey) && initialStateFilter.passesConstraints(state, i)) {
                initialStateFilter.checkInvariantsAndGoals(
                        state, add(stateKey, 0, state, transitionTables.slots()));
            }
        }
    }

    private SearchWorker reexpandChunks(
            SearchWorker worker,
            Frontier savedChunks,
            int expandedChunkCount,
            BooleanSupplier shouldContinue) {
        var state = new int[transitionTables.width()];
        for (var chunk = savedChunks.takeNextChunk();
                chunk != null;
                chunk = savedChunks.takeNextChunk()) {
            for (int i = 0; i < chunk.size(); i++) {
                chunk.unpackState(i, state, transitionTables.slots());
                stateHashDifference.add(
                        -nonZeroHash(reduction.visitedSetKey(state, transitionTables)));
            }
            if (chunk.chunkNumber() < expandedChunkCount) {
                worker.expand(chunk);
            }
            if (!shouldContinue.getAsBoolean() || findings.modelFailure().isPresent()) {
                break;
            }
        }
        return worker;
    }

    private SearchWorker newWorker(SearchFindings targetFindings) {
        var worker =
                reduction.newWorker(
                        context.claimMonitor(),
                        visitedStates,
                        targetFindings,
                        context.plan().deadlock());
        worker.assumeUncheckedParents();
        worker.setStateSink(this);
        return worker;
    }

    private SearchFindings decodeFindings(Manifest savedManifest) {
        var encodedFindings = savedManifest.counts().encodedFindings();
        var savedFindings = context.newFindings();
        int extraViolationWords =
                encodedFindings.length() - savedFindings.encodeForCheckpoint().length();
        requireUnchanged(
                extraViolationWords >= 0 && extraViolationWords % 3 == 0, "the goals differ");
        savedFindings.restore(
                encodedFindings,
                SearchIdentity.claimIndexMapping(
                        savedManifest.searchProperties(), transitionTables.instance().model()));
        return savedFindings;
    }

    private void requireSameResults(
            Manifest.SearchCounts savedCounts,
            SearchFindings savedFindings,
            List<SearchWorker> workers) {
        reduction.verifyAssumptions();
        boolean hasSameStates = stateHashDifference.sum() == 0;
        requireSameFindings(savedFindings);
        requireUnchanged(
                hasSameStates
                        && workers.stream().mapToLong(SearchWorker::generatedStateCount).sum()
                                == savedCounts.generatedStates()
                        && workers.stream()
                                        .mapToLong(it ->
                                                it.coverageCounters().clockBlockedStateCount())
                                        .sum()
                                == savedCounts.clockBlockedStates(),
                "the reachable states or their steps differ");
    }

    /// Verifies that rechecking the checkpoint's states found the same violations, deadlock
    /// and reached goals as the checkpoint records. Each saved finding must still occur in its
    /// recorded state, because the resumed search will report it.
    private void requireSameFindings(SearchFindings savedFindings) {
        var claims = transitionTables.instance().model().claims();
        for (var violation : findings.violations()) {
            requireUnchanged(
                    savedFindings.violations().stream()
                            .anyMatch(it -> it.claimIndex() == violation.claimIndex()),
                    "claim %s is violated within the saved states"
                            .formatted(claims.get(violation.claimIndex()).name()));
        }
        for (var violation : savedFindings.violations()) {
            requireUnchanged(
                    isReproduced(violation),
                    "the saved violation of %s was not reproduced"
                            .formatted(claims.get(violation.claimIndex()).name()));
        }
        requireUnchanged(
                savedFindings
                        .deadlockStateNumber()
                        .map(it -> findingsOfExpanding(it).deadlockStateNumber().isPresent())
                        .orElse(findings.deadlockStateNumber().isEmpty()),
                "the deadlocks among the saved states differ");
        for (int goalIndex = 0;
                goalIndex < context.claimMonitor().goalNames().size();
                goalIndex++) {
            requireUnchanged(
                    savedFindings.isGoalReached(goalIndex)
                            ? satisfiesGoal(savedFindings.goalStateNumber(goalIndex), goalIndex)
                            : !findings.isGoalReached(goalIndex),
                    "goal %s is reached in different states"
                            .formatted(context.claimMonitor().goalNames().get(goalIndex)));
        }
    }

    private boolean satisfiesGoal(long stateNumber, int goalIndex) {
        return context.claimMonitor().meets(goalIndex, Arrival.at(loadState(stateNumber)));
    }

    private boolean isReproduced(SearchFindings.Violation violation) {
        if (violation.stateNumber() >= 0 && violation.transitionIndex() < 0) {
            return context.claimMonitor()
                    .breaks(violation.claimIndex(), Arrival.at(loadState(violation.stateNumber())));
        }
        return findings.violations().contains(violation)
                || (violation.stateNumber() >= 0
                        && findingsOfExpanding(violation.stateNumber())
                                .violations()
                                .contains(violation));
    }

    private SearchFindings findingsOfExpanding(long stateNumber) {
        var recheckFindings = context.newFindings();
        var state = loadState(stateNumber);
        newWorker(recheckFindings)
                .expand(state, reduction.visitedSetKey(state, transitionTables), stateNumber, this);
        return recheckFindings;
    }

    private int[] loadState(long stateNumber) {
        var state = new int[transitionTables.width()];
        Objects.requireNonNull(
                        stateLog.takeForExpansion((int) (stateNumber / StateChunk.MAX_STATES)))
                .unpackState(
                        (int) (stateNumber % StateChunk.MAX_STATES),
                        state,
                        transitionTables.slots());
        return state;
    }

    private static void requireUnchanged(boolean condition, String changeDescription) {
        if (!condition) {
            throw CheckpointException.modelChanged(changeDescription);
        }
    }

    /// Returns a nonzero hash of a state's key, for use in a checksum of the visited states.
    /// The key is hashed first because it may be zero or poorly distributed when the search
    /// stores full states instead of fingerprints.
    private static long nonZeroHash(long stateKey) {
        return StableHash.mix(stateKey) | 1;
    }

    @Override
    public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        stateHashDifference.add(nonZeroHash(fingerprint));
        return 0;
    }

    @Override
    public void recordPredecessor(long predecessorNumber, int transitionIndex) {
        // The log already has the predecessors.
    }
}
