package dev.ironwright.workbench.code;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Finds the lines of an earlier version of a file in its edited text.
public record MovedLines(List<String> oldLines, List<String> newLines) {

    /// The number of lines compared on each side of a line.
    private static final int CONTEXT_LINES = 4;

    /// Returns the 1-based line whose text and surroundings best match those of an old line. Of
    /// equally good lines, the nearest is chosen.
    public int newLineOf(int oldLine) {
        return IntStream.rangeClosed(1, newLines.size())
                .boxed()
                .max(
                        Comparator.<Integer>comparingInt(newLine -> similarity(oldLine, newLine))
                                .thenComparingInt(newLine -> -Math.abs(newLine - oldLine)))
                .orElse(1);
    }

    private int similarity(int oldLine, int newLine) {
        return IntStream.rangeClosed(-CONTEXT_LINES, CONTEXT_LINES)
                .filter(distance ->
                        textAt(oldLines, oldLine + distance)
                                .equals(textAt(newLines, newLine + distance)))
                .map(distance -> distance == 0 ? 2 * CONTEXT_LINES + 1 : 1)
                .sum();
    }

    private static String textAt(List<String> lines, int line) {
        return line < 1 || line > lines.size() ? "" : lines.get(line - 1).strip();
    }
}
