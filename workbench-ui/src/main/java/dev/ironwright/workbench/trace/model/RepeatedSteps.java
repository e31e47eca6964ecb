package dev.ironwright.workbench.trace.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A run of repeating actions, such as heartbeats, that can be collapsed into one row.
///
/// @param first the index of the first step
/// @param last the index of the last step, inclusive
/// @param actions the action names in one repetition
public record RepeatedSteps(int first, int last, List<String> actions) {

    private static final int MAX_PERIOD = 8;
    private static final int MIN_REPETITIONS = 3;
    private static final int MIN_STEPS = 10;

    public RepeatedSteps {
        actions = List.copyOf(actions);
    }

    /// Returns the runs of repeated steps, in order. The trace's last step is never part of
    /// one.
    public static List<RepeatedSteps> findAll(List<StepRow> rows) {
        var names = rows.stream().map(row -> row.title().replaceFirst("\\(.*", "")).toList();
        var runs = new ArrayList<RepeatedSteps>();
        int start = 1;
        while (start < names.size() - MIN_STEPS) {
            int period = bestPeriod(names, start);
            int length = repeatedLength(names, start, period);
            if (length >= MIN_STEPS && length / period >= MIN_REPETITIONS) {
                runs.add(
                        new RepeatedSteps(
                                start, start + length - 1, names.subList(start, start + period)));
                start += length;
            } else {
                start++;
            }
        }
        return runs;
    }

    /// Finds the block of steps, starting at `from`, whose consecutive repetitions cover the
    /// most steps. Returns the length of that block.
    private static int bestPeriod(List<String> names, int from) {
        int best = 1;
        for (int period = 2; period <= MAX_PERIOD; period++) {
            if (repeatedLength(names, from, period) > repeatedLength(names, from, best)) {
                best = period;
            }
        }
        return best;
    }

    /// Returns how many steps, starting at `from`, consist of whole repetitions of the first
    /// `period` steps.
    private static int repeatedLength(List<String> names, int from, int period) {
        int to = from + period;
        while (to < names.size() - 1 && names.get(to).equals(names.get(to - period))) {
            to++;
        }
        return (to - from) / period * period;
    }

    public boolean contains(int step) {
        return first <= step && step <= last;
    }

    /// Returns a title such as `20 × Beat` or `13 × (Beat, Hear, Hear)`.
    public String title() {
        var names = String.join(", ", actions);
        return (last - first + 1) / actions.size()
                + " × "
                + (actions.size() == 1 ? names : "(" + names + ")");
    }

    /// Returns the hosts that take these steps, separated by commas.
    public String hosts(List<StepRow> rows) {
        return rows.subList(first, last + 1).stream()
                .map(StepRow::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
