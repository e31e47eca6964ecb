package dev.ironwright.workbench.trace;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.AbstractTraceSelection;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;
import dev.ironwright.workbench.trace.model.TraceDivergence;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/// Holds the second trace of a comparison. Its selected step follows that of the first trace.
final class ComparisonViewModel extends AbstractTraceSelection {

    private final BackgroundJob<Void> divergenceJob;
    private final BackgroundJob<Void> diagramJob;
    private final IntConsumer onStepSelected;
    private final ReadOnlyObjectWrapper<Map<String, String>> renamedHosts =
            new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> comparedTrace =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// @param onStepSelected receives the step that the user selects in the second trace
    ComparisonViewModel(Threads threads, IntConsumer onStepSelected) {
        divergenceJob = new BackgroundJob<>(threads);
        diagramJob = new BackgroundJob<>(threads);
        this.onStepSelected = onStepSelected;
    }

    ReadOnlyObjectProperty<Optional<DisplayedTrace>> comparedTraceProperty() {
        return comparedTrace.getReadOnlyProperty();
    }

    /// For each exchanged host of the second trace, its name in the first one.
    ReadOnlyObjectProperty<Map<String, String>> renamedHostsProperty() {
        return renamedHosts.getReadOnlyProperty();
    }

    /// Shows a second trace, and finds its first difference from the primary one.
    void showComparison(DisplayedTrace otherTrace, DisplayedTrace primaryTrace) {
        clear();
        var trace = otherTrace.trace();
        var instance = otherTrace.configuredModel().instance();
        endsInFailure.set(otherTrace.endsInFailure());
        stepRows.set(StepRow.rowsOf(trace, instance, Optional.of(otherTrace.outcome())));
        sequenceDiagram.set(otherTrace.draftDiagram());
        comparedTrace.set(Optional.of(otherTrace));
        divergenceJob.start(
                () -> TraceDivergence.between(primaryTrace, otherTrace),
                divergence -> {
                    renamedHosts.set(divergence.renamedHosts());
                    divergenceStepIndex.set(divergence.firstIndex().orElse(Integer.MAX_VALUE));
                });
        diagramJob.start(otherTrace::sequenceDiagram, sequenceDiagram::set);
    }

    /// Closes the comparison.
    void clear() {
        divergenceJob.discardRun();
        diagramJob.discardRun();
        comparedTrace.set(Optional.empty());
        divergenceStepIndex.set(-1);
        renamedHosts.set(Map.of());
        collapsedRuns.set(List.of());
        stepRows.set(List.of());
        sequenceDiagram.set(SequenceDiagram.EMPTY);
        selectedStateIndex.set(0);
        stateCards.set(List.of());
        packetLines.set(List.of());
    }

    /// Collapses these runs of repeated steps.
    void collapseRepetitions(List<RepeatedSteps> repetitions) {
        collapsedRuns.set(repetitions);
        selectClamped(selectedStateIndex.get());
    }

    /// Selects this step, or the last one if the trace is shorter.
    void selectClamped(int stepIndex) {
        comparedTrace
                .get()
                .ifPresent(it -> {
                    int stateIndex = Math.clamp(stepIndex, 0, lastStepIndex());
                    selectedStateIndex.set(stateIndex);
                    var states = it.trace().states();
                    var stateBefore = previousState(states);
                    stateCards.set(StateCard.cardsFor(stateBefore, states.get(stateIndex)));
                    packetLines.set(PacketLine.linesFor(stateBefore, states.get(stateIndex)));
                });
    }

    int lastStepIndex() {
        return Math.max(0, stepRows.get().size() - 1);
    }

    @Override
    public void selectState(int stateIndex) {
        if (stateIndex >= 0 && stateIndex <= lastStepIndex()) {
            onStepSelected.accept(stateIndex);
        }
    }

    /// Returns a trace's label, such as `paxos violates Agreement, 18 steps`. An inconclusive
    /// trace has no count, because its title may name the step at which a replay stopped.
    static String traceLabel(DisplayedTrace trace) {
        var label = trace.configuredModel().name() + " " + trace.title();
        return trace.outcome() == DisplayedTrace.TraceOutcome.INCONCLUSIVE
                ? label
                : label + ", " + TextFormat.formatCount(trace.trace().length() - 1L, "step");
    }
}
