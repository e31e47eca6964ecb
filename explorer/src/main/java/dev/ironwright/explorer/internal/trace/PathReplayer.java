package dev.ironwright.explorer.internal.trace;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.StateSink;
import dev.ironwright.explorer.store.HeapFingerprintSet;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Expands the states of single paths with an ordinary [SearchWorker].
///
/// A search over sets of states only nominates paths. Every violation, deadlock, goal and error is found
/// here, by the code of the explicit search.
public final class PathReplayer implements StateSink {
    private final SearchContext context;
    private final Tables transitionTables;
    private final SearchFindings findings;
    private final HeapFingerprintSet visitedFingerprints = new HeapFingerprintSet();
    private final SearchWorker worker;
    private final List<int[]> initialStates;
    private final Map<ImmutableIntArray, Integer> stateIds = new HashMap<>();
    private final BitSet expandedStates = new BitSet();

    /// The predecessor of each state or -1, and the index of the transition or initial state.
    private final List<Integer> predecessorIds = new ArrayList<>();

    private final List<Integer> transitionIndexes = new ArrayList<>();

    /// @param initialStates the initial states, which must be added before [#checkInitialStates]
    ///     is called
    public PathReplayer(SearchContext context, List<int[]> initialStates) {
        this.context = context;
        this.initialStates = initialStates;
        transitionTables = context.transitionTables();
        findings = context.newFindings();
        worker =
                new SearchWorker(
                        transitionTables,
                        context.claimMonitor(),
                        visitedFingerprints,
                        findings,
                        context.plan().deadlock());
        worker.assumeUncheckedParents();
    }

    public SearchFindings findings() {
        return findings;
    }

    /// Checks the initial states, and reports each distinct one.
    public void checkInitialStates(Consumer<int[]> onAdmitted, Consumer<int[]> onPruned) {
        var filter =
                new InitialStateFilter(
                        transitionTables,
                        context.claimMonitor(),
                        findings,
                        worker.coverageCounters());
        var seenStates = new HashSet<ImmutableIntArray>();
        for (int i = 0; i < initialStates.size(); i++) {
            var state = initialStates.get(i);
            if (seenStates.add(stateKey(state))) {
                var _ = visitedFingerprints.add(transitionTables.fingerprint(state));
                if (filter.passesConstraints(state, i)) {
                    long stateId = add(0, 0, state, transitionTables.slots());
                    recordPredecessor(-1, i);
                    filter.checkInvariantsAndGoals(state, stateId);
                    onAdmitted.accept(state);
                } else {
                    onPruned.accept(state);
                }
            }
        }
        filter.requireInitialStates(stateIds.size());
    }

    /// Expands the states of a path in order.
    ///
    /// @param continuesAfterFinding whether to continue if there already is a finding
    /// @return the number of the last state that was reached
    public long replayPath(List<int[]> path, boolean continuesAfterFinding) {
        long lastStateId = -1;
        for (var state : path) {
            var stateId = stateIds.get(stateKey(state));
            if (stateId == null || findings.hasViolationOrFailure() && !continuesAfterFinding) {
                break;
            }
            lastStateId = stateId;
            if (!expandedStates.get(stateId)) {
                expandedStates.set(stateId);
                worker.expand(state, transitionTables.fingerprint(state), stateId, this);
            }
        }
        return lastStateId;
    }

    private ImmutableIntArray stateKey(int[] state) {
        return ImmutableIntArray.copyOf(Arrays.copyOf(state, transitionTables.width()));
    }

    @Override
    public long add(long fingerprint, long sleepSet, int[] state, int slotsInUse) {
        int stateId = stateIds.size();
        stateIds.put(stateKey(state), stateId);
        return stateId;
    }

    @Override
    public void recordPredecessor(long predecessorId, int transitionIndex) {
        predecessorIds.add((int) predecessorId);
        transitionIndexes.add(transitionIndex);
    }

    /// Returns the paths to the states that the findings refer to.
    public PathBuilder pathsToFindings() {
        return new PathBuilder(transitionTables, this::transitionIndexesTo, initialStates);
    }

    private List<Integer> transitionIndexesTo(long targetStateId) {
        var reversedIndexes = new ArrayList<Integer>();
        for (int stateId = (int) targetStateId;
                stateId >= 0;
                stateId = predecessorIds.get(stateId)) {
            reversedIndexes.add(transitionIndexes.get(stateId));
        }
        return reversedIndexes.reversed();
    }
}
