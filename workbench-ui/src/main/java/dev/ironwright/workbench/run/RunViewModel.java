package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.operations.check.SymmetryHint;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.run.RunState.Phase;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// Starts, pauses and stops one search at a time, and exposes its progress and result.
public final class RunViewModel {

    private final BackendServices.CheckService checkService;
    private final BackgroundJob<Progress.Snapshot> searchJob;
    private final ReadOnlyObjectWrapper<RunState> runState =
            new ReadOnlyObjectWrapper<>(new RunState.Idle());
    private final ReadOnlyObjectWrapper<Optional<LivenessReport>> lastReport =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<Stall>> suspicions =
            new ReadOnlyObjectWrapper<>(List.of());
    private final BooleanBinding isRunning =
            Bindings.createBooleanBinding(() -> runState.get().isRunning(), runState);
    private final BooleanBinding isPaused =
            Bindings.createBooleanBinding(() -> phaseOf(runState.get()) == Phase.PAUSED, runState);
    private final ReadOnlyBooleanWrapper isResultOutdated = new ReadOnlyBooleanWrapper();
    private final SearchHistory searchHistory = new SearchHistory();
    private final LongSearch longSearch = new LongSearch();
    private SymmetryHint symmetryHint = SymmetryHint.none();
    private Optional<String> symmetrySaving = Optional.empty();
    private boolean sourceEdited;
    private boolean optionsChanged;

