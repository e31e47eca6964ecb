package dev.ironwright.workbench.trace.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Tracks which runs of repeated steps are collapsed. All are collapsed initially.
public final class StepFolding {

    private List<RepeatedSteps> all = List.of();
    private List<RepeatedSteps> folded = List.of();
    private final Set<RepeatedSteps> unfolded = new HashSet<>();

    public void begin(List<StepRow> rows) {
        all = RepeatedSteps.in(rows);
        update();
    }

    public void clear() {
        all = List.of();
        unfolded.clear();
        update();
    }

    /// What is shown as one.
    public List<RepeatedSteps> folded() {
        return folded;
    }

    /// Those among which this step is shown.
    public Optional<RepeatedSteps> at(int step) {
        return find(folded, step);
    }

    /// Those around this step that are shown one by one.
    public Optional<RepeatedSteps> unfoldedAt(int step) {
        return find(all, step).filter(unfolded::contains);
    }

    private static Optional<RepeatedSteps> find(List<RepeatedSteps> among, int step) {
        return among.stream().filter(it -> it.contains(step)).findFirst();
    }

    /// Shows them one by one; says false when they were shown so before.
    public boolean unfold(RepeatedSteps repetition) {
        boolean changed = unfolded.add(repetition);
        update();
        return changed;
    }

    public void fold(RepeatedSteps repetition) {
        unfolded.remove(repetition);
        update();
    }

    private void update() {
        folded = all.stream().filter(it -> !unfolded.contains(it)).toList();
    }

    /// The steps without those that are shown by the last of their repetition.
    public List<StepRow> shown(List<StepRow> steps) {
        return folded.isEmpty()
                ? steps
                : steps.stream()
                        .filter(row ->
                                at(row.index()).filter(it -> it.last() != row.index()).isEmpty())
                        .toList();
    }
}
