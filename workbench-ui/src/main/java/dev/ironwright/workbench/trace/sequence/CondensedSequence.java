package dev.ironwright.workbench.trace.sequence;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.VisibleSequence;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.TraceSelection;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/// Removes the hidden hosts from a sequence diagram, and collapses repeated steps into single rows.
public final class CondensedSequence {

    private CondensedSequence() {}

    /// Returns the diagram that is displayed for a trace.
    public static VisibleSequence of(TraceSelection traceSelection) {
        var fullSequence = traceSelection.sequenceDiagramProperty().get();
        var visibleSequence =
                of(
                        fullSequence,
                        traceSelection.hiddenHosts(),
                        traceSelection.collapsedRunsProperty().get());
        boolean showsLastStep = visibleSequence.rowOfStep(fullSequence.rows().size() - 1) >= 0;
        return visibleSequence
                .withEndsInError(traceSelection.endsInFailureProperty().get() && showsLastStep)
                .withoutActions(traceSelection.hiddenActions());
    }

    /// @param hiddenHosts the names of lanes
    static VisibleSequence of(
            SequenceDiagram fullSequence,
            Set<String> hiddenHosts,
            List<RepeatedSteps> collapsedRuns) {
        if (collapsedRuns.isEmpty()
                && fullSequence.lanes().stream().noneMatch(it -> hiddenHosts.contains(it.name()))) {
            return VisibleSequence.of(fullSequence);
        }
        return new SequenceCondenser(fullSequence, hiddenHosts, collapsedRuns)
                .buildVisibleSequence();
    }

    /// Selects and renumbers the visible lanes and rows of a sequence diagram.
    private static final class SequenceCondenser {

        private final SequenceDiagram fullSequence;
        private final List<RepeatedSteps> collapsedRuns;
        private final int[] visibleLaneIndexes;
        private final int[] rowIndexByStep;
        private final List<DiagramRow> visibleRows = new ArrayList<>();
        private final ImmutableIntArray.Builder stepIndexByRow = ImmutableIntArray.builder();

        SequenceCondenser(
                SequenceDiagram fullSequence,
                Set<String> hiddenHosts,
                List<RepeatedSteps> collapsedRuns) {
            this.fullSequence = fullSequence;
            this.collapsedRuns = collapsedRuns;
            visibleLaneIndexes = new int[fullSequence.lanes().size()];
            int nextLaneIndex = 0;
            for (int i = 0; i < visibleLaneIndexes.length; i++) {
                visibleLaneIndexes[i] =
                        hiddenHosts.contains(fullSequence.lanes().get(i).name())
                                ? -1
                                : nextLaneIndex++;
            }
            rowIndexByStep = new int[fullSequence.rows().size() + 1];
            assignRows();
        }

        /// Assigns diagram rows to the steps. A collapsed group of repeated steps shares one
        /// row, and steps of hidden hosts get none.
        private void assignRows() {
            var runIterator = collapsedRuns.iterator();
            var collapsedRun = runIterator.hasNext() ? runIterator.next() : null;
            for (var row : fullSequence.rows()) {
                int stepIndex = row.index();
                rowIndexByStep[stepIndex] = visibleRows.size();
                if (collapsedRun != null && collapsedRun.contains(stepIndex)) {
                    if (stepIndex == collapsedRun.lastStepIndex()) {
                        addRow(collapsedRun);
                        collapsedRun = runIterator.hasNext() ? runIterator.next() : null;
                    }
                } else if (!isLaneHidden(row.laneIndex())) {
                    addRow(row);
                }
            }
            rowIndexByStep[fullSequence.rows().size()] = visibleRows.size();
        }

        private boolean isLaneHidden(int laneIndex) {
            return laneIndex >= 0 && visibleLaneIndexes[laneIndex] < 0;
        }

