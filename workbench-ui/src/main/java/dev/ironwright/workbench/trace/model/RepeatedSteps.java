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

    private static final int LONGEST_ROUND = 8;
    private static final int FEWEST_ROUNDS = 3;
    private static final int FEWEST_STEPS = 10;

    public RepeatedSteps {
        actions = List.copyOf(actions);
    }

    /// The repetitions of a trace, in order. The last step is what a trace is about, and belongs to none.
    public static List<RepeatedSteps> in(List<StepRow> rows) {
        var names = rows.stream().map(row -> row.title().replaceFirst("\\(.*", "")).toList();
        var found = new ArrayList<RepeatedSteps>();
        int at = 1;
        while (at < names.size() - FEWEST_STEPS) {
            int round = round(names, at);
            int length = length(names, at, round);
            if (length >= FEWEST_STEPS && length / round >= FEWEST_ROUNDS) {
                found.add(new RepeatedSteps(at, at + length - 1, names.subList(at, at + round)));
                at += length;
            } else {
                at++;
            }
        }
        return found;
    }

    /// The length of the round that is repeated longest from here on.
    private static int round(List<String> names, int from) {
        int best = 1;
        for (int round = 2; round <= LONGEST_ROUND; round++) {
            if (length(names, from, round) > length(names, from, best)) {
                best = round;
            }
        }
        return best;
    }

    /// How many steps whole rounds of this length take from here on.
    private static int length(List<String> names, int from, int round) {
        int to = from + round;
        while (to < names.size() - 1 && names.get(to).equals(names.get(to - round))) {
            to++;
        }
        return (to - from) / round * round;
    }

    public boolean contains(int step) {
        return first <= step && step <= last;
    }

    /// Such as `20 × Beat`, or `13 × (Beat, Hear, Hear)`.
    public String title() {
        var round = String.join(", ", actions);
        return (last - first + 1) / actions.size()
                + " × "
                + (actions.size() == 1 ? round : "(" + round + ")");
    }

    /// Whose steps these are.
    public String hosts(List<StepRow> rows) {
        return rows.subList(first, last + 1).stream()
                .map(StepRow::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
