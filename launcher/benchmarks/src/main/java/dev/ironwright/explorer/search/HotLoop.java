package dev.ironwright.explorer.search;

import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.store.PackedLayout;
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

    private static final int GENERATED = 58_146 - 1;

    private final ChunkLog log = ChunkLog.temporary(1 << 20);
    private final List<Chunk> allStates = new ArrayList<>();
    private Worker worker;
    private PackedLayout layout;

    @Setup
    public void explore() {
        var settings = Map.of("resourceManagers", "5");
        var instance = Model.of(TwoPhaseCommit.class).within(settings, Optional.empty());
        var tables = new Tables(instance);
        var visited = new FingerprintSet();
        worker = new Worker(tables, new NoClaims(), visited, new Findings(0, false), true);
        var level = enqueueInitialStates(tables, visited);
        while (!level.isEmpty()) {
            allStates.addAll(level);
            level = expand(level);
        }
        if (worker.generated() != GENERATED) {
            throw new IllegalStateException(
                    "unexpected number of generated states: " + worker.generated());
        }
    }

    private List<Chunk> enqueueInitialStates(Tables tables, FingerprintSet visited) {
        var writer = new Frontier.Writer(log, new PackedLayout(new int[0]));
        for (var state : tables.initial()) {
            var _ = visited.add(tables.fingerprint(state));
            writer.add(tables.fingerprint(state), 0, state, tables.slots());
        }
        layout = writer.close();
        return chunks(0);
    }

    private List<Chunk> expand(List<Chunk> level) {
        int firstChunk = log.chunks();
        var chunks = level.iterator();
        var writer = new Frontier.Writer(log, layout);
        layout = worker.expand(() -> chunks.hasNext() ? chunks.next() : null, writer, () -> true);
        return chunks(firstChunk);
    }

    private List<Chunk> chunks(int firstChunk) {
        var frontier = new Frontier(log, firstChunk, log.chunks());
        return Stream.generate(frontier::take).takeWhile(Objects::nonNull).toList();
    }

    /// Expands every state of the already visited state space.
    @Benchmark
    @OperationsPerInvocation(GENERATED)
    public int successors() {
        return expand(allStates).size();
    }

    /// A monitor that checks no claims, so that only the search is measured.
    private record NoClaims() implements DefaultMonitor {}
}
