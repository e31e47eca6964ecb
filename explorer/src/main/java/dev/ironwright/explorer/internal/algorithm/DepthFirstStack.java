package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.internal.trace.PredecessorLookup;
import dev.ironwright.explorer.search.StateSink;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.store.DepthMap;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.store.VisitedSet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The stack of unexpanded states in a depth-first search, and the path to the current state.
///
/// With a depth limit, a state is expanded again when a shorter path reaches it, so that every
/// state within the limit is eventually expanded at its minimum depth. Repeated expansions are
/// excluded from the statistics.
final class DepthFirstStack implements StateSink, PredecessorLookup, AutoCloseable {

    /// The number of the state being expanded; those of its new successors follow.
    private static final long CURRENT = 0;

    private static final long FIRST_SAVED_NUMBER = 1L << 40;

    /// A state on the stack, waiting to be expanded.
    ///
    /// @param ordinal the index of the transition that reached it, or its index among the
    ///   initial states
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(int[] state, long fingerprint, int depth, int ordinal) {}

    private final int maxDepth;
    private final FingerprintSet fingerprints = new FingerprintSet();
    private final VisitedSet visited;
    private final DepthMap depths = new DepthMap();
    private final boolean depthLimited;
    private final ArrayList<Entry> stack = new ArrayList<>();
    private final List<List<Integer>> savedPaths = new ArrayList<>();

    /// The transition indexes along the path to the current state.
    private int[] path = new int[64];

    /// The number of states at each depth.
    private long[] levels = new long[64];

    /// The steps to the new successors of the state being expanded, or the new initial states.
    private final List<Integer> steps = new ArrayList<>();

    private volatile int depth;
    private int[] addedState = new int[0];
    private long addedFingerprint;
    private volatile long revisitedStates;
    private volatile long regeneratedStates;

    /// @param maxDepth the depth at which states are no longer expanded
    DepthFirstStack(int maxDepth) {
        this.maxDepth = maxDepth;
        depthLimited = maxDepth < Integer.MAX_VALUE;
        visited = depthLimited ? depths : fingerprints;
    }

    /// Returns the off-heap memory in use, in bytes.
    long offHeapBytes() {
        return fingerprints.bytes();
    }

    VisitedSet visited() {
        return visited;
    }

    /// Expands states until the stack is empty or the search is stopped.
    void expand(Worker worker, BooleanSupplier shouldContinue) {
        Collections.reverse(stack);
        while (!stack.isEmpty() && shouldContinue.getAsBoolean()) {
            var next = stack.removeLast();
            if (depthLimited && depths.depth(next.fingerprint) < next.depth) {
                continue; // Already expanded at a smaller depth.
            }
            descendTo(next);
            int stackSize = stack.size();
            long generated = worker.generated();
            boolean first = !depthLimited || depths.expand(next.fingerprint);
            worker.expand(next.state, next.fingerprint, CURRENT, this);
            if (!first) {
                regeneratedStates = regeneratedStates + worker.generated() - generated;
            }
            Collections.reverse(stack.subList(stackSize, stack.size()));
        }
    }

    private void descendTo(Entry next) {
        depth = next.depth;
        if (depth > path.length) {
            path = Arrays.copyOf(path, 2 * path.length);
        }
        path[depth - 1] = next.ordinal;
        steps.clear();
        depths.at(depth + 1);
    }

    @Override
    public boolean isFirst(long fingerprint) {
        return !depthLimited || depths.before(fingerprint) == 0;
    }

    @Override
    public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        addedState = Arrays.copyOf(state, slotsInUse);
        addedFingerprint = fingerprint;
        return CURRENT + steps.size() + 1;
    }

    @Override
    public void reachedFrom(long from, int ordinal) {
        push(ordinal, depth + 1);
    }

    /// Marks the most recently added state as the initial state with the given index.
    void initial(int ordinal) {
        push(ordinal, 1);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    private void push(int ordinal, int stateDepth) {
        steps.add(ordinal);
        if (stateDepth >= levels.length) {
            levels = Arrays.copyOf(levels, 2 * levels.length);
        }
        levels[stateDepth]++;
        int before = depthLimited ? depths.before(addedFingerprint) : 0;
        if (before > 0) {
            levels[before]--;
            revisitedStates = revisitedStates + 1;
        }
        if (stateDepth < maxDepth) {
            stack.add(new Entry(addedState, addedFingerprint, stateDepth, ordinal));
        }
    }

    /// Saves the path to a state, and returns a number that stays valid as the search
    /// continues.
    long keep(long number) {
        savedPaths.add(of(number));
        return FIRST_SAVED_NUMBER + savedPaths.size() - 1;
    }

    @Override
    public List<Integer> of(long number) {
        if (number >= FIRST_SAVED_NUMBER) {
            return savedPaths.get((int) (number - FIRST_SAVED_NUMBER));
        }
        var ordinals = IntStream.of(path).limit(depth).boxed();
        var last = number == CURRENT ? List.<Integer>of() : List.of(steps.get((int) number - 1));
        return Stream.concat(ordinals, last.stream()).toList();
    }

    /// Returns the depth of the deepest state, which is exact if a depth-limited search ran to
    /// completion.
    int deepest() {
        int deepestLevel = levels.length - 1;
        while (deepestLevel > 0 && levels[deepestLevel] == 0) {
            deepestLevel--;
        }
        return deepestLevel;
    }

    /// Returns true if the depth limit left some states unexpanded.
    boolean hitDepthLimit() {
        return depthLimited && maxDepth < levels.length && levels[maxDepth] > 0;
    }

    int waiting() {
        return stack.size();
    }

    /// Returns the number of states revisited by a shorter path.
    long revisited() {
        return revisitedStates;
    }

    /// Returns the number of successors generated by repeated expansions.
    long regenerated() {
        return regeneratedStates;
    }

    @Override
    public void close() {
        fingerprints.close();
        depths.close();
    }
}
