package dev.ironwright.workbench.trace.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Tracks which runs of repeated steps are collapsed. All are collapsed initially.
public final class StepFolding {

    private List<RepeatedSteps> repetitions = List.of();
    private List<RepeatedSteps> folded = List.of();
    private final Set<RepeatedSteps> unfolded = new HashSet<>();

    public void load(List<StepRow> rows) {
        repetitions = RepeatedSteps.findAll(rows);
        update();
    }

    public void clear() {
        repetitions = List.of();
        unfolded.clear();
        update();
    }

    /// What is shown as one.
    public List<RepeatedSteps> folded() {
        return folded;
    }

    /// Those among which this step is shown.
    public Optional<RepeatedSteps> foldedAt(int step) {
        return find(folded, step);
    }

    /// Those around this step that are shown one by one.
    public Optional<RepeatedSteps> unfoldedAt(int step) {
        return find(repetitions, step).filter(unfolded::contains);
    }

    private static Optional<RepeatedSteps> find(List<RepeatedSteps> candidates, int step) {
        return candidates.stream().filter(it -> it.contains(step)).findFirst();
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
        folded = repetitions.stream().filter(it -> !unfolded.contains(it)).toList();
    }

    /// The steps without those that are shown by the last of their repetition.
    public List<StepRow> visibleRows(List<StepRow> steps) {
        return folded.isEmpty()
                ? steps
                : steps.stream()
                        .filter(row ->
                                foldedAt(row.index())
                                        .filter(it -> it.last() != row.index())
                                        .isEmpty())
                        .toList();
    }
}
