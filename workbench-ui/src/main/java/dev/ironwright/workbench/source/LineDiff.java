package dev.ironwright.workbench.source;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Computes a line-based diff of two texts, with two lines of context.
final class LineDiff {

    private static final int AROUND = 2;

    /// Beyond this many pairs of lines, what differs is shown as one block.
    private static final long MOST = 4_000_000;

    private LineDiff() {}

    /// Lines that begin with `-` are only in the first text, those with `+` only in the second.
    static String of(String first, String second) {
        var lines = lines(first.split("\n", -1), second.split("\n", -1));
        var shown = new ArrayList<String>();
        int last = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (near(lines, i)) {
                if (i > last + 1) {
                    shown.add("…");
                }
                shown.add(lines.get(i));
                last = i;
            }
        }
        return String.join("\n", shown);
    }

    private static boolean near(List<String> lines, int place) {
        int end = Math.min(lines.size(), place + AROUND + 1);
        return lines.subList(Math.max(0, place - AROUND), end).stream()
                .anyMatch(line -> !line.startsWith(" "));
    }

    private static List<String> lines(String[] first, String[] second) {
        var lines = new ArrayList<String>();
        int head = 0;
        int most = Math.min(first.length, second.length);
        while (head < most && first[head].equals(second[head])) {
            lines.add("  " + first[head++]);
        }
        int i = first.length;
        int j = second.length;
        var tail = new ArrayList<String>();
        while (i > head && j > head && first[i - 1].equals(second[j - 1])) {
            tail.add("  " + first[--i]);
            j--;
        }
        lines.addAll(between(first, second, head, i, j));
        Collections.reverse(tail);
        lines.addAll(tail);
        return lines;
    }

    /// By the longest common subsequence of the lines from `from` to the two ends.
    private static List<String> between(String[] first, String[] second, int from, int i, int j) {
        var common = new int[i - from + 1][j - from + 1];
        boolean small = (long) (i - from) * (j - from) <= MOST;
        for (int a = i - from - 1; small && a >= 0; a--) {
            for (int b = j - from - 1; b >= 0; b--) {
                common[a][b] =
                        first[from + a].equals(second[from + b])
                                ? common[a + 1][b + 1] + 1
                                : Math.max(common[a + 1][b], common[a][b + 1]);
            }
        }
        var lines = new ArrayList<String>();
        int a = 0;
        int b = 0;
        while (a < i - from || b < j - from) {
            boolean both = small && a < i - from && b < j - from;
            if (both && first[from + a].equals(second[from + b])) {
                lines.add("  " + first[from + a++]);
                b++;
            } else if (a < i - from && (!both || common[a + 1][b] >= common[a][b + 1])) {
                lines.add("- " + first[from + a++]);
            } else {
                lines.add("+ " + second[from + b++]);
            }
        }
        return lines;
    }
}
