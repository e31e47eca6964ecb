package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.BitSet;

/// Selects the transitions to explore from each state under partial-order reduction, by
/// choosing the smallest valid stubborn set.
///
/// Each worker has its own instance. The choice does not depend on the worker or on the order
/// of calls.
public final class TransitionSelector {

    private static final int NO_STEP_INDEX = -1;

    private final PartialOrderReducer reduction;
    private final Tables transitionTables;
    private final Arrival successor;
    private PartialOrderReducer.AnalysisSnapshot analysisSnapshot;
    private LocalGraph localGraph;
    private DeadPacketRemover deadPacketRemover;
    private EnabledStepIndex currentState;
    private StubbornSet stubbornSet;
    private final BitSet[] selectedStepsByHost;
    private final BitSet[] selectedDropsByHost;
    private int[][] stepIndexesByRowId = new int[0][];

    TransitionSelector(PartialOrderReducer reduction) {
        this.reduction = reduction;
        transitionTables = reduction.transitionTables();
        successor = new Arrival(transitionTables.width());
        selectedStepsByHost = StubbornSet.newBitSetPerHost(transitionTables.hosts());
        selectedDropsByHost = StubbornSet.newBitSetPerHost(transitionTables.hosts());
        analysisSnapshot = reduction.currentSnapshot();
        localGraph = analysisSnapshot.localGraph();
        currentState = new EnabledStepIndex(localGraph, transitionTables);
        stubbornSet = new StubbornSet(analysisSnapshot, currentState);
        deadPacketRemover = new DeadPacketRemover(analysisSnapshot, transitionTables);
    }

    /// Switches to the latest local graphs, if they have changed.
    @SuppressWarnings("ReferenceEquality") // Each update creates a new snapshot.
    public void refreshSnapshot() {
        var latestSnapshot = reduction.currentSnapshot();
        if (latestSnapshot != analysisSnapshot) {
            analysisSnapshot = latestSnapshot;
            localGraph = analysisSnapshot.localGraph();
            currentState = new EnabledStepIndex(localGraph, transitionTables);
            stubbornSet = new StubbornSet(analysisSnapshot, currentState);
            deadPacketRemover = new DeadPacketRemover(analysisSnapshot, transitionTables);
            stepIndexesByRowId = new int[0][];
        }
    }

    /// Selects the smallest valid stubborn set of a state.
    ///
    /// @return true if some transitions can be pruned; see [#isSelected]
    public boolean selectStubbornSet(int[] state) {
        if (!currentState.loadState(state)) {
            return false;
        }
        int enabledCount = countEnabledSteps();
        int smallestSetSize = enabledCount;
        for (int hostIndex = 0;
                hostIndex < localGraph.hosts() && smallestSetSize > 1;
                hostIndex++) {
            var enabledSteps = currentState.enabledStepsOf(hostIndex);
            for (int stepIndex = enabledSteps.nextSetBit(0);
                    stepIndex >= 0;
                    stepIndex = enabledSteps.nextSetBit(stepIndex + 1)) {
                smallestSetSize = selectIfSmaller(hostIndex, stepIndex, false, smallestSetSize);
            }
            if (localGraph.network().loses()) {
                smallestSetSize = selectSmallerDropSeed(hostIndex, smallestSetSize);
            }
        }
        if (smallestSetSize < enabledCount) {
            reduction.markPruned();
        }
        return smallestSetSize < enabledCount;
    }

    private int countEnabledSteps() {
        int enabledCount = 0;
        for (int hostIndex = 0; hostIndex < localGraph.hosts(); hostIndex++) {
            enabledCount += currentState.enabledStepsOf(hostIndex).cardinality();
            enabledCount +=
                    localGraph.network().loses()
                            ? currentState.deliverableStepsOf(hostIndex).cardinality()
                            : 0;
        }
        return enabledCount;
    }

