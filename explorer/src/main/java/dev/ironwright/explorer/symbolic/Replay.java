package dev.ironwright.explorer.symbolic;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.StateSink;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.store.HeapSet;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Expands the states of single paths with an ordinary [Worker].
///
/// Symbolic search only nominates paths. Every violation, deadlock, goal and error is found
/// here, by the code of the explicit search.
final class Replay implements StateSink {
    private final SearchContext context;
    private final Tables tables;
    private final Findings findings;
    private final HeapSet visited = new HeapSet();
    private final Worker worker;
    private final List<int[]> initial;
    private final Map<ImmutableIntArray, Integer> numbers = new HashMap<>();
    private final BitSet expandedStates = new BitSet();

    /// The predecessor of each state or -1, and the index of the transition or initial state.
    private final IntList predecessors = new IntList();

    private final IntList ordinals = new IntList();

    /// @param initial the initial states, which must be added before [#enter] is called
    Replay(SearchContext context, List<int[]> initial) {
        this.context = context;
        this.initial = initial;
        tables = context.tables();
        findings = context.newFindings();
        worker =
                new Worker(tables, context.monitor(), visited, findings, context.plan().deadlock());
        worker.assumeUncheckedParents();
    }

    Findings findings() {
        return findings;
    }

    /// Checks the initial states, and reports each distinct one.
    void enter(Consumer<int[]> onAdmitted, Consumer<int[]> onPruned) {
        var filter = new InitialStateFilter(tables, context.monitor(), findings, worker.counts());
        var distinct = new HashSet<ImmutableIntArray>();
        for (int i = 0; i < initial.size(); i++) {
            var state = initial.get(i);
            if (distinct.add(key(state))) {
                var _ = visited.add(tables.fingerprint(state));
                if (filter.admits(state, i)) {
                    long number = add(0, 0, state, tables.slots());
                    reachedFrom(-1, i);
                    filter.check(state, number);
                    onAdmitted.accept(state);
                } else {
                    onPruned.accept(state);
                }
            }
        }
        filter.require(numbers.size());
    }

    /// Expands the states of a path in order.
    ///
    /// @param pastFindings whether to continue if there already is a finding
    /// @return the number of the last state that was reached
    long follow(List<int[]> path, boolean pastFindings) {
        long last = -1;
        for (var state : path) {
            var number = numbers.get(key(state));
            if (number == null || findings.any() && !pastFindings) {
                break;
            }
            last = number;
            if (!expandedStates.get(number)) {
                expandedStates.set(number);
                worker.expand(state, tables.fingerprint(state), number, this);
            }
        }
        return last;
    }

    private ImmutableIntArray key(int[] state) {
        return ImmutableIntArray.copyOf(Arrays.copyOf(state, tables.width()));
    }

    @Override
    public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        int number = numbers.size();
        numbers.put(key(state), number);
        return number;
    }

    @Override
    public void reachedFrom(long from, int ordinal) {
        predecessors.add((int) from);
        ordinals.add(ordinal);
    }

    /// Returns the paths to the states that the findings refer to.
    Paths paths() {
        return new Paths(tables, this::ordinalsTo, initial);
    }

    private List<Integer> ordinalsTo(long state) {
        var path = new ArrayList<Integer>();
        for (int current = (int) state; current >= 0; current = predecessors.get(current)) {
            path.add(ordinals.get(current));
        }
        return path.reversed();
    }
}
