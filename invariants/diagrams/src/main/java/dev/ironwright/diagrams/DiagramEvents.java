package dev.ironwright.diagrams;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.intervention.HostStatus;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/// The faults, role changes and redeliveries in a sequence diagram. They have no rows of their
/// own.
public record DiagramEvents(List<EventNote> notes, List<LifelineSection> sections) {
    public static final DiagramEvents NONE = new DiagramEvents(List.of(), List.of());

    /// The kinds of event, which determine the colour of a note.
    public enum EventKind {
        FAULT,
        /// A host goes down.
        DOWN,
        RECOVERY,
        ROLE_CHANGE,
        /// The step receives a duplicate of a packet that was received before.
        REDELIVERY
    }

    /// A note at the end of a row.
    ///
    /// @param laneIndex the lane of the host concerned, or -1 for a note across all lanes
    public record EventNote(int rowIndex, int laneIndex, EventKind kind, String text) {}

    /// A shaded section of a lifeline, from the end of `startRow` to the end of `endRow`.
    ///
    /// @param endRow one past the last row if the fault never ends
    public record LifelineSection(
            int laneIndex, int startRow, int endRow, HostStatus.Label condition) {}

    public DiagramEvents {
        notes = List.copyOf(notes);
        sections = List.copyOf(sections);
    }

    /// Omits the redeliveries of hidden steps, which would seem to belong to another step.
    public DiagramEvents withoutRedeliveriesIn(IntPredicate isRowHidden) {
        return new DiagramEvents(
                Values.filter(
                        notes,
                        it -> it.kind != EventKind.REDELIVERY || !isRowHidden.test(it.rowIndex)),
                sections);
    }

    /// Returns the events for a diagram from which rows or lanes have been removed.
    ///
    /// @param rowMapping returns the new index of a row, or of the closest earlier row that remains
    /// @param laneMapping returns the new index of a lane, or -1 if it has been removed
    public DiagramEvents renumbered(IntUnaryOperator rowMapping, IntUnaryOperator laneMapping) {
        return new DiagramEvents(
                notes.stream()
                        .filter(it -> it.laneIndex < 0 || laneMapping.applyAsInt(it.laneIndex) >= 0)
                        .map(it ->
                                new EventNote(
                                        rowMapping.applyAsInt(it.rowIndex),
                                        it.laneIndex < 0
                                                ? -1
                                                : laneMapping.applyAsInt(it.laneIndex),
                                        it.kind,
                                        it.text))
                        .toList(),
                sections.stream()
                        .filter(it -> laneMapping.applyAsInt(it.laneIndex) >= 0)
                        .map(it ->
                                new LifelineSection(
                                        laneMapping.applyAsInt(it.laneIndex),
                                        rowMapping.applyAsInt(it.startRow),
                                        rowMapping.applyAsInt(it.endRow),
                                        it.condition))
                        .toList());
    }
}
