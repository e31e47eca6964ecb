package dev.ironwright.protocols.generator.internal.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A difference between two lists: a range of the old list, and the range that replaces it.
record Hunk(int oldBegin, int oldEnd, int newBegin, int newEnd) {

    /// Lists with more pairs of elements count as entirely different, to limit memory.
    private static final long MAX_PAIRS = 25_000_000;

    /// Returns the ranges outside a longest common subsequence, in order.
    static <T> List<Hunk> between(List<T> oldItems, List<T> newItems) {
        if ((long) oldItems.size() * newItems.size() > MAX_PAIRS) {
            return List.of(new Hunk(0, oldItems.size(), 0, newItems.size()));
        }
        var lengths = commonLengthsOfSuffixes(oldItems, newItems);
        var hunks = new ArrayList<Hunk>();
        int oldBegin = 0;
        int newBegin = 0;
        for (int i = 0, j = 0; i < oldItems.size() && j < newItems.size(); ) {
            if (oldItems.get(i).equals(newItems.get(j))) {
                hunks.add(new Hunk(oldBegin, i, newBegin, j));
                oldBegin = ++i;
                newBegin = ++j;
            } else if (lengths[i + 1][j] >= lengths[i][j + 1]) {
                i++;
            } else {
                j++;
            }
        }
        hunks.add(new Hunk(oldBegin, oldItems.size(), newBegin, newItems.size()));
        hunks.removeIf(hunk -> hunk.oldSize() == 0 && hunk.newSize() == 0);
        return hunks;
    }

    private static <T> int[][] commonLengthsOfSuffixes(List<T> oldItems, List<T> newItems) {
        var lengths = new int[oldItems.size() + 1][newItems.size() + 1];
        for (int i = oldItems.size() - 1; i >= 0; i--) {
            for (int j = newItems.size() - 1; j >= 0; j--) {
                lengths[i][j] =
                        oldItems.get(i).equals(newItems.get(j))
                                ? lengths[i + 1][j + 1] + 1
                                : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
            }
        }
        return lengths;
    }

    /// Maps each element that is gone to the element that took its position, if that is clear.
    static Map<String, String> replacements(List<String> oldItems, List<String> newItems) {
        var replacements = new HashMap<String, String>();
        for (var hunk : between(oldItems, newItems)) {
            for (int i = 0; hunk.oldSize() == hunk.newSize() && i < hunk.oldSize(); i++) {
                replacements.put(oldItems.get(hunk.oldBegin + i), newItems.get(hunk.newBegin + i));
            }
        }
        newItems.forEach(replacements::remove);
        return replacements;
    }

    int oldSize() {
        return oldEnd - oldBegin;
    }

    int newSize() {
        return newEnd - newBegin;
    }

    Hunk shiftedBy(int oldOffset, int newOffset) {
        return new Hunk(
                oldBegin + oldOffset, oldEnd + oldOffset, newBegin + newOffset, newEnd + newOffset);
    }
}
