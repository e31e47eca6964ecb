package dev.ironwright.diagrams;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.NetworkCuts;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/// The faults, role changes and redeliveries in a sequence diagram. They have no rows of their
/// own.
public record DiagramEvents(
        List<EventNote> notes, List<LifelineSection> sections, List<CutSection> cuts) {
    public static final DiagramEvents NONE = new DiagramEvents(List.of(), List.of(), List.of());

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
    /// @param briefText the text for a pane, in which the note is next to its host
    public record EventNote(
            int rowIndex, int laneIndex, EventKind kind, String text, String briefText) {
        public EventNote(int rowIndex, int laneIndex, EventKind kind, String text) {
            this(rowIndex, laneIndex, kind, text, text);
        }
    }

    /// The rows during which links are interrupted, delimited like a [LifelineSection].
    public record CutSection(int startRow, int endRow, NetworkCuts cuts) {}

    /// The time that a host is down, from the end of `startRow` to the end of `endRow`.
    ///
    /// @param endRow one past the last row if the fault never ends
    public record LifelineSection(
            int laneIndex, int startRow, int endRow, HostStatus.Label condition) {}

    public DiagramEvents {
        notes = List.copyOf(notes);
        sections = List.copyOf(sections);
        cuts = List.copyOf(cuts);
    }

    public DiagramEvents withNotes(List<EventNote> newNotes) {
        return new DiagramEvents(newNotes, sections, cuts);
    }

    /// Omits the redeliveries of hidden steps, which would seem to belong to another step.
    public DiagramEvents withoutRedeliveriesIn(IntPredicate isRowHidden) {
        return withNotes(
                Values.filter(
                        notes,
                        it -> it.kind != EventKind.REDELIVERY || !isRowHidden.test(it.rowIndex)));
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
                                        it.text,
                                        it.briefText))
                        .toList(),
                sections.stream()
                        .filter(it -> laneMapping.applyAsInt(it.laneIndex) >= 0)
                        .map(it ->
                                new LifelineSection(
                                        laneMapping.applyAsInt(it.laneIndex),
                                        rowMapping.applyAsInt(it.startRow),
                                        rowMapping.applyAsInt(it.endRow),
                                        it.condition))
                        .toList(),
                Values.map(
                        cuts,
                        it ->
                                new CutSection(
                                        rowMapping.applyAsInt(it.startRow),
                                        rowMapping.applyAsInt(it.endRow),
                                        it.cuts.renumbered(laneMapping))));
    }
}
