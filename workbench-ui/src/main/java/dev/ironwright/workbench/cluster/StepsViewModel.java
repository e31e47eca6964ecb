package dev.ironwright.workbench.cluster;

import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.RecentSteps;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.ConformanceProgress;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.ControlledTraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/// Holds a running cluster's recent steps, either updating live or frozen at a selected step.
public final class StepsViewModel {

    /// The maximum number of steps in a trace that is opened or explored.
    private static final int MAX_TRACE_LENGTH = 30;

    private final Threads threads;
    private final ControlledTraceViewModel traceViewModel =
            new ControlledTraceViewModel(this::selectRow);
    private final BooleanProperty liveUpdatesEnabled = new SimpleBooleanProperty(true);
    private final ObservableSet<String> hiddenActions =
            FXCollections.observableSet(new TreeSet<>());
    private final ReadOnlyObjectWrapper<Set<String>> actionNames =
            new ReadOnlyObjectWrapper<>(Set.of());
    private final ReadOnlyObjectWrapper<Optional<ConformanceProgress>> conformance =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> counterexample =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper hasSteps = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper errorMessage = new ReadOnlyStringWrapper("");
    private Optional<ConfiguredModel> configuredModel = Optional.empty();
    private Optional<DiagramFrame> currentFrame = Optional.empty();

    /// The snapshot that was drawn last, or is being drawn.
    private Optional<ConformanceProgress> latestProgress = Optional.empty();

    private final BackgroundJob<Void> redrawJob;
    private boolean redrawInProgress;

    /// The number of steps that the current frame accounts for, including omitted idle ones.
    private long seenStepCount;

    private final BooleanProperty showsIdleSteps = new SimpleBooleanProperty();
    private final List<DiagramFrame.ServerToggle> serverToggles = new ArrayList<>();
    private final ReadOnlyObjectWrapper<Map<String, Shape>> pictures =
            new ReadOnlyObjectWrapper<>(Map.of());

    StepsViewModel(Threads threads) {
        this.threads = threads;
        redrawJob = new BackgroundJob<>(threads);
        liveUpdatesEnabled.subscribe(isLive -> {
            if (isLive) {
                conformance.get().ifPresent(this::drawLatestSteps);
            } else if (redrawInProgress) {
                redrawShownSteps();
            }
        });
        hiddenActions.addListener((SetChangeListener<String>) _ -> applyOptions());
        showsIdleSteps.subscribe(this::applyOptions);
    }

    /// Whether heartbeats and other [idle steps][RecentSteps#idleSteps] are shown.
    public BooleanProperty showsIdleStepsProperty() {
        return showsIdleSteps;
    }

    /// The picture of each server after the selected step, by name.
    public ReadOnlyObjectProperty<Map<String, Shape>> picturesProperty() {
        return pictures.getReadOnlyProperty();
    }

    /// Starts or ends a server's fault band.
    void onServerToggled(String serverName, long epochMillis) {
        serverToggles.add(new DiagramFrame.ServerToggle(serverName, epochMillis));
        applyOptions();
    }

    /// An idle step may be the one that failed, so all are shown after a failure.
    private DiagramFrame.Options options() {
        boolean hasFailed = conformance.get().flatMap(ConformanceProgress::failure).isPresent();
        return new DiagramFrame.Options(
                Set.copyOf(hiddenActions),
                showsIdleSteps.get() || hasFailed,
                List.copyOf(serverToggles));
    }

    private void applyOptions() {
        if (liveUpdatesEnabled.get()) {
            conformance.get().ifPresent(this::drawLatestSteps);
        } else {
            redrawShownSteps();
        }
    }

    /// Redraws the steps that are shown, keeps the selection, and discards any pending redraw.
    private void redrawShownSteps() {
        var options = options();
        int row = selectedRow();
        currentFrame.ifPresent(it ->
                draw(
                        () -> DiagramFrame.of(it.recentSteps(), options, it.stepNumber(row)),
                        seenStepCount));
    }

    private int selectedRow() {
        return traceViewModel.selectedStateIndexProperty().get();
    }

    /// The steps that are shown, and the selected one.
    public ControlledTraceViewModel traceViewModel() {
        return traceViewModel;
    }

    /// True while new steps are appended, and false while the diagram is frozen.
    public BooleanProperty liveUpdatesProperty() {
        return liveUpdatesEnabled;
    }

    /// The actions whose steps are not shown.
    public ObservableSet<String> hiddenActions() {
        return hiddenActions;
    }

