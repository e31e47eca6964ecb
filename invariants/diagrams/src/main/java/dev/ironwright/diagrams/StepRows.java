package dev.ironwright.diagrams;

import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// Assigns the steps of a sequence diagram to the rows of its layout, so that independent steps
/// of different hosts share a row.
///
/// A step is always below its host's previous step, and below the steps that sent its packets.
/// No step moves across a fault, a global step, the start of a loop or hidden steps, whose effects
/// the arrows do not show. A step's row depends only on earlier steps, so a new step moves none.
final class StepRows {
    /// The number of rows that a step may be above the last one. A long delay thus stays visible.
    private static final int MAX_RISE = 4;

    private final List<List<DiagramRow>> stepsByRow = new ArrayList<>();
    private final int[] rowByStep;
    private final int[] lastRowByStep;

    private StepRows(int stepCount) {
        rowByStep = new int[stepCount];
        lastRowByStep = new int[stepCount];
    }

    static StepRows unshared(SequenceDiagram sequence) {
        var rows = new StepRows(sequence.rows().size());
        sequence.rows().forEach(step -> rows.add(step, step.index()));
        return rows;
    }

    static StepRows shared(VisibleSequence visible) {
        var sequence = visible.sequence();
        var rows = new StepRows(sequence.rows().size());
        var arrowsByEnd = Multimaps.index(sequence.arrows(), Arrow::endRow);
        var solitary = findSolitarySteps(visible);
        var boundaries = findBoundaries(visible);
        var rowByLane = new int[sequence.lanes().size()];
        Arrays.fill(rowByLane, -1);
        int firstOpenRow = 0;
        int lastReactionRow = -1;
        int previousLane = -1;
        boolean isReaction = false;
        for (var step : sequence.rows()) {
            int row = rows.rowCount();
            if (solitary.get(step.index())) {
                firstOpenRow = row + 1;
            } else {
                var received =
                        arrowsByEnd.get(step.index()).stream()
                                .filter(it -> it.sendRow() < step.index());
                int sendRow = received.mapToInt(it -> rows.rowOf(it.sendRow())).max().orElse(-1);
                isReaction = sendRow >= 0 || isReaction && step.laneIndex() == previousLane;
                // A timeout or a request stays below the reactions that preceded it in time.
                firstOpenRow = Math.max(firstOpenRow, isReaction ? 0 : lastReactionRow + 1);
                int causeRow = Math.max(sendRow, rowByLane[step.laneIndex()]);
                row = Math.max(causeRow + 1, Math.max(firstOpenRow, row - 1 - MAX_RISE));
                rowByLane[step.laneIndex()] = row;
                lastReactionRow = Math.max(lastReactionRow, isReaction ? row : -1);
            }
            previousLane = step.laneIndex();
            rows.add(step, row);
            if (boundaries.get(step.index())) {
                firstOpenRow = rows.rowCount();
            }
        }
        return rows;
    }

    /// Returns the steps that need a row of their own, below all earlier steps.
    private static BitSet findSolitarySteps(VisibleSequence visible) {
        var sequence = visible.sequence();
        var steps = new BitSet();
        sequence.rows().forEach(step -> steps.set(step.index(), step.isGlobal()));
        sequence.specificationRows().forEach(step -> steps.set(step.index()));
        sequence.arrows().stream()
                .filter(it -> it.outcome() == PacketOutcome.DROPPED || it.sendRow() == it.endRow())
                .forEach(it -> steps.set(it.endRow()));
        if (visible.endsInError() && !sequence.rows().isEmpty()) {
            steps.set(sequence.rows().size() - 1);
        }
        return steps;
    }

    /// Returns the steps that all later steps must be below.
    private static BitSet findBoundaries(VisibleSequence visible) {
        var sequence = visible.sequence();
        var steps = new BitSet();
        for (int step = 0; step + 1 < sequence.rows().size(); step++) {
            steps.set(step, visible.stepOfRow(step + 1) > visible.stepOfRow(step) + 1);
        }
        sequence.events().notes().stream()
                .filter(note -> note.laneIndex() < 0)
                .forEach(note -> steps.set(note.rowIndex()));
        sequence.loopStartRow().ifPresent(steps::set);
        return steps;
    }

    private void add(DiagramRow step, int row) {
        assert row <= rowCount() : "no row is empty";
        if (row == rowCount()) {
            stepsByRow.add(new ArrayList<>());
        }
        stepsByRow.get(row).add(step);
        rowByStep[step.index()] = row;
        lastRowByStep[step.index()] = rowCount() - 1;
    }

    int rowCount() {
        return stepsByRow.size();
    }

    /// Returns the steps of a row, in the order of the trace.
    List<DiagramRow> stepsIn(int row) {
        return stepsByRow.get(row);
    }

    /// Returns the row of a step, or the number of rows for a step after the last.
    int rowOf(int step) {
        return step < rowByStep.length ? rowByStep[step] : rowCount();
    }

    /// Returns the lowest row of a step and its predecessors, below which a fault is drawn.
    int lastRowUpTo(int step) {
        return step < lastRowByStep.length ? lastRowByStep[step] : rowCount();
    }
}
