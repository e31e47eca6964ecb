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

    /// A thread expands so many states at a time, and so often before what is new gets its number.
    private static final int SLICE = 512;

    private static final int SLICES = 8;

    private final Tables tables;
    private final Monitor monitor;
    private final LivenessLimits watch;
    private final StateNumbers numbers = new StateNumbers();
    private final List<Chunk> chunks = new ArrayList<>();
    private int[] firsts = new int[64];
    private int[] parents = new int[1 << 10];
    private int[] depths = new int[1 << 10];
    private final Truncations truncations;
    private BitSet awaitingTime = new BitSet();
    private Optional<Limit> cut = Optional.empty();

    /// @param monitor says which states a constraint lets in
    StateGraph(Tables tables, Monitor monitor, LivenessLimits watch) {
        this.tables = tables;
        this.monitor = monitor;
        this.watch = watch;
        truncations = new Truncations(tables);
    }

    /// Finds every state.
    StateGraph explored() {
        for (var state : tables.initial()) {
            long fingerprint = tables.fingerprint(state);
            if (!monitor.admits(Arrival.at(state))) {
                truncations.prune(fingerprint, Arrival.at(state), monitor);
            } else if (numbers.get(fingerprint) == StateNumbers.ABSENT) {
                add(fingerprint, state, NO_STATE);
            }
        }
        try (var threads = new WorkerPool(tables, watch.plan(), () -> {})) {
            for (int from = 0; from < size() && cut.isEmpty(); ) {
                int to = Math.min(size(), from + SLICE * SLICES * watch.plan().workers());
                expand(from, to, threads);
                from = to;
                cut = watch.exceeded(size());
            }
        }
        return this;
    }

    /// Several threads find what is new, and one numbers it, in the order in which one alone would.
    private void expand(int from, int to, WorkerPool threads) {
        var slices =
                IntStream.iterate(from, first -> first < to, first -> first + SLICE)
                        .<Callable<NewStates>>mapToObj(first ->
                                () ->
                                        new NewStates(this, monitor)
                                                .after(first, Math.min(to, first + SLICE)))
                        .toList();
        for (var slice : threads.all(slices)) {

            for (var found : slice.all()) {
                if (numbers.get(found.fingerprint()) == StateNumbers.ABSENT) {
                    add(found.fingerprint(), found.state(), found.parent());
                }
            }
        }
    }

    private void add(long fingerprint, int[] state, int parent) {
        int number = numbers.size();
        numbers.add(fingerprint);
        if (number == parents.length) {
            parents = Arrays.copyOf(parents, 2 * number);
            depths = Arrays.copyOf(depths, 2 * number);
        }
        parents[number] = parent;
        depths[number] = parent < 0 ? 0 : depths[parent] + 1;
        int slots = tables.slots();
        if (chunks.isEmpty() || !chunks.getLast().add(fingerprint, 0, state, slots)) {
            var layout =
                    chunks.isEmpty() ? new PackedLayout(new int[0]) : chunks.getLast().layout();
            chunks.add(new Chunk(chunks.size(), layout.widenedFor(state, slots, 0)));
            if (chunks.size() > firsts.length) {
                firsts = Arrays.copyOf(firsts, 2 * firsts.length);
            }
            firsts[chunks.size() - 1] = number;
            if (!chunks.getLast().add(fingerprint, 0, state, slots)) {
                throw new IllegalStateException(
                        "a state does not fit the packed layout that was widened for it");
            }
        }
    }

    private int chunkOf(int number) {
        int found = Arrays.binarySearch(firsts, 0, chunks.size(), number);
        return found >= 0 ? found : -found - 2;
    }

    /// Reads a state.
    void load(int number, int[] into) {
        int chunk = chunkOf(number);
        chunks.get(chunk).get(number - firsts[chunk], into, tables.slots());
    }

    long fingerprint(int number) {
        int chunk = chunkOf(number);
        return chunks.get(chunk).fingerprint(number - firsts[chunk]);
    }

    /// A state as a vector of its own.
    int[] state(int number) {
        var state = new int[tables.width()];
        load(number, state);
        return state;
    }

    /// The number of the state with this fingerprint, or -1 when a constraint keeps it out.
    int number(long fingerprint) {
        return numbers.get(fingerprint);
    }

    int size() {
        return numbers.size();
    }

    /// The state before on a shortest way to this one, or -1.
    int parent(int number) {
        return parents[number];
    }

    /// A shortest way from an initial state.
    List<Integer> wayTo(int number) {
        var way = new ArrayList<Integer>();
        for (int at = number; at >= 0; at = parents[at]) {
            way.addFirst(at);
        }
        return way;
    }

    /// How many steps a shortest way to a state has.
    int depth(int number) {
        return depths[number];
    }

    Truncations truncations() {
        return truncations;
    }

    /// Sets the states in which the claim being decided would change after the last tick.
    void awaitTimeIn(BitSet states) {
        awaitingTime = states;
    }

    boolean awaitsTime(int number) {
        return awaitingTime.get(number);
    }

    /// What cut the search, when something did.
    Optional<Limit> cut() {
        return cut;
    }

    LivenessLimits watch() {
        return watch;
    }

    Tables tables() {
        return tables;
    }
}
