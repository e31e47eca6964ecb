package dev.ironwright.workbench.trace.model;

import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Tracks which runs of repeated steps are collapsed. All are collapsed initially.
public final class StepFolding {

    private List<RepeatedSteps> repeatedRuns = List.of();
    private List<RepeatedSteps> collapsedRuns = List.of();
    private final Set<RepeatedSteps> expandedRuns = new HashSet<>();

    /// Repeated actions stay expanded in a lasso or a stall, whose repetitions are the point.
    public void findRuns(DisplayedTrace trace, List<StepRow> rows) {
        boolean repeats = trace.loopStartIndex().isPresent() || trace.stall().isPresent();
        var environmentRuns = RepeatedSteps.findEnvironmentRuns(trace);
        var runs = new ArrayList<>(environmentRuns);
        if (!repeats) {
            runs.addAll(
                    Values.filter(
                            RepeatedSteps.findAll(rows),
                            it -> environmentRuns.stream().noneMatch(it::overlaps)));
        }
        runs.sort(Comparator.comparingInt(RepeatedSteps::firstStepIndex));
        repeatedRuns = List.copyOf(runs);
        updateCollapsedRuns();
    }

    public void clear() {
        repeatedRuns = List.of();
        expandedRuns.clear();
        updateCollapsedRuns();
    }

    /// Returns the collapsed runs.
    public List<RepeatedSteps> collapsedRuns() {
        return collapsedRuns;
    }

    /// Returns the collapsed run that contains this step, if any.
    public Optional<RepeatedSteps> collapsedRunAt(int stepIndex) {
        return findRunContaining(collapsedRuns, stepIndex);
    }

    /// Returns the expanded run that contains this step, if any.
    public Optional<RepeatedSteps> expandedRunAt(int stepIndex) {
        return findRunContaining(repeatedRuns, stepIndex).filter(expandedRuns::contains);
    }

    private static Optional<RepeatedSteps> findRunContaining(
            List<RepeatedSteps> runs, int stepIndex) {
        return runs.stream().filter(it -> it.contains(stepIndex)).findFirst();
    }

    /// Expands a run, and returns false if it was already expanded.
    public boolean expandRun(RepeatedSteps repeatedRun) {
        boolean wasCollapsed = expandedRuns.add(repeatedRun);
        updateCollapsedRuns();
        return wasCollapsed;
    }

    public void collapseRun(RepeatedSteps repeatedRun) {
        expandedRuns.remove(repeatedRun);
        updateCollapsedRuns();
    }

    private void updateCollapsedRuns() {
        collapsedRuns = repeatedRuns.stream().filter(it -> !expandedRuns.contains(it)).toList();
    }

    /// Returns the rows to display. A collapsed run is represented by its last step.
    public List<StepRow> visibleRows(List<StepRow> stepRows) {
        return collapsedRuns.isEmpty()
                ? stepRows
                : stepRows.stream()
                        .filter(row ->
                                collapsedRunAt(row.stateIndex())
                                        .filter(it -> it.lastStepIndex() != row.stateIndex())
                                        .isEmpty())
                        .toList();
    }
}
