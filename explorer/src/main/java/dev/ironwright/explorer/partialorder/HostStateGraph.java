package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.internal.graph.TarjanSccFinder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// The local state graph of one host, used by partial-order reduction to predict the host's
/// future steps.
///
/// The reachable steps and packets are computed once per strongly connected component.
final class HostStateGraph {

    private final List<Object> hostStates;
    private final List<HostStepGroup> hostSteps;
    private final @Nullable LocalStepOutcomes[][] outcomesByStateAndStep;
    private final BitSet[] effectiveStepsByState;
    private final int[] sccByState;
    private final ReachableSets[] reachableByScc;

    /// The steps and packets that are reachable from a host state.
    ///
    /// @param effectiveSteps the steps that can eventually have an effect
    /// @param enabledSteps the steps that can eventually be enabled, even without an effect
    /// @param sentPacketIds the packets that can be sent
    /// @param ghostObservedSteps the steps that ghost variables can observe
    private record ReachableSets(
            BitSet effectiveSteps,
            BitSet enabledSteps,
            BitSet sentPacketIds,
            BitSet ghostObservedSteps) {}

    HostStateGraph(
            List<Object> hostStates,
            List<HostStepGroup> hostSteps,
            List<Map<Integer, LocalStepOutcomes>> outcomesByState,
            List<BitSet> enabledStepsByState) {
        this.hostStates = List.copyOf(hostStates);
        this.hostSteps = List.copyOf(hostSteps);
        outcomesByStateAndStep = new LocalStepOutcomes[hostStates.size()][hostSteps.size()];
        effectiveStepsByState = new BitSet[hostStates.size()];
        for (int stateId = 0; stateId < hostStates.size(); stateId++) {
            effectiveStepsByState[stateId] = new BitSet(hostSteps.size());
            for (var outcomesEntry : outcomesByState.get(stateId).entrySet()) {
                outcomesByStateAndStep[stateId][outcomesEntry.getKey()] = outcomesEntry.getValue();
                effectiveStepsByState[stateId].set(outcomesEntry.getKey());
            }
        }
        var sccs = findSccs();
        sccByState = new int[hostStates.size()];
        reachableByScc = new ReachableSets[sccs.size()];
        for (int scc = 0; scc < sccs.size(); scc++) {
            for (int stateId : sccs.get(scc)) {
                sccByState[stateId] = scc;
            }
            reachableByScc[scc] = reachableFrom(scc, sccs.get(scc), enabledStepsByState);
        }
    }

    /// Returns the states of each strongly connected component, successors first.
    private List<int[]> findSccs() {
        var onePartition = new int[hostStates.size()];
        Arrays.fill(onePartition, 1);
        var allStates = IntStream.range(0, hostStates.size()).toArray();
        var sccs = new ArrayList<int[]>();
        var finder = new TarjanSccFinder(this::forEachSuccessor, onePartition);
        finder.visitComponents(
                allStates, (states, from, to) -> sccs.add(Arrays.copyOfRange(states, from, to)));
        return sccs;
    }

    private void forEachSuccessor(int stateId, IntConsumer visitor) {
        effectiveStepsByState[stateId].stream()
                .forEach(stepIndex ->
                        outcomesOf(stateId, stepIndex)
                                .transitions()
                                .forEach(m -> visitor.accept(m.nextStateId())));
    }

    /// Returns the steps that a host can take, and the packets that it can send, in or after
    /// one strongly connected component of its state graph. Reuses the results of the
    /// successor components, which have smaller indices and were computed earlier.
    private ReachableSets reachableFrom(
            int sccIndex, int[] memberStateIds, List<BitSet> enabledStepsByState) {
        var reachableSets =
                new ReachableSets(new BitSet(), new BitSet(), new BitSet(), new BitSet());
        for (int stateId : memberStateIds) {
            reachableSets.effectiveSteps.or(effectiveStepsByState[stateId]);
            reachableSets.enabledSteps.or(enabledStepsByState.get(stateId));
            for (int stepIndex = effectiveStepsByState[stateId].nextSetBit(0);
                    stepIndex >= 0;
                    stepIndex = effectiveStepsByState[stateId].nextSetBit(stepIndex + 1)) {
                for (var transition : outcomesOf(stateId, stepIndex).transitions()) {
                    transition.sentPacketIds().forEach(reachableSets.sentPacketIds::set);
                    if (transition.observedByGhost()) {
                        reachableSets.ghostObservedSteps.set(stepIndex);
                    }
                    if (sccByState[transition.nextStateId()] != sccIndex) {
                        var successorSets = reachableByScc[sccByState[transition.nextStateId()]];
                        reachableSets.effectiveSteps.or(successorSets.effectiveSteps);
                        reachableSets.enabledSteps.or(successorSets.enabledSteps);
                        reachableSets.sentPacketIds.or(successorSets.sentPacketIds);
                        reachableSets.ghostObservedSteps.or(successorSets.ghostObservedSteps);
                    }
                }
            }
        }
        return reachableSets;
    }

    int stateCount() {
        return hostStates.size();
    }

    Object stateWithId(int stateId) {
        return hostStates.get(stateId);
    }

    List<HostStepGroup> hostSteps() {
        return hostSteps;
    }

    /// Returns the outcomes of an element that is enabled in the state.
    LocalStepOutcomes outcomesOf(int stateId, int stepIndex) {
        var stepOutcomes = outcomesByStateAndStep[stateId][stepIndex];
        if (stepOutcomes == null) {
            throw new IllegalStateException(
                    "no outcome is recorded in this host state for step " + stepIndex);
        }
        return stepOutcomes;
    }

    /// Returns the outcomes of an element, or null if it has no effect in the state.
    @Nullable LocalStepOutcomes outcomesOrNull(int stateId, int stepIndex) {
        return outcomesByStateAndStep[stateId][stepIndex];
    }

    /// Returns the elements that have an effect in a state.
    BitSet effectiveStepsIn(int stateId) {
        return effectiveStepsByState[stateId];
    }

    /// Returns the elements that have an effect in a state or in one reachable from it.
    BitSet eventuallyEffectiveSteps(int stateId) {
        return reachableByScc[sccByState[stateId]].effectiveSteps;
    }

    /// Returns the elements that are enabled, even without an effect, in a state or in one
    /// reachable from it.
    BitSet eventuallyEnabledSteps(int stateId) {
        return reachableByScc[sccByState[stateId]].enabledSteps;
    }

    /// Returns the packets that may be sent in a state or in one reachable from it.
    BitSet eventuallySentPackets(int stateId) {
        return reachableByScc[sccByState[stateId]].sentPacketIds;
    }

    /// Returns the elements that the ghost variables observe in a state or in one reachable
    /// from it.
    BitSet eventuallyObservedSteps(int stateId) {
        return reachableByScc[sccByState[stateId]].ghostObservedSteps;
    }

    /// Returns true if the host cannot return from `nextStateId` to `stateId`.
    boolean leavesScc(int stateId, int nextStateId) {
        return sccByState[stateId] != sccByState[nextStateId];
    }
}