    public RunViewModel(BackendServices.CheckService checkService, Threads threads) {
        this.checkService = checkService;
        searchJob = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<RunState> stateProperty() {
        return runState.getReadOnlyProperty();
    }

    /// The result of the last search. It is set before the state changes to finished.
    public ReadOnlyObjectProperty<Optional<LivenessReport>> lastReportProperty() {
        return lastReport.getReadOnlyProperty();
    }

    /// The stalls that the running search has suspected so far. Its report supersedes them.
    public ReadOnlyObjectProperty<List<Stall>> suspicionsProperty() {
        return suspicions.getReadOnlyProperty();
    }

    /// True while the search goes on, paused or not.
    public BooleanBinding isRunning() {
        return isRunning;
    }

    /// True while the search waits to be resumed.
    public BooleanBinding isPaused() {
        return isPaused;
    }

    /// True when the model, its bounds or the options were changed after the run.
    public ReadOnlyBooleanProperty resultOutdatedProperty() {
        return isResultOutdated.getReadOnlyProperty();
    }

    /// Returns the search's statistics over time. They change only when the state does.
    public SearchHistory searchHistory() {
        return searchHistory;
    }

    /// Returns what symmetry reduction would save in the running search, if that is worth showing.
    /// It changes only when the state does.
    Optional<String> symmetrySaving() {
        return symmetrySaving;
    }

    public LongSearch longSearch() {
        return longSearch;
    }

    /// Starts a search, unless one is running.
    public void startSearch(ConfiguredModel configuredModel) {
        if (runState.get().isRunning()) {
            return;
        }
        searchHistory.clear();
        resetOutdated();
        symmetryHint = SymmetryHint.of(configuredModel.instance(), configuredModel.searchPlan());
        symmetrySaving = Optional.empty();
        suspicions.set(List.of());
        longSearch.reset();
        runState.set(new RunState.Running(configuredModel, Phase.ACTIVE, Optional.empty()));
        searchJob.start(
                (searchControl, onProgress) ->
                        checkService.check(
                                configuredModel
                                        .checkRequest()
                                        .withSuspicionListener(
                                                it -> postSuspicion(searchControl, it)),
                                searchControl,
                                BackgroundJob.snapshotListener(onProgress)),
                this::showProgress,
                report -> {
                    searchHistory.addFinalSample(report.report().census());
                    if (report.report()
                            .remarks()
                            .forecast()
                            .flatMap(Forecast::whyEndless)
                            .isPresent()) {
                        longSearch.report(configuredModel);
                    }
                    lastReport.set(Optional.of(report));
                    runState.set(
                            new RunState.Finished(
                                    configuredModel, report.report(), latestProgress()));
                },
                failure -> runState.set(new RunState.Crashed(configuredModel, failure)));
    }

    private void postSuspicion(Control searchControl, Stall stall) {
        searchJob.post(searchControl, () -> suspicions.set(Values.append(suspicions.get(), stall)));
    }

    /// Pauses a running search, or resumes a paused one.
    public void togglePause() {
        if (!(runState.get()
                instanceof RunState.Running(var configuredModel, var phase, var latestSnapshot))) {
            return;
        }
        switch (phase) {
            case ACTIVE -> {
                searchJob.stopControl().pause();
                runState.set(new RunState.Running(configuredModel, Phase.PAUSED, latestSnapshot));
            }
            case PAUSED -> {
                searchJob.stopControl().resume();
                runState.set(new RunState.Running(configuredModel, Phase.ACTIVE, latestSnapshot));
            }
            case STOPPING -> {}
        }
    }

    /// Asks the search to stop. It still reports a partial verdict.
    public void stopSearch() {
        if (runState.get()
                instanceof RunState.Running(var configuredModel, _, var latestSnapshot)) {
            searchJob.stopControl().stop();
            runState.set(new RunState.Running(configuredModel, Phase.STOPPING, latestSnapshot));
        }
    }

    /// Discards the last result when another model is opened. A running search is unaffected.
    public void clearResult() {
        if (!runState.get().isRunning()) {
            resetOutdated();
            searchHistory.clear();
            runState.set(new RunState.Idle());
        }
    }

    /// Shows a stored result in place of a search.
    ///
    /// @param isSourceEdited whether the model has changed since the result was stored
    /// @param commandLine the command for the form's current settings
    public void restore(SearchSummary summary, boolean isSourceEdited, String commandLine) {
        assert !runState.get().isRunning();
        sourceEdited = isSourceEdited;
        optionsChanged = !summary.commandLine().equals(commandLine);
        isResultOutdated.set(sourceEdited || optionsChanged);
        searchHistory.restore(summary.samples());
        runState.set(new RunState.Restored(summary));
    }

    /// Records that the model has been compiled from the inputs of the search again.
    public void markSourceUnchanged() {
        sourceEdited = false;
        updateOutdated();
    }

    /// Records that the source has been edited since the search.
    public void markOutdated() {
        sourceEdited = true;
        updateOutdated();
    }

    /// Marks the result as outdated while the form's command differs from the one that was
    /// run.
    public void onCommandLineChanged(String modelNameOrPath, String commandLine) {
        optionsChanged =
                runState.get() instanceof RunState.Restored(var summary)
                        ? !summary.commandLine().equals(commandLine)
                        : runState.get()
                                .searchedModel()
                                .filter(configuredModel ->
                                        configuredModel.modelNameOrPath().equals(modelNameOrPath))
                                .filter(configuredModel ->
                                        !configuredModel.commandLine().equals(commandLine))
                                .isPresent();
        updateOutdated();
    }

    private void resetOutdated() {
        sourceEdited = false;
        optionsChanged = false;
        isResultOutdated.set(false);
    }

    private void updateOutdated() {
        isResultOutdated.set(
                (sourceEdited || optionsChanged) && !(runState.get() instanceof RunState.Idle));
    }

    private Optional<Progress.Snapshot> latestProgress() {
        return runState.get() instanceof RunState.Running(_, _, var snapshot)
                ? snapshot
                : Optional.empty();
    }

    private static Phase phaseOf(RunState runState) {
        return runState instanceof RunState.Running(_, var phase, _) ? phase : Phase.ACTIVE;
    }

    private void showProgress(Progress.Snapshot snapshot) {
        if (runState.get() instanceof RunState.Running(var configuredModel, var phase, _)) {
            searchHistory.addSample(snapshot.census());
            longSearch.onProgress(configuredModel, snapshot);
            symmetrySaving = symmetryHint.update(snapshot.census());
            runState.set(new RunState.Running(configuredModel, phase, Optional.of(snapshot)));
        }
    }
}
