package dev.ironwright.reports.document;

import dev.ironwright.invariants.Why;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.Severity;

import java.util.List;

/// One element of a report, such as a heading, a table or a trace.
public sealed interface DocumentBlock {

    /// The title of the blocks that follow.
    record Heading(String text) implements DocumentBlock {}

    /// A paragraph or table cell, which may be wrapped.
    ///
    /// @param indentLevel the indentation level
    record Text(Severity severity, int indentLevel, String text) implements DocumentBlock {

        public static Text of(String text) {
            return of(Severity.NEUTRAL, text);
        }

        public static Text of(Severity severity, String text) {
            return new Text(severity, 1, text);
        }
    }

    /// Short items on one line, such as statistics. Lines break only between items.
    record InlineItems(String label, List<String> items) implements DocumentBlock {}

    /// Source code, a value or a command, which the terminal prints without wrapping.
    record Code(Severity severity, int indentLevel, String text) implements DocumentBlock {}

    /// Rows of cells in aligned columns. The first row is the header.
    record Table(List<List<Text>> rows) implements DocumentBlock {}

    /// A trace that the terminal prints in full, and the window offers to open.
    record FullTrace(String caption, Instance instance, TitledTrace trace)
            implements DocumentBlock {}

    /// A paragraph about a trace that the terminal omits, and the window offers to open.
    record TraceLink(int indentLevel, String text, TitledTrace trace) implements DocumentBlock {}

    /// A timeline of client operations that are not linearizable.
    record HistoryTimeline(Why.NoOrder history) implements DocumentBlock {}

    /// An error in the model, with the sources needed to show its location.
    record ModelError(Mistake error, Sources sources) implements DocumentBlock {}

    /// Vertical space between two sections.
    record VerticalGap() implements DocumentBlock {}
}
