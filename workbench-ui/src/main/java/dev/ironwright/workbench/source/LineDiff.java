package dev.ironwright.workbench.source;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Computes a line-based diff of two texts, with two lines of context.
final class LineDiff {

    private static final int CONTEXT_LINES = 2;

    /// Above this many pairs of lines, the changed region is shown as one block.
    private static final long MAX_LINE_PAIRS = 4_000_000;

    private LineDiff() {}

    /// Lines that begin with `-` are only in the first text, those with `+` only in the second.
    static String of(String first, String second) {
        var lines = diff(first.split("\n", -1), second.split("\n", -1));
        var output = new ArrayList<String>();
        int last = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (isNearChange(lines, i)) {
                if (i > last + 1) {
                    output.add("…");
                }
                output.add(lines.get(i));
                last = i;
            }
        }
        return String.join("\n", output);
    }

    private static boolean isNearChange(List<String> lines, int index) {
        int end = Math.min(lines.size(), index + CONTEXT_LINES + 1);
        return lines.subList(Math.max(0, index - CONTEXT_LINES), end).stream()
                .anyMatch(line -> !line.startsWith(" "));
    }

    private static List<String> diff(String[] first, String[] second) {
        var lines = new ArrayList<String>();
        int prefix = 0;
        int maxCommon = Math.min(first.length, second.length);
        while (prefix < maxCommon && first[prefix].equals(second[prefix])) {
            lines.add("  " + first[prefix++]);
        }
        int i = first.length;
        int j = second.length;
        var suffix = new ArrayList<String>();
        while (i > prefix && j > prefix && first[i - 1].equals(second[j - 1])) {
            suffix.add("  " + first[--i]);
            j--;
        }
        lines.addAll(diffRange(first, second, prefix, i, j));
        Collections.reverse(suffix);
        lines.addAll(suffix);
        return lines;
    }

    /// Returns the diff of two ranges of lines, based on their longest common subsequence.
    /// Both ranges start at index `from`.
    private static List<String> diffRange(
            String[] first, String[] second, int from, int firstEnd, int secondEnd) {
        var lcsLengths = new int[firstEnd - from + 1][secondEnd - from + 1];
        boolean useLcs = (long) (firstEnd - from) * (secondEnd - from) <= MAX_LINE_PAIRS;
        for (int firstIndex = firstEnd - from - 1; useLcs && firstIndex >= 0; firstIndex--) {
            for (int secondIndex = secondEnd - from - 1; secondIndex >= 0; secondIndex--) {
                lcsLengths[firstIndex][secondIndex] =
                        first[from + firstIndex].equals(second[from + secondIndex])
                                ? lcsLengths[firstIndex + 1][secondIndex + 1] + 1
                                : Math.max(
                                        lcsLengths[firstIndex + 1][secondIndex],
                                        lcsLengths[firstIndex][secondIndex + 1]);
            }
        }
        var lines = new ArrayList<String>();
        int firstIndex = 0;
        int secondIndex = 0;
        while (firstIndex < firstEnd - from || secondIndex < secondEnd - from) {
            boolean bothRemain =
                    useLcs && firstIndex < firstEnd - from && secondIndex < secondEnd - from;
            if (bothRemain && first[from + firstIndex].equals(second[from + secondIndex])) {
                lines.add("  " + first[from + firstIndex++]);
                secondIndex++;
            } else if (firstIndex < firstEnd - from
                    && (!bothRemain
                            || lcsLengths[firstIndex + 1][secondIndex]
                                    >= lcsLengths[firstIndex][secondIndex + 1])) {
                lines.add("- " + first[from + firstIndex++]);
            } else {
                lines.add("+ " + second[from + secondIndex++]);
            }
        }
        return lines;
    }
}
