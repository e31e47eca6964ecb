package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// The reachable states, stored in packed form and indexed in breadth-first order, for liveness
/// checking.
///
/// Edges are recomputed on demand from the transition tables. States are looked up by
/// fingerprint, so states with equal fingerprints are treated as one.
final class StateGraph {

    private static final int NO_STATE = -1;

    /// A worker expands one slice at a time. New states are numbered after each worker has
    /// had several slices.
    private static final int STATES_PER_SLICE = 512;

    private static final int SLICES_PER_WORKER = 8;

    private final Tables tables;
    private final Monitor monitor;
    private final LivenessLimits limits;
    private final StateNumbers stateIndices = new StateNumbers();
    private final List<Chunk> chunks = new ArrayList<>();
    private int[] chunkStarts = new int[64];
    private int[] parents = new int[1 << 10];
    private int[] depths = new int[1 << 10];
    private final Truncations truncations;
    private BitSet clockDependentStates = new BitSet();
    private Optional<Limit> reachedLimit = Optional.empty();

    /// @param monitor evaluates the state constraints
    StateGraph(Tables tables, Monitor monitor, LivenessLimits limits) {
        this.tables = tables;
        this.monitor = monitor;
        this.limits = limits;
        truncations = new Truncations(tables);
    }

    /// Explores all reachable states, or stops at a limit, and returns this graph.
    StateGraph explore() {
        try {
            return limits.enforceDuring(tables, this::addAllStates);
        } catch (LivenessLimits.LimitReached e) {
            reachedLimit = Optional.of(e.limit());
            return this;
        }
    }

    private StateGraph addAllStates() {
        for (var state : tables.initial()) {
            long fingerprint = tables.fingerprint(state);
            if (!monitor.admits(Arrival.at(state))) {
                truncations.prune(fingerprint, Arrival.at(state), monitor);
            } else if (stateIndices.get(fingerprint) == StateNumbers.ABSENT) {
                add(fingerprint, state, NO_STATE);
            }
        }
        try (var threads = new WorkerPool(tables, limits.plan(), () -> {})) {
            for (int from = 0; from < size() && reachedLimit.isEmpty(); ) {
                int to =
                        Math.min(
                                size(),
                                from
                                        + STATES_PER_SLICE
                                                * SLICES_PER_WORKER
                                                * limits.plan().workers());
                expand(from, to, threads);
                from = to;
                reachedLimit = limits.exceeded(size());
            }
        }
        return this;
    }

    /// Expands a range of states in parallel, then numbers the new states in the order that a
    /// sequential search would.
    private void expand(int from, int to, WorkerPool threads) {
        var slices =
                IntStream.iterate(from, first -> first < to, first -> first + STATES_PER_SLICE)
                        .<Callable<NewStates>>mapToObj(first ->
                                () ->
                                        new NewStates(this, monitor)
                                                .expand(
                                                        first,
                                                        Math.min(to, first + STATES_PER_SLICE)))
                        .toList();
        for (var slice : threads.all(slices)) {

            for (var newState : slice.all()) {
                if (stateIndices.get(newState.fingerprint()) == StateNumbers.ABSENT) {
                    add(newState.fingerprint(), newState.state(), newState.parent());
                }
            }
        }
    }

    private void add(long fingerprint, int[] state, int parent) {
        int stateIndex = stateIndices.size();
        stateIndices.add(fingerprint);
        if (stateIndex == parents.length) {
            parents = Arrays.copyOf(parents, 2 * stateIndex);
            depths = Arrays.copyOf(depths, 2 * stateIndex);
        }
        parents[stateIndex] = parent;
        depths[stateIndex] = parent < 0 ? 0 : depths[parent] + 1;
        int slots = tables.slots();
        if (chunks.isEmpty() || !chunks.getLast().add(fingerprint, 0, state, slots)) {
            var layout =
                    chunks.isEmpty() ? new PackedLayout(new int[0]) : chunks.getLast().layout();
            chunks.add(new Chunk(chunks.size(), layout.widenedFor(state, slots, 0)));
            if (chunks.size() > chunkStarts.length) {
                chunkStarts = Arrays.copyOf(chunkStarts, 2 * chunkStarts.length);
            }
            chunkStarts[chunks.size() - 1] = stateIndex;
            if (!chunks.getLast().add(fingerprint, 0, state, slots)) {
                throw new IllegalStateException(
                        "a state does not fit the packed layout that was widened for it");
            }
        }
    }

    private int chunkOf(int stateIndex) {
        int searchResult = Arrays.binarySearch(chunkStarts, 0, chunks.size(), stateIndex);
        return searchResult >= 0 ? searchResult : -searchResult - 2;
    }

    /// Unpacks a state into the given vector.
    void load(int stateIndex, int[] stateVector) {
        int chunk = chunkOf(stateIndex);
        chunks.get(chunk).get(stateIndex - chunkStarts[chunk], stateVector, tables.slots());
    }

    long fingerprint(int stateIndex) {
        int chunk = chunkOf(stateIndex);
        return chunks.get(chunk).fingerprint(stateIndex - chunkStarts[chunk]);
    }

    /// Returns a state as a new vector.
    int[] state(int stateIndex) {
        var state = new int[tables.width()];
        load(stateIndex, state);
        return state;
    }

    /// Returns the index of the state with this fingerprint, or -1 if a constraint pruned it.
    int number(long fingerprint) {
        return stateIndices.get(fingerprint);
    }

    int size() {
        return stateIndices.size();
    }

    /// Returns the predecessor on a shortest path to a state, or -1 for an initial state.
    int parent(int stateIndex) {
        return parents[stateIndex];
    }

    /// Returns a shortest path from an initial state.
    List<Integer> pathTo(int stateIndex) {
        var path = new ArrayList<Integer>();
        for (int current = stateIndex; current >= 0; current = parents[current]) {
            path.addFirst(current);
        }
        return path;
    }

    /// Returns the number of steps on a shortest path to a state.
    int depth(int stateIndex) {
        return depths[stateIndex];
    }

    Truncations truncations() {
        return truncations;
    }

    /// Sets the states in which the claim being decided would change after the last tick.
    void setClockDependentStates(BitSet states) {
        clockDependentStates = states;
    }

    boolean isClockDependent(int stateIndex) {
        return clockDependentStates.get(stateIndex);
    }

    /// Returns the limit that stopped the exploration, if any.
    Optional<Limit> reachedLimit() {
        return reachedLimit;
    }

    LivenessLimits limits() {
        return limits;
    }

    Tables tables() {
        return tables;
    }
}