        /// Adds one diagram row for a collapsed group of repeated steps. If a single host
        /// takes all these steps, the row is drawn in that host's lane.
        private void addRow(RepeatedSteps collapsedRun) {
            var hostLanes =
                    fullSequence
                            .rows()
                            .subList(
                                    collapsedRun.firstStepIndex(), collapsedRun.lastStepIndex() + 1)
                            .stream()
                            .map(DiagramRow::laneIndex)
                            .distinct()
                            .toList();
            if (!hostLanes.stream().allMatch(this::isLaneHidden)) {
                addRow(
                        new DiagramRow(
                                collapsedRun.lastStepIndex(),
                                hostLanes.size() == 1 ? hostLanes.getFirst() : -1,
                                collapsedRun.title(),
                                true));
            }
        }

        private void addRow(DiagramRow step) {
            visibleRows.add(
                    new DiagramRow(
                            visibleRows.size(),
                            step.laneIndex() < 0 ? -1 : visibleLaneIndexes[step.laneIndex()],
                            step.title(),
                            step.isGlobal()));
            stepIndexByRow.add(step.index());
        }

        VisibleSequence buildVisibleSequence() {
            var visibleLanes =
                    IntStream.range(0, visibleLaneIndexes.length)
                            .filter(i -> visibleLaneIndexes[i] >= 0)
                            .mapToObj(fullSequence.lanes()::get)
                            .toList();
            var loopStartRow =
                    fullSequence.loopStartRow().isPresent()
                            ? OptionalInt.of(rowIndexByStep[fullSequence.loopStartRow().getAsInt()])
                            : OptionalInt.empty();
            return new VisibleSequence(
                    new SequenceDiagram(
                            visibleLanes,
                            visibleRows,
                            visibleArrows(),
                            specificationRows(),
                            loopStartRow,
                            fullSequence
                                    .events()
                                    .withoutRedeliveriesIn(stepIndex -> !isStepShown(stepIndex))
                                    .renumbered(
                                            this::rowEndingAtStep,
                                            laneIndex -> visibleLaneIndexes[laneIndex])),
                    stepIndexByRow.build(),
                    false);
        }

        private List<Arrow> visibleArrows() {
            return fullSequence.arrows().stream()
                    .filter(it ->
                            visibleLaneIndexes[it.senderLane()] >= 0
                                    && visibleLaneIndexes[it.receiverLane()] >= 0)
                    .filter(it -> !isInsideCollapsedRun(it) && !endsInBackgroundSteps(it))
                    .map(it ->
                            it.renumbered(
                                    stepIndex -> rowIndexByStep[stepIndex],
                                    laneIndex -> visibleLaneIndexes[laneIndex]))
                    .toList();
        }

        /// Returns true if a message arrow is hidden inside a collapsed group of steps. That
        /// is the case if the message is sent within the group, and either its arrow ends
        /// within the same group or it is still in flight when the trace ends.
        private boolean isInsideCollapsedRun(Arrow arrow) {
            return collapsedRuns.stream()
                    .anyMatch(it ->
                            it.contains(arrow.sendRow())
                                    && (it.contains(arrow.endRow())
                                            || arrow.outcome().hasNoEndStep()));
        }

        private boolean endsInBackgroundSteps(Arrow arrow) {
            return collapsedRuns.stream()
                    .anyMatch(it -> it.isBackground() && it.contains(arrow.endRow()));
        }

        private List<DiagramRow> specificationRows() {
            return fullSequence.specificationRows().stream()
                    .filter(row -> visibleLaneIndexes[row.laneIndex()] >= 0)
                    .filter(row -> collapsedRuns.stream().noneMatch(it -> it.contains(row.index())))
                    .filter(row -> isStepShown(row.index()))
                    .map(row ->
                            new DiagramRow(
                                    rowIndexByStep[row.index()],
                                    visibleLaneIndexes[row.laneIndex()],
                                    row.title()))
                    .toList();
        }

        /// Returns the index of the last visible diagram row that ends at or before the given
        /// step. Returns the number of visible rows if `stepIndex` is just past the last step.
        private int rowEndingAtStep(int stepIndex) {
            return stepIndex == fullSequence.rows().size()
                    ? visibleRows.size()
                    : Math.max(0, rowIndexByStep[stepIndex + 1] - 1);
        }

        private boolean isStepShown(int stepIndex) {
            return rowIndexByStep[stepIndex] < rowIndexByStep[stepIndex + 1];
        }
    }
}
