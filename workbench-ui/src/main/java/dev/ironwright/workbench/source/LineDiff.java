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

    /// Diffs the lines from index `from` to each text's end index, using their longest common
    /// subsequence.
    private static List<String> diffRange(
            String[] first, String[] second, int from, int firstEnd, int secondEnd) {
        var common = new int[firstEnd - from + 1][secondEnd - from + 1];
        boolean useLcs = (long) (firstEnd - from) * (secondEnd - from) <= MAX_LINE_PAIRS;
        for (int a = firstEnd - from - 1; useLcs && a >= 0; a--) {
            for (int b = secondEnd - from - 1; b >= 0; b--) {
                common[a][b] =
                        first[from + a].equals(second[from + b])
                                ? common[a + 1][b + 1] + 1
                                : Math.max(common[a + 1][b], common[a][b + 1]);
            }
        }
        var lines = new ArrayList<String>();
        int a = 0;
        int b = 0;
        while (a < firstEnd - from || b < secondEnd - from) {
            boolean bothRemain = useLcs && a < firstEnd - from && b < secondEnd - from;
            if (bothRemain && first[from + a].equals(second[from + b])) {
                lines.add("  " + first[from + a++]);
                b++;
            } else if (a < firstEnd - from
                    && (!bothRemain || common[a + 1][b] >= common[a][b + 1])) {
                lines.add("- " + first[from + a++]);
            } else {
                lines.add("+ " + second[from + b++]);
            }
        }
        return lines;
    }
}
