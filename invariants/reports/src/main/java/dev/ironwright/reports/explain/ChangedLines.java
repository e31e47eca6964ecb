package dev.ironwright.reports.explain;

import com.github.difflib.DiffUtils;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.ExportableSources;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The lines that a variant adds to and removes from a model or its generated code. Indentation
/// and blank lines are ignored.
public final class ChangedLines {
    public static final ChangedLines NONE = new ChangedLines(Map.of());

    /// @param original the stripped lines without the variant
    /// @param removed by the number of the line that follows them
    private record FileChanges(
            List<String> original, Set<Integer> added, ListMultimap<Integer, String> removed) {}

    private final Map<SourceFile, FileChanges> changesByFile;

    private ChangedLines(Map<SourceFile, FileChanges> changesByFile) {
        this.changesByFile = changesByFile;
    }

    /// Returns the changes of a model's variant, but none for a lab, which they would give away.
    public static ChangedLines of(Loaded model) {
        return model.sources()
                .unpatchedFiles()
                .filter(_ -> !ExportableSources.belongsToLab(model))
                .map(originals -> between(originals, model.sources().files()))
                .orElse(NONE);
    }

    /// Compares each file with the original of the same name.
    public static ChangedLines between(List<SourceFile> originals, List<SourceFile> files) {
        var changesByFile = new HashMap<SourceFile, FileChanges>();
        for (var file : files) {
            originals.stream()
                    .filter(it -> it.name().equals(file.name()) && !it.equals(file))
                    .findFirst()
                    .ifPresent(original -> changesByFile.put(file, compare(original, file)));
        }
        return new ChangedLines(changesByFile);
    }

    private static FileChanges compare(SourceFile original, SourceFile file) {
        var changes =
                new FileChanges(
                        strippedLines(original), new TreeSet<>(), ArrayListMultimap.create());
        for (var delta : DiffUtils.diff(changes.original, strippedLines(file)).getDeltas()) {
            int firstNumber = delta.getTarget().getPosition() + 1;
            int originalStart = delta.getSource().getPosition();
            original
                    .lines()
                    .subList(originalStart, originalStart + delta.getSource().size())
                    .stream()
                    .filter(line -> !line.isBlank())
                    .forEach(line -> changes.removed.put(firstNumber, line));
            var addedLines = delta.getTarget().getLines();
            for (int i = 0; i < addedLines.size(); i++) {
                if (!addedLines.get(i).isBlank()) {
                    changes.added.add(firstNumber + i);
                }
            }
        }
        return changes;
    }

    private static List<String> strippedLines(SourceFile file) {
        return file.text().lines().map(String::strip).toList();
    }

    public boolean isEmpty() {
        return changesByFile.isEmpty();
    }

    /// Returns the numbers of a file's new lines, in ascending order.
    public Set<Integer> added(SourceFile file) {
        var changes = changesByFile.get(file);
        return changes == null ? Set.of() : Collections.unmodifiableSet(changes.added);
    }

    /// Returns the original lines that are missing directly above a line.
    public List<String> removedBefore(SourceFile file, int line) {
        var changes = changesByFile.get(file);
        return changes == null ? List.of() : List.copyOf(changes.removed.get(line));
    }

    /// Returns true if a declaration has changed, and not only moved within its file.
    boolean affect(Span span) {
        var changes = changesByFile.get(span.file());
        if (changes == null) {
            return false;
        }
        var lines = strippedLines(span.file()).subList(span.firstLine() - 1, span.lastLine());
        return Collections.indexOfSubList(changes.original, lines) < 0;
    }

    /// Returns the changes to mark in an excerpt: these, or none if they do not affect it.
    public ChangedLines markedIn(Explanation.Excerpt excerpt) {
        var lines = excerpt.lines();
        return !lines.isEmpty()
                        && affect(
                                new Span(
                                        excerpt.file(),
                                        lines.getFirst().number(),
                                        lines.getLast().number()))
                ? this
                : NONE;
    }
}
