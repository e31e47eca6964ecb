package dev.ironwright.protocols.mutator;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;
import java.util.stream.IntStream;

/// Formats a mutant's change as a hunk of a `.variant` file, with enough context for the old
/// lines to be unique in the model.
final class Hunk {

    private final List<SourceFile> files;
    private final List<String> originalLines;
    private final List<String> mutatedLines;
    private int commonPrefix;

    /// The number of unchanged lines after the hunk.
    private int commonSuffix;

    /// @param files of the model itself
    Hunk(List<SourceFile> files, Mutant mutant) {
        this.files = files;
        int changedFileIndex =
                IntStream.range(0, files.size())
                        .filter(i -> !files.get(i).equals(mutant.sources().get(i)))
                        .findFirst()
                        .orElseThrow();
        originalLines = files.get(changedFileIndex).lines();
        mutatedLines = mutant.sources().get(changedFileIndex).lines();
        int minLineCount = Math.min(originalLines.size(), mutatedLines.size());
        while (commonPrefix < minLineCount
                && originalLines.get(commonPrefix).equals(mutatedLines.get(commonPrefix))) {
            commonPrefix++;
        }
        while (commonSuffix < minLineCount - commonPrefix
                && fromEnd(originalLines, commonSuffix)
                        .equals(fromEnd(mutatedLines, commonSuffix))) {
            commonSuffix++;
        }
        while (!isUnique() && (commonPrefix > 0 || commonSuffix > 0)) {
            if (commonPrefix > 0) {
                commonPrefix--;
            }
            if (!isUnique() && commonSuffix > 0) {
                commonSuffix--;
            }
        }
    }

    private static String fromEnd(List<String> lines, int distance) {
        return lines.get(lines.size() - 1 - distance);
    }

    private boolean isUnique() {
        var removedLines = originalLines.subList(commonPrefix, originalLines.size() - commonSuffix);
        return removedLines.stream().anyMatch(line -> !line.isBlank())
                && files.stream()
                                .mapToLong(file -> countOccurrences(file.lines(), removedLines))
                                .sum()
                        == 1;
    }

    /// Counts the occurrences of a sequence of lines. Indentation is ignored, as it is when a
    /// variant is applied.
    private static long countOccurrences(List<String> lines, List<String> sequence) {
        return IntStream.rangeClosed(0, lines.size() - sequence.size())
                .filter(at ->
                        IntStream.range(0, sequence.size())
                                .allMatch(i ->
                                        lines.get(at + i).strip().equals(sequence.get(i).strip())))
                .count();
    }

    List<String> lines() {
        return Mutant.diff(
                originalLines.subList(commonPrefix, originalLines.size() - commonSuffix),
                mutatedLines.subList(commonPrefix, mutatedLines.size() - commonSuffix));
    }
}
