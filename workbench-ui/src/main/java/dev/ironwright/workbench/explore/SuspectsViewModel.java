package dev.ironwright.workbench.explore;

import dev.ironwright.operations.code.ExperimentReplay;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.overview.TraceOverview.Subject;
import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.reports.suspects.Suspects;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

import java.util.List;
import java.util.Optional;

/// Finds the suspects of the exploration's counterexample in the background, and applies their
/// experiments. The suspects remain while the user takes other branches of the same exploration.
public final class SuspectsViewModel {

    private static final String ENABLED_KEY = "suspects.enabled";

    /// The progress of the search for suspects.
    public sealed interface Status {
        /// There is no safety counterexample, or its suspects are not to be shown.
        record Absent() implements Status {}

        record Searching() implements Status {}

        /// The search has ended, possibly without suspects.
        record Finished(Subject counterexample, Suspects suspects) implements Status {}
    }

    private final ExploreViewModel explore;
    private final BackgroundJob<Void> searchJob;
    private final BackgroundJob<Void> replayJob;
    private final BooleanProperty enabled = new SimpleBooleanProperty(true);
    private final BooleanProperty allowedByLab = new SimpleBooleanProperty(true);
    private final ReadOnlyObjectWrapper<Status> status =
            new ReadOnlyObjectWrapper<>(new Status.Absent());
    private final ReadOnlyStringWrapper replayText = new ReadOnlyStringWrapper("");
    private Optional<DisplayedTrace> counterexample = Optional.empty();
    private boolean isViewVisible;

    SuspectsViewModel(ExploreViewModel explore, Threads threads) {
        this.explore = explore;
        searchJob = new BackgroundJob<>(threads);
        replayJob = new BackgroundJob<>(threads);
        List.<ObservableValue<?>>of(
                        explore.positionChangeCountProperty(),
                        explore.presentationModeProperty(),
                        explore.bugHuntModeProperty(),
                        enabled,
                        allowedByLab)
                .forEach(it -> it.subscribe((_, _) -> update()));
        var trace = explore.traceViewModel();
        trace.shownPathProperty().subscribe((_, _) -> forgetReplay());
        trace.isComparing().subscribe((_, _) -> replayText.set(""));
        status.subscribe(_ -> explore.diagrams().markSuspects(analysedTrace()));
    }

    /// False if the user has turned suspects off.
    public BooleanProperty enabledProperty() {
        return enabled;
    }

    /// False while a lab is open that turns suspects off.
    public BooleanProperty allowedByLabProperty() {
        return allowedByLab;
    }

    /// Restores the user's choice, and stores it whenever it changes.
    public void persistIn(Settings settings) {
        enabled.set(settings.get(ENABLED_KEY).map(Boolean::parseBoolean).orElse(true));
        enabled.subscribe((_, isEnabled) -> settings.put(ENABLED_KEY, isEnabled.toString()));
    }

    public ReadOnlyObjectProperty<Status> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// The result of the applied experiment, or the empty string.
    ReadOnlyStringProperty replayTextProperty() {
        return replayText.getReadOnlyProperty();
    }

    /// Returns the counterexample with its suspects, once the search has ended.
    public Optional<Subject> analysedTrace() {
        return status.get() instanceof Status.Finished(var subject, var suspects)
                ? Optional.of(subject.withSuspects(suspects))
                : Optional.empty();
    }

    /// A search starts only while its result can be seen.
    void setVisible(boolean isVisible) {
        isViewVisible = isVisible;
        update();
    }

    /// Returns false in an exercise whose answer the suspects would reveal.
    boolean isOffered() {
        return allowedByLab.get() && !explore.isSearchDisabled();
    }

    private void update() {
        boolean isShown = enabled.get() && isOffered() && !explore.presentationModeProperty().get();
        var wanted =
                explore.explorationTree()
                        .flatMap(ExplorationTree::latestCheckedTrace)
                        .filter(it -> isShown && isSafetyViolation(it));
        if (!wanted.equals(counterexample)) {
            counterexample = wanted;
            searchJob.discardRun();
            forgetReplay();
            status.set(new Status.Absent());
        }
        if (isViewVisible && status.get() instanceof Status.Absent) {
            search();
        }
    }

    private static boolean isSafetyViolation(DisplayedTrace trace) {
        return trace.outcome() == TraceOutcome.VIOLATED
                && trace.start() == TitledTrace.Start.REACHABLE
                && trace.overviewSubject().safetyClaimName().isPresent();
    }

    /// Starts the search, or repeats one that was cancelled.
    void search() {
        counterexample
                .map(DisplayedTrace::overviewSubject)
                .ifPresent(subject -> {
                    var claimName = subject.safetyClaimName().orElseThrow();
                    status.set(new Status.Searching());
                    searchJob.start(
                            (control, _) ->
                                    Suspects.find(
                                            subject.instance(),
                                            subject.trace(),
                                            claimName,
                                            control),
                            _ -> {},
                            this::finish,
                            _ -> finishWithout(Suspects.Basis.UNAVAILABLE));
                });
    }

    /// Stops the search without waiting for the model's code to return.
    public void cancel() {
        if (status.get() instanceof Status.Searching) {
            searchJob.discardRun();
            finishWithout(Suspects.Basis.CANCELLED);
        }
    }

    private void finishWithout(Suspects.Basis reason) {
        finish(new Suspects(List.of(), reason, 0));
    }

    private void finish(Suspects suspects) {
        status.set(new Status.Finished(counterexample.orElseThrow().overviewSubject(), suspects));
    }

    /// Selects a suspect's step in the counterexample, and shows its code.
    void select(Suspect suspect) {
        explore.branches().returnToTrace();
        explore.moveAlongPath(suspect.stateIndex());
        explore.traceViewModel().showsCodeProperty().set(true);
    }

    /// Replays the active branch under a suspect's experiment. If that changes it, shows both
    /// executions side by side, at the first forbidden step.
    void apply(Suspect suspect) {
        forgetReplay();
        var end = explore.explorationTree().orElseThrow().activePath().getLast();
        if (end.isOutOfBounds()) {
            replayText.set(
                    "This execution leaves the checked bounds, so the experiment does not apply.");
            return;
        }
        var model = counterexample.orElseThrow().configuredModel();
        var execution = end.traceFromRoot();
        replayJob.start(
                () -> ExperimentReplay.of(suspect.experiment(), model.instance(), execution),
                replay -> replay.ifPresentOrElse(this::showReplay, this::showNoDifference),
                failure -> replayText.set("The steps cannot be replayed: " + failure.getMessage()));
    }

    private void showReplay(ExperimentReplay replay) {
        var claimName = replay.violatedClaim();
        explore.moveAlongPath(replay.forbiddenIndex());
        explore.traceViewModel()
                .compareWith(
                        new DisplayedTrace(
                                counterexample.orElseThrow().configuredModel(),
                                replay.trace(),
                                claimName.isPresent()
                                        ? TraceOutcome.VIOLATED
                                        : TraceOutcome.REACHED,
                                "under the experiment",
                                "",
                                claimName));
        replayText.set(replay.describe());
    }

    private void showNoDifference() {
        explore.traceViewModel().closeComparison();
        replayText.set("The experiment forbids no step of this execution.");
    }

    private void forgetReplay() {
        replayJob.discardRun();
        replayText.set("");
    }
}
