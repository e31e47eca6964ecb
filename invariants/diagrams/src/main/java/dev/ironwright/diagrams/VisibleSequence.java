package dev.ironwright.diagrams;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.reports.TraceTree;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The part of a sequence diagram that is displayed, after hosts are hidden and repeated steps are
/// collapsed.
///
/// @param stepIndexByRow each row's step index in the trace; for a collapsed row, that of its
///     last step
/// @param endsInError whether the last row is an error
public record VisibleSequence(
        SequenceDiagram sequence, ImmutableIntArray stepIndexByRow, boolean endsInError) {

    /// Returns a diagram in which every step is visible.
    public static VisibleSequence of(SequenceDiagram fullSequence) {
        return new VisibleSequence(
                fullSequence,
                ImmutableIntArray.copyOf(IntStream.range(0, fullSequence.rows().size())),
                false);
    }

    public VisibleSequence withEndsInError(boolean hasFinalError) {
        return new VisibleSequence(sequence, stepIndexByRow, hasFinalError);
    }

    /// Omits the steps of some actions, and the packets that they send or receive. A step that
    /// changes a role or ends in an error stays visible.
    public VisibleSequence withoutActions(Set<String> actionNames) {
        if (actionNames.isEmpty()) {
            return this;
        }
        int rowCount = sequence.rows().size();
        var hiddenRows = new BitSet();
        sequence.rows()
                .forEach(row ->
                        hiddenRows.set(
                                row.index(),
                                row.actionName().filter(actionNames::contains).isPresent()));
        sequence.events().notes().stream()
                .filter(note -> note.kind() == DiagramEvents.EventKind.ROLE_CHANGE)
                .forEach(note -> hiddenRows.clear(note.rowIndex()));
        if (endsInError) {
            hiddenRows.clear(rowCount - 1);
        }
        var newIndexByRow = new int[rowCount + 1];
        for (int rowIndex = 1; rowIndex <= rowCount; rowIndex++) {
            newIndexByRow[rowIndex] =
                    newIndexByRow[rowIndex - 1] + (hiddenRows.get(rowIndex) ? 0 : 1);
        }
        IntUnaryOperator rowMapping = rowIndex -> newIndexByRow[rowIndex];
        UnaryOperator<List<SequenceDiagram.DiagramRow>> keepVisibleRows =
                rows ->
                        rows.stream()
                                .filter(row -> !hiddenRows.get(row.index()))
                                .map(row ->
                                        new SequenceDiagram.DiagramRow(
                                                newIndexByRow[row.index()],
                                                row.laneIndex(),
                                                row.title(),
                                                row.isGlobal()))
                                .toList();
        return new VisibleSequence(
                new SequenceDiagram(
                        sequence.lanes(),
                        keepVisibleRows.apply(sequence.rows()),
                        sequence.arrows().stream()
                                .filter(arrow ->
                                        !hiddenRows.get(arrow.sendRow())
                                                && !hiddenRows.get(arrow.endRow()))
                                .map(arrow ->
                                        arrow.renumbered(rowMapping, IntUnaryOperator.identity()))
                                .toList(),
                        keepVisibleRows.apply(sequence.specificationRows()),
                        sequence.loopStartRow().stream().map(rowMapping).findFirst(),
                        sequence.events()
                                .withoutRedeliveriesIn(hiddenRows::get)
                                .renumbered(rowMapping, IntUnaryOperator.identity())),
                ImmutableIntArray.copyOf(
                        IntStream.range(0, rowCount)
                                .filter(rowIndex -> !hiddenRows.get(rowIndex))
                                .map(stepIndexByRow::get)),
                endsInError);
    }

    /// Returns the step that a row shows, or the argument if there is no such row.
    public int stepOfRow(int rowIndex) {
        return rowIndex >= 0 && rowIndex < stepIndexByRow.length()
                ? stepIndexByRow.get(rowIndex)
                : rowIndex;
    }

    /// Returns the row that shows a step, or the preceding row if the step is hidden.
    public int nearestRowOfStep(int stepIndex) {
        int low = 0;
        int high = stepIndexByRow.length();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (stepIndexByRow.get(middle) <= stepIndex) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Math.max(0, low - 1);
    }

    /// Returns the row that shows a step, or -1 if the step is hidden.
    public int rowOfStep(int stepIndex) {
        int nearestRow = nearestRowOfStep(stepIndex);
        return nearestRow < stepIndexByRow.length() && stepIndexByRow.get(nearestRow) == stepIndex
                ? nearestRow
                : -1;
    }

    /// Returns the number that is printed next to a row.
    String stepNumberText(int rowIndex) {
        return String.valueOf(TraceTree.displayNumber(stepOfRow(rowIndex)));
    }

    /// Describes the cycle of an infinite trace.
    Optional<String> loopCaption() {
        if (sequence.loopStartRow().isEmpty()) {
            return Optional.empty();
        }
        int firstLoopRow = sequence.loopStartRow().getAsInt() + 1;
        int lastLoopRow = sequence.rows().size() - 1;
        if (firstLoopRow > lastLoopRow) {
            return Optional.of("stutters forever");
        }
        return Optional.of(
                firstLoopRow == lastLoopRow
                        ? "state %s repeats forever".formatted(stepNumberText(firstLoopRow))
                        : "states %s to %s repeat forever"
                                .formatted(
                                        stepNumberText(firstLoopRow), stepNumberText(lastLoopRow)));
    }
}