    /// Hides the steps of the selected one's action.
    void hideSelectedAction() {
        currentFrame
                .filter(_ -> selectedRow() > 0)
                .ifPresent(it ->
                        hiddenActions.add(
                                DiagramFrame.actionName(
                                        it.recentSteps(), it.stepNumber(selectedRow()))));
    }

    /// The actions that were seen since the servers began.
    public ReadOnlyObjectProperty<Set<String>> actionNamesProperty() {
        return actionNames.getReadOnlyProperty();
    }

    /// The progress of conformance checking; empty until all servers have started.
    public ReadOnlyObjectProperty<Optional<ConformanceProgress>> conformanceProperty() {
        return conformance.getReadOnlyProperty();
    }

    /// The trace to a conformance mismatch or claim violation, if one was found.
    public ReadOnlyObjectProperty<Optional<DisplayedTrace>> counterexampleProperty() {
        return counterexample.getReadOnlyProperty();
    }

    /// True once there is a state to explore from.
    public ReadOnlyBooleanProperty hasStepsProperty() {
        return hasSteps.getReadOnlyProperty();
    }

    /// Why the step logs cannot be checked, or an empty string.
    public ReadOnlyStringProperty errorMessageProperty() {
        return errorMessage.getReadOnlyProperty();
    }

    /// Resets the display for a newly started cluster.
    void reset(ConfiguredModel newConfiguredModel) {
        redrawJob.discardRun();
        currentFrame = Optional.empty();
        conformance.set(Optional.empty());
        if (configuredModel
                .filter(it -> it.modelNameOrPath().equals(newConfiguredModel.modelNameOrPath()))
                .isEmpty()) {
            hiddenActions.clear();
        }
        configuredModel = Optional.of(newConfiguredModel);
        latestProgress = Optional.empty();
        redrawInProgress = false;
        counterexample.set(Optional.empty());
        errorMessage.set("");
        actionNames.set(Set.of());
        hasSteps.set(false);
        serverToggles.clear();
        pictures.set(Map.of());
        traceViewModel.clear();
        liveUpdatesEnabled.set(true);
    }

    void showError(Throwable failure) {
        errorMessage.set(String.valueOf(failure.getMessage()));
    }

    /// Shows the latest progress of conformance checking.
    void showProgress(ConformanceProgress progress) {
        var previousProgress = conformance.get();
        conformance.set(Optional.of(progress));
        if (previousProgress.flatMap(ConformanceProgress::failure).isEmpty()) {
            progress.failure().ifPresent(this::showCounterexample);
        }
        boolean progressChanged =
                latestProgress
                        .filter(it -> it.checkedStepCount() == progress.checkedStepCount())
                        .filter(it -> it.failure().equals(progress.failure()))
                        .isEmpty();
        if (liveUpdatesEnabled.get() && !redrawInProgress && progressChanged) {
            drawLatestSteps(progress);
        }
    }

    /// Shows the running cluster's most recent steps in the sequence diagram. If checking the
    /// steps against the model has failed, shows the steps that led to the failure instead.
    private void drawLatestSteps(ConformanceProgress progress) {
        var recentSteps =
                progress.failure()
                        .flatMap(ConformanceResult::finding)
                        .map(ConformanceResult.Finding::recentSteps)
                        .orElse(progress.recentSteps());
        latestProgress = Optional.of(progress);
        traceViewModel.setEndsInViolation(
                progress.failure().filter(StepsViewModel::endsInFailedStep).isPresent());
        var options = options();
        var previous = currentFrame;
        long previousCount = seenStepCount;
        draw(
                () ->
                        previous.map(it -> it.advancedTo(recentSteps, previousCount, options))
                                .orElseGet(() ->
                                        DiagramFrame.of(recentSteps, options, recentSteps.size())),
                recentSteps.omittedStepCount() + recentSteps.size());
    }

    /// A rejected step is shown only if its line identifies it.
    private static boolean endsInFailedStep(ConformanceResult result) {
        return result instanceof ConformanceResult.ClaimViolated
                || (result instanceof ConformanceResult.StepMismatch it
                        && it.recentSteps().omittedStepCount() + it.recentSteps().size()
                                > it.coverage().acceptedStepCount());
    }

    /// Computes a frame in the background, and shows it.
    private void draw(Threads.Task<DiagramFrame> task, long stepCount) {
        redrawInProgress = true;
        redrawJob.start(
                task,
                frame -> {
                    redrawInProgress = false;
                    currentFrame = Optional.of(frame);
                    seenStepCount = stepCount;
                    pictures.set(frame.pictures());
                    hasSteps.set(true);
                    addActions(frame.actionNames());
                    traceViewModel.show(frame.diagramContent(), frame.selectedRow());
                },
                failure -> {
                    redrawInProgress = false;
                    showError(failure);
                });
    }

