package dev.ironwright.reports.explain;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.flow.ValueLocation;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The code that a step or a claim ran, with the path taken and the values of its conditions.
///
/// @param excerpts the action or claim, followed by the helper methods in the order of calls

public record Explanation(List<Excerpt> excerpts) {

    /// One call of a method.
    public record Excerpt(String name, SourceFile file, List<Line> lines) {

        /// Returns the number of leading whitespace characters that all lines share.
        public int indentation() {
            return lines.stream()
                    .filter(line -> !line.text().isBlank())
                    .mapToInt(Line::indentation)
                    .min()
                    .orElse(0);
        }
    }

    /// A line of source code.
    ///
    /// @param taken the parts of the text that were executed
    /// @param notes in the order of evaluation
    public record Line(int number, String text, List<Range> taken, List<Note> notes) {

        public int indentation() {
            return text.length() - text.stripLeading().length();
        }
    }

    /// The 0-based columns from `start` up to, but excluding, `end`.
    public record Range(int start, int end) {}

    /// A value in a note, with the values from which it was copied or computed.
    ///
    /// @param text the name and the value, as the note contains them
    public record Link(String text, List<ValueLocation> origins) {}

    /// One of several executions of a loop's body, a lambda or a method.
    ///
    /// @param loop identifies the repeated code
    /// @param index counts from 0
    public record Iteration(String loop, int index, int count) {

        /// Returns an earlier or later iteration. The first one follows the last.
        public Iteration plus(int offset) {
            return new Iteration(loop, Math.floorMod(index + offset, count), count);
        }
    }

    /// The value of an expression, or the variables of a call or an iteration.
    ///
    /// @param expression empty if `value` names the variables itself
    /// @param detail the operands of a condition, or the number of an iteration; may be empty
    /// @param links the parts of the text that show values from the trace
    public record Note(
            String expression,
            String value,
            boolean isCondition,
            String detail,
            List<Link> links,
            Optional<Iteration> iteration) {

        Note(
                String expression,
                String value,
                boolean isCondition,
                String detail,
                List<Link> links) {
            this(expression, value, isCondition, detail, links, Optional.empty());
        }

        /// Returns the text that precedes the value.
        public String prefix() {
            return expression.isEmpty() ? "" : expression + (isCondition ? " is " : " = ");
        }

        /// Returns the text that follows the value.
        public String suffix() {
            if (detail.isEmpty()) {
                return "";
            }
            return isCondition ? ": " + detail : " (" + detail + ")";
        }

        public String text() {
            return prefix() + value + suffix();
        }
    }

    /// Returns code without a path or values, to show when there is no explanation.
    public static Explanation plain(String name, Span span) {
        var texts = span.file().lines();
        var lines =
                IntStream.rangeClosed(span.firstLine(), Math.min(span.lastLine(), texts.size()))
                        .mapToObj(number ->
                                new Line(number, texts.get(number - 1), List.of(), List.of()))
                        .toList();
        return new Explanation(List.of(new Excerpt(name, span.file(), lines)));
    }

    /// Returns all notes, in the order of their lines.
    public List<Note> notes() {
        return excerpts.stream()
                .flatMap(excerpt -> excerpt.lines().stream())
                .flatMap(line -> line.notes().stream())
                .toList();
    }
}
