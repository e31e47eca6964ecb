package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Environment;
import dev.ironwright.reports.StallMarks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A run of repeating actions, such as heartbeats, that can be collapsed into one row.
///
/// @param firstStepIndex the index of the first step
/// @param lastStepIndex the index of the last step, inclusive
/// @param actionNames the action names in one repetition
/// @param isBackground whether the steps only handle heartbeats, in any order
/// @param outcome the values that the steps lead to, or an empty string
public record RepeatedSteps(
        int firstStepIndex,
        int lastStepIndex,
        List<String> actionNames,
        boolean isBackground,
        String outcome) {

    private static final int MAX_PERIOD = 8;
    private static final int MIN_REPETITIONS = 3;
    private static final int MIN_STEP_COUNT = 10;

    public RepeatedSteps {
        actionNames = List.copyOf(actionNames);
    }

    public RepeatedSteps(
            int firstStepIndex, int lastStepIndex, List<String> actionNames, boolean isBackground) {
        this(firstStepIndex, lastStepIndex, actionNames, isBackground, "");
    }

    public RepeatedSteps(int firstStepIndex, int lastStepIndex, List<String> actionNames) {
        this(firstStepIndex, lastStepIndex, actionNames, false);
    }

    /// Returns the runs of repeated steps, in order. The trace's last step is never part of
    /// one.
    public static List<RepeatedSteps> findAll(List<StepRow> rows) {
        var stepActionNames =
                rows.stream().map(row -> row.title().replaceFirst("\\(.*| \\d+$", "")).toList();
        var repeatedRuns = new ArrayList<RepeatedSteps>();
        int startIndex = 1;
        while (startIndex < stepActionNames.size() - MIN_STEP_COUNT) {
            int period = bestPeriod(stepActionNames, startIndex);
            int runLength = repeatedLength(stepActionNames, startIndex, period);
            if (runLength >= MIN_STEP_COUNT && runLength / period >= MIN_REPETITIONS) {
                repeatedRuns.add(
                        new RepeatedSteps(
                                startIndex,
                                startIndex + runLength - 1,
                                stepActionNames.subList(startIndex, startIndex + period)));
                startIndex += runLength;
            } else {
                startIndex++;
            }
        }
        return repeatedRuns;
    }

    /// Returns the runs of lost packets and of ticks, without the steps that mark a stall, delimit
    /// a loop or end the trace.
    static List<RepeatedSteps> findEnvironmentRuns(DisplayedTrace shown) {
        int last = shown.trace().length() - 1;
        var marked =
                List.of(
                        shown.openingStateIndex(),
                        shown.stall().map(StallMarks::start).orElse(last),
                        shown.loopStartIndex().orElse(last) + 1,
                        last);
        var runs = new ArrayList<>(findTicks(shown.trace(), marked));
        if (shown.loopStartIndex().isPresent() || shown.stall().isPresent()) {
            runs.addAll(findRunsOf(Step.Drop.class, StepRow.LOSS_TITLE, shown.trace(), marked));
        }
        runs.sort(Comparator.comparingInt(RepeatedSteps::firstStepIndex));
        return runs;
    }

    /// Returns the runs of ticks, which exclude the marked steps.
    public static List<RepeatedSteps> findTicks(Trace trace, List<Integer> marked) {
        return findRunsOf(Step.Tick.class, "tick", trace, marked).stream()
                .map(it ->
                        new RepeatedSteps(
                                it.firstStepIndex,
                                it.lastStepIndex,
                                it.actionNames,
                                false,
                                describeClocks(trace.stateAt(it.lastStepIndex))))
                .toList();
    }

    /// Lists all clocks, also those that did not advance, because their difference is the skew.
    private static String describeClocks(GlobalState state) {
        var clocks = state.environment().map(Environment::clocks).orElse(Map.of());
        return state.hosts().stream()
                .flatMap(host ->
                        Stream.ofNullable(clocks.get(host.id()))
                                .map(clock -> host.id() + " at " + clock.tick()))
                .collect(Collectors.joining(", "));
    }

    private static List<RepeatedSteps> findRunsOf(
            Class<? extends Step> kind, String title, Trace trace, List<Integer> marked) {
        var runs = new ArrayList<RepeatedSteps>();
        int first = 1;
        for (int step = 1; step <= trace.length(); step++) {
            if (step == trace.length()
                    || marked.contains(step)
                    || !kind.isInstance(trace.transitions().get(step - 1).step())) {
                if (step - first >= MIN_REPETITIONS) {
                    runs.add(new RepeatedSteps(first, step - 1, List.of(title)));
                }
                first = step + 1;
            }
        }
        return runs;
    }

    boolean overlaps(RepeatedSteps other) {
        return contains(other.firstStepIndex) || other.contains(firstStepIndex);
    }

    /// Returns the length of the repeating pattern of action names that starts at
    /// `startIndex`. Of the possible lengths, chooses the one whose consecutive repetitions
    /// cover the most steps.
    private static int bestPeriod(List<String> stepActionNames, int startIndex) {
        int bestPeriod = 1;
        for (int period = 2; period <= MAX_PERIOD; period++) {
            if (repeatedLength(stepActionNames, startIndex, period)
                    > repeatedLength(stepActionNames, startIndex, bestPeriod)) {
                bestPeriod = period;
            }
        }
        return bestPeriod;
    }

    /// Returns how many steps, starting at `startIndex`, consist of whole repetitions of the first
    /// `period` steps.
    private static int repeatedLength(List<String> stepActionNames, int startIndex, int period) {
        int endIndex = startIndex + period;
        while (endIndex < stepActionNames.size() - 1
                && stepActionNames.get(endIndex).equals(stepActionNames.get(endIndex - period))) {
            endIndex++;
        }
        return (endIndex - startIndex) / period * period;
    }

    public boolean contains(int stepIndex) {
        return firstStepIndex <= stepIndex && stepIndex <= lastStepIndex;
    }

    /// Returns a title such as `13 × (Beat, Hear, Hear)` or `3 × tick: a0 at 2, b0 at 1`.
    public String title() {
        var joinedNames = String.join(", ", actionNames);
        if (isBackground) {
            return (lastStepIndex - firstStepIndex + 1) + " background steps: " + joinedNames;
        }
        return (lastStepIndex - firstStepIndex + 1) / actionNames.size()
                + " × "
                + (actionNames.size() == 1 ? joinedNames : "(" + joinedNames + ")")
                + (outcome.isEmpty() ? "" : ": " + outcome);
    }

    /// Returns the hosts that take these steps, separated by commas.
    public String joinedHostNames(List<StepRow> rows) {
        return rows.subList(firstStepIndex, lastStepIndex + 1).stream()
                .map(StepRow::hostName)
                .filter(host -> !host.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
