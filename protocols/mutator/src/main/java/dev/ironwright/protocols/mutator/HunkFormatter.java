package dev.ironwright.protocols.mutator;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;
import java.util.stream.IntStream;

/// Formats a mutant's change as a hunk of a `.variant` file, with enough context for the old
/// lines to be unique in the model.
final class HunkFormatter {

    private final List<SourceFile> originalFiles;
    private final List<String> originalLines;
    private final List<String> mutatedLines;
    private int commonPrefixLength;

    /// The number of unchanged lines after the hunk.
    private int commonSuffixLength;

    /// @param originalFiles of the model itself
    HunkFormatter(List<SourceFile> originalFiles, Mutant mutant) {
        this.originalFiles = originalFiles;
        int changedFileIndex =
                IntStream.range(0, originalFiles.size())
                        .filter(i -> !originalFiles.get(i).equals(mutant.sources().get(i)))
                        .findFirst()
                        .orElseThrow();
        originalLines = originalFiles.get(changedFileIndex).lines();
        mutatedLines = mutant.sources().get(changedFileIndex).lines();
        int minLineCount = Math.min(originalLines.size(), mutatedLines.size());
        while (commonPrefixLength < minLineCount
                && originalLines
                        .get(commonPrefixLength)
                        .equals(mutatedLines.get(commonPrefixLength))) {
            commonPrefixLength++;
        }
        while (commonSuffixLength < minLineCount - commonPrefixLength
                && lineFromEnd(originalLines, commonSuffixLength)
                        .equals(lineFromEnd(mutatedLines, commonSuffixLength))) {
            commonSuffixLength++;
        }
        while (!oldLinesOccurOnce() && (commonPrefixLength > 0 || commonSuffixLength > 0)) {
            if (commonPrefixLength > 0) {
                commonPrefixLength--;
            }
            if (!oldLinesOccurOnce() && commonSuffixLength > 0) {
                commonSuffixLength--;
            }
        }
    }

    private static String lineFromEnd(List<String> lines, int distance) {
        return lines.get(lines.size() - 1 - distance);
    }

    private boolean oldLinesOccurOnce() {
        var removedLines =
                originalLines.subList(
                        commonPrefixLength, originalLines.size() - commonSuffixLength);
        return removedLines.stream().anyMatch(line -> !line.isBlank())
                && originalFiles.stream()
                                .mapToLong(file -> countOccurrences(file.lines(), removedLines))
                                .sum()
                        == 1;
    }

    /// Counts the occurrences of a sequence of lines. Indentation is ignored, as it is when a
    /// variant is applied.
    private static long countOccurrences(List<String> lines, List<String> sequence) {
        return IntStream.rangeClosed(0, lines.size() - sequence.size())
                .filter(startIndex ->
                        IntStream.range(0, sequence.size())
                                .allMatch(i ->
                                        lines.get(startIndex + i)
                                                .strip()
                                                .equals(sequence.get(i).strip())))
                .count();
    }

    List<String> diffLines() {
        return Mutant.formatDiff(
                originalLines.subList(
                        commonPrefixLength, originalLines.size() - commonSuffixLength),
                mutatedLines.subList(commonPrefixLength, mutatedLines.size() - commonSuffixLength));
    }
}
