package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Variant;

import java.util.ArrayList;
import java.util.List;

/// Locates the source lines that a seeded bug's patch added or changed.
public final class ChangedLines {

    /// An inclusive range of 1-based line numbers.
    public record LineRange(int firstLine, int lastLine) {}

    private ChangedLines() {}

    /// Returns the lines of each hunk that is found. Hunks that only delete lines are omitted.
    public static List<LineRange> locate(Variant variant, String sourceText) {
        var lines = sourceText.lines().map(String::strip).toList();
        var changedRanges = new ArrayList<LineRange>();
        for (var hunk : variant.hunks()) {
            var newLines = hunk.newLines().stream().map(String::strip).toList();
            for (int i = 0; !newLines.isEmpty() && i + newLines.size() <= lines.size(); i++) {
                if (lines.subList(i, i + newLines.size()).equals(newLines)) {
                    changedRanges.add(new LineRange(i + 1, i + newLines.size()));
                    break;
                }
            }
        }
        return changedRanges;
    }
}
