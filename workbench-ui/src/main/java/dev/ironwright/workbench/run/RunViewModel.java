package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.workbench.run.RunState.Phase;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.Optional;

/// Starts, pauses and stops one search at a time, and exposes its progress and result.
public final class RunViewModel {

    private final Services.Check check;
    private final BackgroundJob<Progress.Snapshot> job;
    private final ReadOnlyObjectWrapper<RunState> state =
            new ReadOnlyObjectWrapper<>(new RunState.Idle());
    private final ReadOnlyObjectWrapper<Optional<LivenessReport>> result =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanBinding running =
            Bindings.createBooleanBinding(() -> state.get().running(), state);
    private final BooleanBinding paused =
            Bindings.createBooleanBinding(() -> phase(state.get()) == Phase.PAUSED, state);
    private final ReadOnlyBooleanWrapper outdated = new ReadOnlyBooleanWrapper();
    private final SearchHistory history = new SearchHistory();
    private boolean sourceEdited;
    private boolean optionsChanged;

    public RunViewModel(Services.Check check, Threads threads) {
        this.check = check;
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<RunState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// The result of the last search. It is set before the state changes to finished.
    public ReadOnlyObjectProperty<Optional<LivenessReport>> resultProperty() {
        return result.getReadOnlyProperty();
    }

    /// True while the search goes on, paused or not.
    public BooleanBinding running() {
        return running;
    }

    /// True while the search waits to be resumed.
    public BooleanBinding paused() {
        return paused;
    }

    /// True when the model, its bounds or the options were changed after the run.
    public ReadOnlyBooleanProperty outdatedProperty() {
        return outdated.getReadOnlyProperty();
    }

    /// Returns the search's statistics over time. They change only when the state does.
    public SearchHistory history() {
        return history;
    }

    /// Starts a search, unless one is running.
    public void start(Subject subject) {
        if (state.get().running()) {
            return;
        }
        history.clear();
        resetOutdated();
        state.set(new RunState.Running(subject, Phase.ACTIVE, Optional.empty()));
        job.start(
                (control, progress) ->
                        check.check(subject.request(), control, BackgroundJob.snapshots(progress)),
                this::show,
                report -> {
                    history.addFinal(report.report().census());
                    result.set(Optional.of(report));
                    state.set(new RunState.Finished(subject, report.report(), latestProgress()));
                },
                thrown -> state.set(new RunState.Crashed(subject, thrown)));
    }

    /// Pauses a running search, or resumes a paused one.
    public void togglePause() {
        if (!(state.get() instanceof RunState.Running(var subject, var phase, var latest))) {
            return;
        }
        switch (phase) {
            case ACTIVE -> {
                job.control().pause();
                state.set(new RunState.Running(subject, Phase.PAUSED, latest));
            }
            case PAUSED -> {
                job.control().resume();
                state.set(new RunState.Running(subject, Phase.ACTIVE, latest));
            }
            case STOPPING -> {}
        }
    }

    /// Asks the search to stop. It still reports a partial verdict.
    public void stop() {
        if (state.get() instanceof RunState.Running(var subject, _, var latest)) {
            job.control().stop();
            state.set(new RunState.Running(subject, Phase.STOPPING, latest));
        }
    }

    /// Discards the last result when another model is opened. A running search is unaffected.
    public void clearResult() {
        if (!state.get().running()) {
            resetOutdated();
            history.clear();
            state.set(new RunState.Idle());
        }
    }

    /// Records that the source has been edited since the search.
    public void markOutdated() {
        sourceEdited = true;
        updateOutdated();
    }

    /// Marks the result as outdated while the form's command differs from the one that was
    /// run.
    public void commandChanged(String modelNameOrPath, String command) {
        optionsChanged =
                state.get()
                        .subjectOfRun()
                        .filter(subject -> subject.modelNameOrPath().equals(modelNameOrPath))
                        .filter(subject -> !subject.command().equals(command))
                        .isPresent();
        updateOutdated();
    }

    private void resetOutdated() {
        sourceEdited = false;
        optionsChanged = false;
        outdated.set(false);
    }

    private void updateOutdated() {
        outdated.set((sourceEdited || optionsChanged) && !(state.get() instanceof RunState.Idle));
    }

    private Optional<Progress.Snapshot> latestProgress() {
        return state.get() instanceof RunState.Running(_, _, var snapshot)
                ? snapshot
                : Optional.empty();
    }

    private static Phase phase(RunState state) {
        return state instanceof RunState.Running(_, var phase, _) ? phase : Phase.ACTIVE;
    }

    private void show(Progress.Snapshot snapshot) {
        if (state.get() instanceof RunState.Running(var subject, var phase, _)) {
            history.add(snapshot.census());
            state.set(new RunState.Running(subject, phase, Optional.of(snapshot)));
        }
    }
}
