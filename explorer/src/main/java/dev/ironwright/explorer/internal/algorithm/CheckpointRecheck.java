package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Frontier;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.RowCounts;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.StateSink;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Verifies that the current model yields the states and findings of a local checkpoint.
///
/// Expands every state that the saved search had expanded, and evaluates all claims. This
/// fills the visited set, which must be empty at the start, and writes nothing to disk.
final class CheckpointRecheck implements StateSink {

    private final Tables tables;
    private final SearchContext context;
    private final StateReduction reduction;
    private final FingerprintSet visited;
    private final ChunkLog log;
    private final Findings findings;

    /// The hashes of the reached states minus those of the saved states.
    private final LongAdder balance = new LongAdder();

    CheckpointRecheck(
            SearchContext context, StateReduction reduction, FingerprintSet visited, ChunkLog log) {
        tables = context.tables();
        this.context = context;
        this.reduction = reduction;
        this.visited = visited;
        this.log = log;
        findings = context.newFindings();
    }

    /// @throws dev.ironwright.explorer.CheckpointException if the results differ
    /// @throws LimitReachedException if `shouldContinue` returns false
    void run(
            Manifest savedManifest,
            List<int[]> initial,
            WorkerPool pool,
            BooleanSupplier shouldContinue,
            Runnable tick) {
        pool.run(() -> addInitialStates(initial), tick);
        var chunks = new Frontier(log, 0, log.chunks());
        int expanded = savedManifest.position().level().next();
        var tasks =
                IntStream.range(0, context.plan().workers())
                        .mapToObj(_ -> pool.start(() -> expand(chunks, expanded, shouldContinue)))
                        .toList();
        var workers = tasks.stream().map(task -> pool.await(task, tick)).toList();
        findings.failure()
                .ifPresent(failure -> {
                    throw CheckpointException.modelChanged(failure.mistake().what());
                });
        if (!chunks.exhausted()) {
            throw new LimitReachedException();
        }
        pool.run(() -> compare(savedManifest.counts(), workers), tick);
    }

    private void addInitialStates(List<int[]> initial) {
        reduction.begin(initial);
        var filter =
                new InitialStateFilter(tables, context.monitor(), findings, new RowCounts(tables));
        for (int i = 0; i < initial.size(); i++) {
            var state = reduction.representative(initial.get(i));
            long key = reduction.key(state, tables);
            if (visited.add(key) && filter.admits(state, i)) {
                filter.check(state, add(key, 0, state, tables.slots()));
            }
        }
    }

    private Worker expand(Frontier chunks, int expanded, BooleanSupplier shouldContinue) {
        var worker = worker(findings);
        var state = new int[tables.width()];
        for (var chunk = chunks.take(); chunk != null; chunk = chunks.take()) {
            for (int i = 0; i < chunk.size(); i++) {
                chunk.get(i, state, tables.slots());
                balance.add(-hash(reduction.key(state, tables)));
            }
            if (chunk.number() < expanded) {
                worker.expand(chunk);
            }
            if (!shouldContinue.getAsBoolean() || findings.failure().isPresent()) {
                break;
            }
        }
        return worker;
    }

    private Worker worker(Findings into) {
        var worker = reduction.worker(context.monitor(), visited, into, context.plan().deadlock());
        worker.assumeUncheckedParents();
        worker.writeTo(this);
        return worker;
    }

    private void compare(Manifest.Counts counts, List<Worker> workers) {
        reduction.verify();
        var savedFindings = context.newFindings();
        require(counts.found().length() >= savedFindings.saved().length(), "the goals differ");
        require(
                (counts.found().length() - savedFindings.saved().length()) % 3 == 0,
                "the goals differ");
        savedFindings.restore(counts.found());
        boolean sameStates = balance.sum() == 0;
        compare(savedFindings);
        require(
                sameStates
                        && workers.stream().mapToLong(Worker::generated).sum() == counts.generated()
                        && workers.stream().mapToLong(it -> it.counts().stopped()).sum()
                                == counts.stopped(),
                "the reachable states or their steps differ");
    }

    /// Verifies that rechecking the checkpoint's states found the same violations, deadlock
    /// and reached goals as the checkpoint records. Each saved finding must still occur in its
    /// recorded state, because the resumed search will report it.
    private void compare(Findings savedFindings) {
        var claims = tables.instance().model().claims();
        for (var violation : findings.broken()) {
            require(
                    savedFindings.broken().stream().anyMatch(it -> it.claim() == violation.claim()),
                    "claim %s is violated within the saved states"
                            .formatted(claims.get(violation.claim()).name()));
        }
        for (var violation : savedFindings.broken()) {
            require(
                    isReproduced(violation),
                    "the saved violation of %s was not reproduced"
                            .formatted(claims.get(violation.claim()).name()));
        }
        require(
                savedFindings
                        .deadlock()
                        .map(it -> findingsFrom(it).deadlock().isPresent())
                        .orElse(findings.deadlock().isEmpty()),
                "the deadlocks among the saved states differ");
        for (int goal = 0; goal < context.monitor().goalNames().size(); goal++) {
            require(
                    savedFindings.isGoalReached(goal)
                            ? satisfiesGoal(savedFindings.goalState(goal), goal)
                            : !findings.isGoalReached(goal),
                    "goal %s is reached in different states"
                            .formatted(context.monitor().goalNames().get(goal)));
        }
    }

    private boolean satisfiesGoal(long number, int goal) {
        return context.monitor().meets(goal, Arrival.at(state(number)));
    }

    private boolean isReproduced(Findings.Violation violation) {
        if (violation.state() >= 0 && violation.ordinal() < 0) {
            return context.monitor()
                    .breaks(violation.claim(), Arrival.at(state(violation.state())));
        }
        return findings.broken().contains(violation)
                || (violation.state() >= 0
                        && findingsFrom(violation.state()).broken().contains(violation));
    }

    private Findings findingsFrom(long number) {
        var recheckFindings = context.newFindings();
        var state = state(number);
        worker(recheckFindings).expand(state, reduction.key(state, tables), number, this);
        return recheckFindings;
    }

    private int[] state(long number) {
        var state = new int[tables.width()];
        Objects.requireNonNull(log.take((int) (number / Chunk.CAPACITY)))
                .get((int) (number % Chunk.CAPACITY), state, tables.slots());
        return state;
    }

    private static void require(boolean condition, String difference) {
        if (!condition) {
            throw CheckpointException.modelChanged(difference);
        }
    }

    /// Returns a nonzero hash of a state's key in the visited set, to be added to a checksum.
    /// The keys themselves are unsuitable: in a search that stores full states, they are not
    /// random and may be zero.
    private static long hash(long key) {
        return StableHash.mix(key) | 1;
    }

    @Override
    public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        balance.add(hash(fingerprint));
        return 0;
    }

    @Override
    public void reachedFrom(long from, int ordinal) {
        // The log already has the predecessors.
    }
}
