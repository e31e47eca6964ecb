package dev.ironwright.reports.overview;

import dev.ironwright.explorer.Step;
import dev.ironwright.reports.flow.ValuePath;
import dev.ironwright.reports.overview.ViewField.View;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// Selects the steps that an overview shows unfolded.
///
/// In a trace of up to 20 steps, only runs of three or more ticks are folded. In a longer one, the
/// key steps are the suspects, the last step, the steps that mark a stall or a loop, and the latest
/// 30 milestones. These are crashes, restarts, partitions, healings, steps that
/// [remove data][FieldChange#isLoss], and changes of a view, a role or a list's length.
final class KeySteps {

    /// Rows of this many steps fit on the screen.
    private static final int MAX_UNFOLDED_STEPS = 20;

    /// Only the latest milestones are unfolded, because they are nearest to the violation.
    private static final int MAX_MILESTONES = 30;

    /// A fold takes a row itself, so a shorter run of ticks would save almost nothing.
    private static final int MIN_FOLDED_TICKS = 3;

    private KeySteps() {}

    /// Returns the indices of the key steps. Runs of ticks never count.
    ///
    /// @param required the suspects, and the steps that mark a stall or delimit a loop
    static BitSet select(List<OverviewStep> steps, List<View> views, BitSet required) {
        var selected = withoutTickRuns(steps);
        if (selected.cardinality() > MAX_UNFOLDED_STEPS) {
            selected.clear();
            IntStream.iterate(steps.size() - 1, i -> i >= 0, i -> i - 1)
                    .filter(i -> isEvent(steps.get(i)) || isMilestone(steps, views, i))
                    .limit(MAX_MILESTONES)
                    .forEach(selected::set);
        }
        selected.or(required);
        return selected;
    }

    private static BitSet withoutTickRuns(List<OverviewStep> steps) {
        var kept = new BitSet();
        int runStart = 0;
        for (int i = 0; i <= steps.size(); i++) {
            if (i == steps.size() || !(steps.get(i).step() instanceof Step.Tick)) {
                kept.set(
                        i - runStart >= MIN_FOLDED_TICKS ? i : runStart,
                        Math.min(i + 1, steps.size()));
                runStart = i + 1;
            }
        }
        return kept;
    }

    private static boolean isEvent(OverviewStep step) {
        return switch (step.step()) {
            case Step.Crash _,
                    Step.Restart _,
                    Step.Partition _,
                    Step.Heal _,
                    Step.Reset _,
                    Step.Close _ ->
                    true;
            default -> !step.losses().isEmpty();
        };
    }

    /// Returns whether a host enters another view, changes its role, or changes a log's length.
    private static boolean isMilestone(List<OverviewStep> steps, List<View> views, int index) {
        var step = steps.get(index);
        var previousView =
                step.previous().isPresent() ? views.get(step.previous().getAsInt()) : View.NONE;
        return step.changes().stream()
                .filter(it -> !it.owner().equals(ValuePath.GHOST))
                .anyMatch(it ->
                        it.after() instanceof Enum
                                || it.resizesList()
                                || !views.get(index).equals(previousView));
    }
}
