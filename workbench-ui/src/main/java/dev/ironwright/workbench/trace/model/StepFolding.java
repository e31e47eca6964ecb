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

    /// Returns the collapsed runs.
    public List<RepeatedSteps> folded() {
        return folded;
    }

    /// Returns the collapsed run that contains this step, if any.
    public Optional<RepeatedSteps> foldedAt(int step) {
        return find(folded, step);
    }

    /// Returns the expanded run that contains this step, if any.
    public Optional<RepeatedSteps> unfoldedAt(int step) {
        return find(repetitions, step).filter(unfolded::contains);
    }

    private static Optional<RepeatedSteps> find(List<RepeatedSteps> candidates, int step) {
        return candidates.stream().filter(it -> it.contains(step)).findFirst();
    }

    /// Expands a run, and returns false if it was already expanded.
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

    /// Returns the rows to display. A collapsed run is represented by its last step.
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
