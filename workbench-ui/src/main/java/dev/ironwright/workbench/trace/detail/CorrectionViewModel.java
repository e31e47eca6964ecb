package dev.ironwright.workbench.trace.detail;

import dev.ironwright.operations.code.Correction;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Compares the trace of a seeded bug with the corrected model, on request.
public final class CorrectionViewModel {
    private final BackgroundJob<Void> job;
    private final ObjectProperty<Optional<DisplayedTrace>> offeredTrace =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObservableValue<Boolean> isOffered = offeredTrace.map(Optional::isPresent);
    private final ReadOnlyObjectWrapper<Optional<Correction>> result =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper status = new ReadOnlyStringWrapper("");

    CorrectionViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    public ObservableValue<Boolean> isOffered() {
        return isOffered;
    }

    public ReadOnlyObjectProperty<Optional<Correction>> resultProperty() {
        return result.getReadOnlyProperty();
    }

    /// The progress or the result as a sentence; empty before the first request.
    public ReadOnlyStringProperty statusProperty() {
        return status.getReadOnlyProperty();
    }

    void offer(Optional<DisplayedTrace> trace) {
        job.discardRun();
        result.set(Optional.empty());
        status.set("");
        offeredTrace.set(
                trace.filter(it ->
                        it.outcome() != DisplayedTrace.TraceOutcome.NOT_INDUCTIVE
                                && Correction.isOffered(it.configuredModel().loadedModel())));
    }

    /// Replays the trace, unless that has been done.
    ///
    /// @param onRejected receives the index of the first state that the correction rejects
    /// @param onReplayed receives the corrected model's trace
    public void compare(IntConsumer onRejected, Consumer<DisplayedTrace> onReplayed) {
        if (offeredTrace.get().isEmpty()) {
            return;
        }
        var shown = offeredTrace.get().get();
        var variant = shown.configuredModel();
        Consumer<Optional<Correction>> finish =
                correction -> {
                    result.set(correction);
                    status.set(
                            correction
                                    .map(Correction::describe)
                                    .orElse(
                                            "No comparison: the trace leaves the bounds, or the"
                                                    + " corrected model fails."));
                    correction.ifPresent(it -> {
                        it.rejectedIndex().ifPresent(onRejected);
                        onReplayed.accept(display(it, variant));
                    });
                };
        if (result.get().isPresent()) {
            finish.accept(result.get());
        } else {
            status.set("Replaying the trace in the corrected model…");
            job.start(
                    () -> Correction.of(variant.loadedModel(), variant.instance(), shown.trace()),
                    finish);
        }
    }

    private static DisplayedTrace display(Correction correction, ConfiguredModel variant) {
        var model =
                new ConfiguredModel(
                        correction.model().name(),
                        correction.model(),
                        correction.instance(),
                        variant.searchPlan(),
                        "");
        return new DisplayedTrace(
                model,
                correction.trace(),
                DisplayedTrace.TraceOutcome.INCONCLUSIVE,
                "(corrected)",
                correction.describe(),
                Optional.empty());
    }
}