    private void addActions(Set<String> newActionNames) {
        if (!actionNames.get().containsAll(newActionNames)) {
            actionNames.set(
                    ImmutableSortedSet.<String>naturalOrder()
                            .addAll(actionNames.get())
                            .addAll(newActionNames)
                            .build());
        }
    }

    /// Stops live updates of the sequence diagram, and selects the step in the given row. The
    /// selection changes immediately, because the user's next command refers to it.
    private void selectRow(int row) {
        liveUpdatesEnabled.set(false);
        currentFrame.ifPresent(it -> traceViewModel.show(it.diagramContent(), row));
        redrawShownSteps();
    }

    /// When the selected step was taken, in milliseconds since 1970; empty before the first.
    OptionalLong selectedStepMillis() {
        return currentFrame
                .filter(_ -> selectedRow() > 0)
                .map(it ->
                        OptionalLong.of(
                                it.recentSteps().timestampMillis(it.stepNumber(selectedRow()))))
                .orElse(OptionalLong.empty());
    }

    /// Starts a manual exploration at the selected step.
    public void exploreSelectedStep(ExplorationStarter explorationStarter) {
        currentFrame.ifPresent(it -> {
            int stepNumber = it.stepNumber(selectedRow());
            liveUpdatesEnabled.set(false);
            threads.submit(
                    () -> it.recentSteps().traceEndingAt(stepNumber, MAX_TRACE_LENGTH),
                    steps ->
                            explorationStarter.startExploration(
                                    configuredModelFor(it.recentSteps().instanceWithClients()),
                                    steps));
        });
    }

    /// Starts an interactive exploration at the end of a trace.
    @FunctionalInterface
    public interface ExplorationStarter {
        void startExploration(ConfiguredModel configuredModel, Trace trace);
    }

    private ConfiguredModel configuredModelFor(Instance instance) {
        var originalModel = configuredModel.orElseThrow();
        return new ConfiguredModel(
                originalModel.modelNameOrPath(),
                originalModel.loadedModel(),
                instance,
                originalModel.searchPlan(),
                "");
    }

    private void showCounterexample(ConformanceResult result) {
        var modelAtStart = configuredModel;
        threads.submit(
                () -> toDisplayedTrace(result),
                it -> {
                    if (modelAtStart.equals(configuredModel)) {
                        counterexample.set(it);
                    }
                });
    }

    private Optional<DisplayedTrace> toDisplayedTrace(ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Conforms _ -> Optional.empty();
            case ConformanceResult.Inconclusive it ->
                    Optional.of(
                            toDisplayedTrace(
                                    it.unconfirmed().recentSteps(),
                                    DisplayedTrace.TraceOutcome.INCONCLUSIVE,
                                    "has inconclusive logs",
                                    it.explanation(),
                                    "",
                                    Optional.empty()));
            case ConformanceResult.StepMismatch(
                            var _,
                            var logLocation,
                            var detail,
                            var _,
                            var steps) ->
                    Optional.of(
                            toDisplayedTrace(
                                    steps,
                                    endsInFailedStep(result)
                                            ? DisplayedTrace.TraceOutcome.MODEL_ERROR
                                            : DisplayedTrace.TraceOutcome.FITTING_PREFIX,
                                    "differs from its servers",
                                    detail,
                                    logLocation,
                                    Optional.empty()));
            case ConformanceResult.ClaimViolated(
                            var _,
                            var logLocation,
                            var violation,
                            var steps) ->
                    Optional.of(
                            toDisplayedTrace(
                                    steps,
                                    DisplayedTrace.TraceOutcome.VIOLATED,
                                    "violates " + violation.property(),
                                    CallFormatter.of(steps.instanceWithClients())
                                            .formatCall(violation.tuple()),
                                    logLocation,
                                    Optional.of(violation.property())));
        };
    }

    private DisplayedTrace toDisplayedTrace(
            RecentSteps steps,
            DisplayedTrace.TraceOutcome ending,
            String initialStateTitle,
            String detail,
            String logLocation,
            Optional<String> claimName) {
        var trace = steps.traceEndingAt(steps.size(), MAX_TRACE_LENGTH);
        return new DisplayedTrace(
                configuredModelFor(steps.instanceWithClients()),
                trace,
                ending,
                initialStateTitle,
                (detail + "\n" + logLocation).strip(),
                claimName);
    }
}
