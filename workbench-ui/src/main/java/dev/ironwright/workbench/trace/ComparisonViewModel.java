package dev.ironwright.workbench.trace;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequencer;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.AbstractTraceSelection;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.Divergence;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/// Holds the second trace of a comparison. Its selected step follows that of the first trace.
final class ComparisonViewModel extends AbstractTraceSelection {

    private final BackgroundJob<Void> job;
    private final IntConsumer onSelect;
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> comparedTrace =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// @param onSelect receives the step that the user selects in the second trace
    ComparisonViewModel(Threads threads, IntConsumer onSelect) {
        job = new BackgroundJob<>(threads);
        this.onSelect = onSelect;
    }

    ReadOnlyObjectProperty<Optional<DisplayedTrace>> comparedTraceProperty() {
        return comparedTrace.getReadOnlyProperty();
    }

    /// Shows a second trace, and finds its first difference from the primary one.
    void show(DisplayedTrace otherTrace, DisplayedTrace primary) {
        clear();
        var trace = otherTrace.trace();
        var instance = otherTrace.subject().instance();
        failing.set(otherTrace.endsInFailure());
        steps.set(StepRow.of(trace, instance, Optional.of(otherTrace.ending())));
        sequence.set(Sequencer.of(trace, instance).looping(otherTrace.loop()));
        comparedTrace.set(Optional.of(otherTrace));
        job.start(
                () -> Divergence.of(primary, otherTrace),
                index -> divergence.set(index.orElse(Integer.MAX_VALUE)));
    }

    /// Closes the comparison.
    void clear() {
        job.discard();
        comparedTrace.set(Optional.empty());
        divergence.set(-1);
        folded.set(List.of());
        steps.set(List.of());
        sequence.set(Sequence.EMPTY);
        selected.set(0);
        cards.set(List.of());
        network.set(List.of());
    }

    /// Collapses these runs of repeated steps.
    void fold(List<RepeatedSteps> repetitions) {
        folded.set(repetitions);
        selectClamped(selected.get());
    }

    /// Selects this step, or the last one if the trace is shorter.
    void selectClamped(int step) {
        comparedTrace
                .get()
                .ifPresent(it -> {
                    int index = Math.clamp(step, 0, last());
                    selected.set(index);
                    var states = it.trace().states();
                    var before = previousState(states);
                    cards.set(StateCard.of(before, states.get(index)));
                    network.set(PacketLine.of(before, states.get(index)));
                });
    }

    int last() {
        return Math.max(0, steps.get().size() - 1);
    }

    @Override
    public void select(int state) {
        if (state >= 0 && state <= last()) {
            onSelect.accept(state);
        }
    }
}
