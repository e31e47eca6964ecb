package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.HostId;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.Scheduler;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/// Takes steps for the user: one at a time while playing, or a whole run at once.
public final class PlaybackViewModel {
    private final ExploreViewModel exploreViewModel;
    private final BackgroundJob<Void> job;
    private final BooleanProperty playing = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper schedulerRunning = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper result = new ReadOnlyStringWrapper("");
    private final SplittableRandom random = new SplittableRandom();

    /// A command that waits for the steps of the current state.
    private Optional<Consumer<AvailableSteps>> pendingCommand = Optional.empty();

    PlaybackViewModel(ExploreViewModel exploreViewModel, Threads threads) {
        exploreViewModel
                .choices()
                .statusProperty()
                .subscribe((_, _) -> pendingCommand.ifPresent(this::whenReady));
        this.exploreViewModel = exploreViewModel;
        job = new BackgroundJob<>(threads);
    }

    /// True while the view calls [#tick] at intervals.
    public BooleanProperty playingProperty() {
        return playing;
    }

    /// True while a run is being computed.
    public ReadOnlyBooleanProperty runningProperty() {
        return schedulerRunning.getReadOnlyProperty();
    }

    /// How the last run ended, if that is not evident; otherwise an empty string.
    ReadOnlyStringProperty resultProperty() {
        return result.getReadOnlyProperty();
    }

    /// Takes one step: along the path ahead if there is one, and otherwise an automatic one.
    public void tick() {
        var availableSteps = exploreViewModel.availableSteps();
        var current = exploreViewModel.tree().map(ExplorationTree::current);
        if (schedulerRunning.get()
                || current.isEmpty()
                || !exploreViewModel.choices().isLoadedFor(current.get())) {
            return;
        }
        var nextOnPath =
                current.get()
                        .recentChild()
                        .filter(next ->
                                next.interventions()
                                        .equals(
                                                current.get()
                                                        .interventions()
                                                        .after(
                                                                next.transition()
                                                                        .orElseThrow()
                                                                        .step())));
        if (nextOnPath.isPresent()) {
            exploreViewModel.forward();
        } else if (availableSteps.isPresent()) {
            var scheduler = Scheduler.forPlayback(random.split());
            start(
                    _ ->
                            state ->
                                    state == availableSteps.get()
                                            ? scheduler.next(state)
                                            : Optional.empty(),
                    "");
        }
    }

    public void runUntilQuiet() {
        start(
                _ -> Scheduler.untilQuiet(),
                "The system is quiet. Fire a timeout or take an action to continue.");
    }

    public void deliverAll() {
        start(Scheduler::deliverAll, "No packet can be delivered.");
    }

    void fireTimeout(HostId host) {
        start(
                state -> Scheduler.fireTimeouts(host, state),
                "A timeout of %s has no effect now.".formatted(host));
    }

    /// Lets a scheduler choose and take steps in the background. First waits until the enabled
    /// steps of the current state have been computed.
    ///
    /// @param noStepsMessage the message to show if the scheduler takes no step
    private void start(Function<AvailableSteps, Scheduler> scheduler, String noStepsMessage) {
        whenReady(state -> {
            job.discard();
            schedulerRunning.set(true);
            job.start(
                    (control, _) -> scheduler.apply(state).run(state, control),
                    _ -> {},
                    steps -> finish(steps, noStepsMessage),
                    thrown -> {
                        schedulerRunning.set(false);
                        playing.set(false);
                        result.set(String.valueOf(thrown.getMessage()));
                    });
        });
    }

    private void whenReady(Consumer<AvailableSteps> command) {
        pendingCommand =
                Optional.of(command)
                        .filter(_ ->
                                exploreViewModel.choices().statusProperty().get()
                                        == ChoicesViewModel.LoadStatus.WAITING);
        exploreViewModel.availableSteps().ifPresent(command);
    }

    void pause() {
        pendingCommand = Optional.empty();
        playing.set(false);
    }

    /// Adds the steps that the scheduler took to the exploration tree. One undo reverts them
    /// all.
    private void finish(List<Scheduler.CheckedStep> steps, String noStepsMessage) {
        schedulerRunning.set(false);
        if (steps.isEmpty()) {
            result.set(noStepsMessage);
            return;
        }
        var tree = exploreViewModel.tree().orElseThrow();
        for (var step : steps) {
            tree.step(step.offer());
            tree.current().setClaimResults(step.claimResults());
        }
        exploreViewModel.positionChanged();
        if (!steps.getLast().claimResults().violations().isEmpty()) {
            playing.set(false);
        } else if (steps.size() == Scheduler.MAX_STEPS) {
            result.set("The system is not quiet after %d steps.".formatted(steps.size()));
        }
    }

    /// Discards a run that started at another position.
    void positionChanged() {
        job.discard();
        schedulerRunning.set(false);
        result.set("");
    }
}
