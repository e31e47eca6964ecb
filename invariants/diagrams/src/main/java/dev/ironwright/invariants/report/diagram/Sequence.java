package dev.ironwright.invariants.report.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// The content of a sequence diagram, before layout: one lane per host and one row per step.
///
/// @param rows one per state; the first is the initial state
/// @param beside the corresponding steps of a refined specification, shown in a separate lane
/// @param loop for a lasso, the row that the last row returns to
public record Sequence(
        List<Lane> lanes, List<Row> rows, List<Arrow> arrows, List<Row> beside, OptionalInt loop) {

    public static final Sequence EMPTY = new Sequence(List.of(), List.of(), List.of());

    /// A lifeline of a sequence diagram: a host or the shared variables.
    ///
    /// @param role the index of the host's role, which selects the colour
    public record Lane(String name, int role) {}

    /// One step in a sequence diagram.
    ///
    /// @param lane the lane of the acting host; -1 for the initial state and for environment
    ///   steps
    public record Row(int index, int lane, String title) {}

    /// An arrow in a sequence diagram: a packet, or a write to the shared variables.
    ///
    /// @param sentAt the row of the sending step
    /// @param endsAt the row where the arrow ends; one past the last row if it is still in
    ///   flight
    public record Arrow(String label, int from, int sentAt, int to, int endsAt, Fate fate) {}

    /// The outcome of a packet in a trace, which determines the style of its arrow.
    public enum Fate {
        /// A step received it.
        RECEIVED,
        /// A step read it, among others, in its inbox.
        READ,
        /// The network lost it.
        DROPPED,
        /// It is still in the network at the end.
        PENDING,
        /// Not a packet: the step wrote the shared variables.
        WRITTEN
    }

    public Sequence {
        lanes = List.copyOf(lanes);
        rows = List.copyOf(rows);
        arrows = List.copyOf(arrows);
        beside = List.copyOf(beside);
    }

    /// Creates a finite diagram without a specification lane.
    public Sequence(List<Lane> lanes, List<Row> rows, List<Arrow> arrows) {
        this(lanes, rows, arrows, List.of(), OptionalInt.empty());
    }

    /// Returns a copy whose last row loops back to the given row.
    public Sequence looping(OptionalInt loopStart) {
        return new Sequence(lanes, rows, arrows, beside, loopStart);
    }

    /// Returns a copy with the given title for its first row.
    public Sequence beginning(String title) {
        var retitledRows = new ArrayList<>(rows);
        retitledRows.set(0, new Row(0, -1, title));
        return new Sequence(lanes, retitledRows, arrows, beside, loop);
    }
}
