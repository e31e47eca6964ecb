package dev.ironwright.protocols.mutator;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;
import java.util.stream.IntStream;

/// Formats a mutant's change as a hunk of a `.variant` file, with enough context for the old
/// lines to be unique in the model.
final class Hunk {

    private final List<SourceFile> files;
    private final List<String> before;
    private final List<String> after;
    private int commonPrefix;

    /// The number of unchanged lines after the hunk.
    private int commonSuffix;

    /// @param files of the model itself
    Hunk(List<SourceFile> files, Mutant mutant) {
        this.files = files;
        int changed =
                IntStream.range(0, files.size())
                        .filter(i -> !files.get(i).equals(mutant.sources().get(i)))
                        .findFirst()
                        .orElseThrow();
        before = files.get(changed).lines();
        after = mutant.sources().get(changed).lines();
        int shorter = Math.min(before.size(), after.size());
        while (commonPrefix < shorter && before.get(commonPrefix).equals(after.get(commonPrefix))) {
            commonPrefix++;
        }
        while (commonSuffix < shorter - commonPrefix
                && fromEnd(before, commonSuffix).equals(fromEnd(after, commonSuffix))) {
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
        var old = before.subList(commonPrefix, before.size() - commonSuffix);
        return old.stream().anyMatch(line -> !line.isBlank())
                && files.stream().mapToLong(file -> countOccurrences(file.lines(), old)).sum() == 1;
    }

    /// Counts the occurrences of a sequence of lines. Indentation is ignored, as it is when a
    /// variant is applied.
    private static long countOccurrences(List<String> lines, List<String> wanted) {
        return IntStream.rangeClosed(0, lines.size() - wanted.size())
                .filter(at ->
                        IntStream.range(0, wanted.size())
                                .allMatch(i ->
                                        lines.get(at + i).strip().equals(wanted.get(i).strip())))
                .count();
    }

    List<String> lines() {
        return Mutant.diff(
                before.subList(commonPrefix, before.size() - commonSuffix),
                after.subList(commonPrefix, after.size() - commonSuffix));
    }
}
