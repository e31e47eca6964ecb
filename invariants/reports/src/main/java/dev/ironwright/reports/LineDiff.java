package dev.ironwright.reports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Computes a line-based diff of two texts, with two lines of context.
public final class LineDiff {

    private static final int CONTEXT_LINES = 2;

    /// Above this many pairs of lines, the changed region is shown as one block.
    private static final long MAX_LINE_PAIRS = 4_000_000;

    private LineDiff() {}

    /// Lines that begin with `-` are only in the first text, those with `+` only in the second.
    public static String formatDiff(String oldText, String newText) {
        var diffLines = diffAllLines(oldText.split("\n", -1), newText.split("\n", -1));
        var outputLines = new ArrayList<String>();
        int lastOutputIndex = -1;
        for (int i = 0; i < diffLines.size(); i++) {
            if (isNearChange(diffLines, i)) {
                if (i > lastOutputIndex + 1) {
                    outputLines.add("…");
                }
                outputLines.add(diffLines.get(i));
                lastOutputIndex = i;
            }
        }
        return String.join("\n", outputLines);
    }

    private static boolean isNearChange(List<String> diffLines, int index) {
        int contextEnd = Math.min(diffLines.size(), index + CONTEXT_LINES + 1);
        return diffLines.subList(Math.max(0, index - CONTEXT_LINES), contextEnd).stream()
                .anyMatch(line -> !line.startsWith(" "));
    }

    /// Returns all lines, each after `-`, `+` or a space, and one more space.
    public static List<String> diffAllLines(String[] oldLines, String[] newLines) {
        var diffLines = new ArrayList<String>();
        int commonPrefixLength = 0;
        int maxCommonLength = Math.min(oldLines.length, newLines.length);
        while (commonPrefixLength < maxCommonLength
                && oldLines[commonPrefixLength].equals(newLines[commonPrefixLength])) {
            diffLines.add("  " + oldLines[commonPrefixLength++]);
        }
        int oldEnd = oldLines.length;
        int newEnd = newLines.length;
        var commonSuffixLines = new ArrayList<String>();
        while (oldEnd > commonPrefixLength
                && newEnd > commonPrefixLength
                && oldLines[oldEnd - 1].equals(newLines[newEnd - 1])) {
            commonSuffixLines.add("  " + oldLines[--oldEnd]);
            newEnd--;
        }
        diffLines.addAll(diffRange(oldLines, newLines, commonPrefixLength, oldEnd, newEnd));
        Collections.reverse(commonSuffixLines);
        diffLines.addAll(commonSuffixLines);
        return diffLines;
    }

    /// Returns the diff of two ranges of lines, based on their longest common subsequence.
    /// Both ranges start at index `rangeStart`.
    private static List<String> diffRange(
            String[] oldLines, String[] newLines, int rangeStart, int oldEnd, int newEnd) {
        var lcsLengths = new int[oldEnd - rangeStart + 1][newEnd - rangeStart + 1];
        boolean useLcs = (long) (oldEnd - rangeStart) * (newEnd - rangeStart) <= MAX_LINE_PAIRS;
        for (int oldIndex = oldEnd - rangeStart - 1; useLcs && oldIndex >= 0; oldIndex--) {
            for (int newIndex = newEnd - rangeStart - 1; newIndex >= 0; newIndex--) {
                lcsLengths[oldIndex][newIndex] =
                        oldLines[rangeStart + oldIndex].equals(newLines[rangeStart + newIndex])
                                ? lcsLengths[oldIndex + 1][newIndex + 1] + 1
                                : Math.max(
                                        lcsLengths[oldIndex + 1][newIndex],
                                        lcsLengths[oldIndex][newIndex + 1]);
            }
        }
        var diffLines = new ArrayList<String>();
        int oldIndex = 0;
        int newIndex = 0;
        while (oldIndex < oldEnd - rangeStart || newIndex < newEnd - rangeStart) {
            boolean bothHaveLinesLeft =
                    useLcs && oldIndex < oldEnd - rangeStart && newIndex < newEnd - rangeStart;
            if (bothHaveLinesLeft
                    && oldLines[rangeStart + oldIndex].equals(newLines[rangeStart + newIndex])) {
                diffLines.add("  " + oldLines[rangeStart + oldIndex++]);
                newIndex++;
            } else if (oldIndex < oldEnd - rangeStart
                    && (!bothHaveLinesLeft
                            || lcsLengths[oldIndex + 1][newIndex]
                                    >= lcsLengths[oldIndex][newIndex + 1])) {
                diffLines.add("- " + oldLines[rangeStart + oldIndex++]);
            } else {
                diffLines.add("+ " + newLines[rangeStart + newIndex++]);
            }
        }
        return diffLines;
    }
}
