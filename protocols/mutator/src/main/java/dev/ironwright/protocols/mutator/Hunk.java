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
    private int begin;

    /// How many lines at the end are the same.
    private int same;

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
        while (begin < shorter && before.get(begin).equals(after.get(begin))) {
            begin++;
        }
        while (same < shorter - begin && fromEnd(before, same).equals(fromEnd(after, same))) {
            same++;
        }
        while (!isClear() && (begin > 0 || same > 0)) {
            if (begin > 0) {
                begin--;
            }
            if (!isClear() && same > 0) {
                same--;
            }
        }
    }

    private static String fromEnd(List<String> lines, int place) {
        return lines.get(lines.size() - 1 - place);
    }

    private boolean isClear() {
        var old = before.subList(begin, before.size() - same);
        return old.stream().anyMatch(line -> !line.isBlank())
                && files.stream().mapToLong(file -> count(file.lines(), old)).sum() == 1;
    }

    /// Indentation does not matter where a seeded bug is looked for.
    private static long count(List<String> lines, List<String> wanted) {
        return IntStream.rangeClosed(0, lines.size() - wanted.size())
                .filter(at ->
                        IntStream.range(0, wanted.size())
                                .allMatch(i ->
                                        lines.get(at + i).strip().equals(wanted.get(i).strip())))
                .count();
    }

    List<String> lines() {
        return Mutant.diff(
                before.subList(begin, before.size() - same),
                after.subList(begin, after.size() - same));
    }
}