    private int selectSmallerDropSeed(int hostIndex, int smallestSetSize) {
        int bestSetSize = smallestSetSize;
        var deliverableSteps = currentState.deliverableStepsOf(hostIndex);
        for (int stepIndex = deliverableSteps.nextSetBit(0);
                stepIndex >= 0;
                stepIndex = deliverableSteps.nextSetBit(stepIndex + 1)) {
            bestSetSize = selectIfSmaller(hostIndex, stepIndex, true, bestSetSize);
        }
        return bestSetSize;
    }

    /// Builds the stubborn set that starts from the given step, and selects it if it is valid
    /// and has fewer than `smallestSetSize` steps. Returns the size of the smallest set so far.
    private int selectIfSmaller(
            int hostIndex, int stepIndex, boolean isPacketLoss, int smallestSetSize) {
        stubbornSet.computeFromSeed(hostIndex, stepIndex, isPacketLoss);
        int candidateSize = stubbornSet.enabledMemberCount();
        if (candidateSize >= smallestSetSize || !stubbornSet.preservesVerdict()) {
            return smallestSetSize;
        }
        stubbornSet.copyTo(selectedStepsByHost, selectedDropsByHost);
        return candidateSize;
    }

    /// Returns true if a transition belongs to the selected set.
    public boolean isSelected(Row transitionRow, int transitionIndex) {
        int stepIndex = stepIndexesOf(transitionRow)[transitionIndex];
        if (transitionRow.event(transitionIndex).step() instanceof Step.Drop) {
            return stepIndex != NO_STEP_INDEX
                    && selectedDropsByHost[transitionRow.host()].get(stepIndex);
        }
        return selectedStepsByHost[transitionRow.host()].get(stepIndex);
    }

    /// Returns the fingerprint delta of a transition, including the removal of dead packets.
    public long fingerprintDelta(int[] state, Row transitionRow, int transitionIndex) {
        transitionTables.apply(state, transitionRow, transitionIndex, successor);
        return transitionTables.change(state, transitionRow, transitionIndex)
                + deadPacketRemover.removeDeadPackets(successor);
    }

    /// Removes the dead packets from a newly reached state.
    ///
    /// @return the fingerprint delta of the removal
    public long removeDeadPackets(Arrival successorState) {
        long fingerprintDelta = deadPacketRemover.removeDeadPackets(successorState);
        if (fingerprintDelta != 0) {
            reduction.markPruned();
        }
        return fingerprintDelta;
    }

    private int[] stepIndexesOf(Row transitionRow) {
        if (transitionRow.id() >= stepIndexesByRowId.length) {
            stepIndexesByRowId = Arrays.copyOf(stepIndexesByRowId, 2 * transitionRow.id() + 1);
        }
        var stepIndexes = stepIndexesByRowId[transitionRow.id()];
        if (stepIndexes == null) {
            stepIndexes = new int[transitionRow.size()];
            for (int transitionIndex = 0; transitionIndex < stepIndexes.length; transitionIndex++) {
                stepIndexes[transitionIndex] =
                        stepIndexOf(transitionRow.event(transitionIndex).step());
            }
            stepIndexesByRowId[transitionRow.id()] = stepIndexes;
        }
        return stepIndexes;
    }

    private int stepIndexOf(Step step) {
        return switch (step) {
            case Step.Taken hostStep ->
                    hostStep.received().isPresent()
                            ? localGraph.deliveryStepOf(
                                    localGraph.packetId(hostStep.received().get()))
                            : localGraph.localStepIndexOf(
                                    localGraph.instance().indexOf(hostStep.host()),
                                    hostStep.action());
            case Step.Drop drop ->
                    drop.position() > 0
                            ? NO_STEP_INDEX
                            : localGraph.deliveryStepOf(localGraph.packetId(drop.packet()));
            case Step.Shared _, Step.Environmental _ -> NO_STEP_INDEX;
        };
    }
}
