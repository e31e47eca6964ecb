package dev.ironwright.explorer.search;

import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A JMH benchmark of the search's inner loop on an already visited state space, so that every
/// successor is a duplicate.
///
/// One operation is one successor of `two-phase-commit` with five resource managers. The
/// allocation profiler shows the bytes allocated per successor.
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init")
public class HotLoop {

    private static final int GENERATED_STATE_COUNT = 58_146 - 1;

    private final ChunkLog chunkLog = ChunkLog.createTemporary(1 << 20);
    private final List<StateChunk> allStateChunks = new ArrayList<>();
    private SearchWorker worker;
    private PackedLayout layout;

    @Setup
    public void exploreStateSpace() {
        var boundSettings = Map.of("resourceManagers", "5");
        var modelInstance = Model.of(TwoPhaseCommit.class).within(boundSettings, Optional.empty());
        var transitionTables = new Tables(modelInstance);
        var visitedFingerprints = new FingerprintSet();
        worker =
                new SearchWorker(
                        transitionTables,
                        new NoClaimsMonitor(),
                        visitedFingerprints,
                        new SearchFindings(0, false),
                        true);
        var frontierChunks = enqueueInitialStates(transitionTables, visitedFingerprints);
        while (!frontierChunks.isEmpty()) {
            allStateChunks.addAll(frontierChunks);
            frontierChunks = expandFrontier(frontierChunks);
        }
        if (worker.generatedStateCount() != GENERATED_STATE_COUNT) {
            throw new IllegalStateException(
                    "unexpected number of generated states: " + worker.generatedStateCount());
        }
    }

    private List<StateChunk> enqueueInitialStates(
            Tables transitionTables, FingerprintSet visitedFingerprints) {
        var writer = new Frontier.Writer(chunkLog, new PackedLayout(new int[0]));
        for (var state : transitionTables.initial()) {
            var _ = visitedFingerprints.add(transitionTables.fingerprint(state));
            writer.add(transitionTables.fingerprint(state), 0, state, transitionTables.slots());
        }
        layout = writer.finishAndGetLayout();
        return chunksFrom(0);
    }

    private List<StateChunk> expandFrontier(List<StateChunk> frontierChunks) {
        int firstChunkIndex = chunkLog.chunkCount();
        var chunkIterator = frontierChunks.iterator();
        var writer = new Frontier.Writer(chunkLog, layout);
        layout =
                worker.expand(
                        () -> chunkIterator.hasNext() ? chunkIterator.next() : null,
                        writer,
                        () -> true);
        return chunksFrom(firstChunkIndex);
    }

    private List<StateChunk> chunksFrom(int firstChunkIndex) {
        var frontier = new Frontier(chunkLog, firstChunkIndex, chunkLog.chunkCount());
        return Stream.generate(frontier::takeNextChunk).takeWhile(Objects::nonNull).toList();
    }

    /// Expands every state of the already visited state space.
    @Benchmark
    @OperationsPerInvocation(GENERATED_STATE_COUNT)
    public int successors() {
        return expandFrontier(allStateChunks).size();
    }

    /// A monitor that checks no claims, so that only the search is measured.
    private record NoClaimsMonitor() implements DefaultMonitor {}
}
