package dev.ironwright.diagrams;

import dev.ironwright.reports.StallMarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;

/// The content of a sequence diagram, before layout: one lane per host and one row per step.
///
/// @param rows one per state; the first is the initial state
/// @param specificationRows the corresponding steps of a refined specification, shown in a
///     separate lane
/// @param loopStartRow for a lasso, the row that the last row returns to
public record SequenceDiagram(
        List<Lane> lanes,
        List<DiagramRow> rows,
        List<Arrow> arrows,
        List<DiagramRow> specificationRows,
        OptionalInt loopStartRow,
        DiagramEvents events) {

    public static final SequenceDiagram EMPTY =
            new SequenceDiagram(List.of(), List.of(), List.of());

    /// A lifeline of a sequence diagram: a host or the shared variables.
    ///
    /// @param roleIndex the index of the host's role, which selects the colour
    public record Lane(String name, int roleIndex) {}

    /// One step in a sequence diagram.
    ///
    /// @param laneIndex the lane of the acting host; -1 for the initial state and for environment
    ///   steps
    /// @param isGlobal whether other hosts may depend on the step without receiving its packets,
    ///   as they do on a write to the shared variables
    public record DiagramRow(int index, int laneIndex, String title, boolean isGlobal) {
        public DiagramRow {
            isGlobal |= laneIndex < 0;
        }

        public DiagramRow(int index, int laneIndex, String title) {
            this(index, laneIndex, title, false);
        }

        /// Returns the name of the step's action, or empty if the step belongs to no lane.
        public Optional<String> actionName() {
            return laneIndex < 0
                    ? Optional.empty()
                    : Optional.of(title.replaceFirst("(?s)\\(.*| \\d+$", ""));
        }
    }

    /// An arrow in a sequence diagram: a packet, or a write to the shared variables.
    ///
    /// @param sendRow the row of the sending step
    /// @param endRow the row where the arrow ends; one past the last row if it is still in
    ///   flight
    /// @param status why the packet is late or undelivered
    /// @param shortLabel the text of the packet's picture, or else `label`
    public record Arrow(
            String label,
            int senderLane,
            int sendRow,
            int receiverLane,
            int endRow,
            PacketOutcome outcome,
            PacketStatus status,
            String shortLabel) {
        public Arrow(
                String label,
                int senderLane,
                int sendRow,
                int receiverLane,
                int endRow,
                PacketOutcome outcome) {
            this(
                    label,
                    senderLane,
                    sendRow,
                    receiverLane,
                    endRow,
                    outcome,
                    PacketStatus.NONE,
                    label);
        }

        public String statusText() {
            return status.text();
        }

        /// Returns a copy for a diagram from which rows or lanes have been removed.
        public Arrow renumbered(IntUnaryOperator rowMapping, IntUnaryOperator laneMapping) {
            return new Arrow(
                    label,
                    laneMapping.applyAsInt(senderLane),
                    rowMapping.applyAsInt(sendRow),
                    laneMapping.applyAsInt(receiverLane),
                    rowMapping.applyAsInt(endRow),
                    outcome,
                    status,
                    shortLabel);
        }
    }

    /// The outcome of a packet in a trace, which determines the style of its arrow.
    public enum PacketOutcome {
        /// A step received it.
        RECEIVED,
        /// A step read it, among others, in its inbox.
        READ,
        /// The network lost it.
        DROPPED,
        /// It is still in the network at the end.
        PENDING,
        /// It is still in the network at the end, and its destination would never accept it.
        REFUSED,
        /// The user dropped it, which is not a step of the model.
        DISCARDED,
        /// Not a packet: the step wrote the shared variables.
        WRITTEN;

        /// Returns true if no step of the trace receives or loses the packet.
        public boolean hasNoEndStep() {
            return this == PENDING || this == REFUSED || this == DISCARDED;
        }
    }

    public SequenceDiagram {
        lanes = List.copyOf(lanes);
        rows = List.copyOf(rows);
        arrows = List.copyOf(arrows);
        specificationRows = List.copyOf(specificationRows);
    }

    /// Creates a finite diagram without a specification lane.
    public SequenceDiagram(List<Lane> lanes, List<DiagramRow> rows, List<Arrow> arrows) {
        this(lanes, rows, arrows, List.of(), OptionalInt.empty(), DiagramEvents.NONE);
    }

    /// Returns a copy whose last row loops back to the given row.
    public SequenceDiagram withLoopTo(OptionalInt loopStartRow) {
        return new SequenceDiagram(lanes, rows, arrows, specificationRows, loopStartRow, events);
    }

    /// Returns a copy with the given title for its first row.
    public SequenceDiagram withFirstRowTitle(String title) {
        var retitledRows = new ArrayList<>(rows);
        retitledRows.set(0, new DiagramRow(0, -1, title));
        return new SequenceDiagram(
                lanes, retitledRows, arrows, specificationRows, loopStartRow, events);
    }

    /// Returns a copy with the notes of a stall, across all lanes.
    public SequenceDiagram withStall(StallMarks marks) {
        var notes = new ArrayList<>(events.notes());
        for (var row : rows) {
            var text = String.join("; ", marks.notesAt(row.index()));
            if (!text.isEmpty()) {
                notes.add(
                        new DiagramEvents.EventNote(
                                row.index(), -1, DiagramEvents.EventKind.FAULT, text));
            }
        }
        return withEvents(events.withNotes(notes));
    }

    SequenceDiagram withEvents(DiagramEvents newEvents) {
        return new SequenceDiagram(lanes, rows, arrows, specificationRows, loopStartRow, newEvents);
    }
}
