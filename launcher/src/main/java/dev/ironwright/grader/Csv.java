package dev.ironwright.grader;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;

/// Formats CSV rows as specified by RFC 4180.
public final class Csv {

    private Csv() {}

    /// Returns a row, including its line terminator.
    public static String formatRow(String... cells) {
        return formatRow(Stream.of(cells));
    }

    static String formatRow(Stream<String> cells) {
        return cells.map(Csv::escapeCell).collect(joining(",", "", "\r\n"));
    }

    /// Quotes a cell if necessary, and prefixes an apostrophe to text that a spreadsheet would
    /// run as a formula.
    private static String escapeCell(String text) {
        var cell = text.matches("(?s)[=+@\\-\t\r].*") ? "'" + text : text;
        return cell.matches("[^\",\r\n]*") ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }
}
