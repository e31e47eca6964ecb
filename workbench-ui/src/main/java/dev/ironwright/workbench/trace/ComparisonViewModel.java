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
    private final IntConsumer select;
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> shown =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// @param select told which step the user selects here
    ComparisonViewModel(Threads threads, IntConsumer select) {
        job = new BackgroundJob<>(threads);
        this.select = select;
    }

    ReadOnlyObjectProperty<Optional<DisplayedTrace>> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /// Shows an execution beside another, and finds where they differ.
    void show(DisplayedTrace other, DisplayedTrace beside) {
        clear();
        var trace = other.trace();
        var instance = other.subject().instance();
        failing.set(other.endsBadly());
        steps.set(StepRow.of(trace, instance, Optional.of(other.ending())));
        sequence.set(Sequencer.of(trace, instance).looping(other.loop()));
        shown.set(Optional.of(other));
        job.start(
                () -> Divergence.of(beside, other),
                at -> divergence.set(at.orElse(Integer.MAX_VALUE)));
    }

    /// Shows nothing.
    void clear() {
        job.drop();
        shown.set(Optional.empty());
        divergence.set(-1);
        folded.set(List.of());
        steps.set(List.of());
        sequence.set(Sequence.EMPTY);
        selected.set(0);
        cards.set(List.of());
        network.set(List.of());
    }

    /// Shows these repeated steps as one.
    void fold(List<RepeatedSteps> repeated) {
        folded.set(repeated);
        follow(selected.get());
    }

    /// Stands on this step, or on the last one when there is none such.
    void follow(int step) {
        shown.get()
                .ifPresent(it -> {
                    int at = Math.clamp(step, 0, last());
                    selected.set(at);
                    var states = it.trace().states();
                    var before = before(states);
                    cards.set(StateCard.of(before, states.get(at)));
                    network.set(PacketLine.of(before, states.get(at)));
                });
    }

    int last() {
        return Math.max(0, steps.get().size() - 1);
    }

    @Override
    public void select(int state) {
        if (state >= 0 && state <= last()) {
            select.accept(state);
        }
    }
}
