package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.HostId;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.StepScheduler;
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
    private final BackgroundJob<Void> schedulerJob;
    private final BooleanProperty isPlaying = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper schedulerRunning = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper resultMessage = new ReadOnlyStringWrapper("");
    private final SplittableRandom random = new SplittableRandom();

    /// A command that waits for the steps of the current state.
    private Optional<Consumer<AvailableSteps>> pendingCommand = Optional.empty();

    PlaybackViewModel(ExploreViewModel exploreViewModel, Threads threads) {
        exploreViewModel
                .actionList()
                .loadStatusProperty()
                .subscribe((_, _) -> pendingCommand.ifPresent(this::runWhenStepsLoaded));
        this.exploreViewModel = exploreViewModel;
        schedulerJob = new BackgroundJob<>(threads);
    }

    /// True while the view calls [#playNextStep] at intervals.
    public BooleanProperty playingProperty() {
        return isPlaying;
    }

    /// True while a run is being computed.
    public ReadOnlyBooleanProperty schedulerRunningProperty() {
        return schedulerRunning.getReadOnlyProperty();
    }

    /// How the last run ended, if that is not evident; otherwise an empty string.
    ReadOnlyStringProperty resultMessageProperty() {
        return resultMessage.getReadOnlyProperty();
    }

    /// Takes one step: along the path ahead if there is one, and otherwise an automatic one.
    public void playNextStep() {
        var availableSteps = exploreViewModel.availableSteps();
        var currentNode = exploreViewModel.explorationTree().map(ExplorationTree::currentNode);
        if (schedulerRunning.get()
                || currentNode.isEmpty()
                || !exploreViewModel.actionList().isLoadedFor(currentNode.get())) {
            return;
        }
        var nextNodeOnPath =
                currentNode
                        .get()
                        .lastVisitedChild()
                        .filter(childNode ->
                                childNode
                                        .interventions()
                                        .equals(
                                                currentNode
                                                        .get()
                                                        .interventions()
                                                        .afterStep(
                                                                childNode
                                                                        .incomingTransition()
                                                                        .orElseThrow()
                                                                        .step())));
        if (nextNodeOnPath.isPresent()) {
            exploreViewModel.stepForward();
        } else if (availableSteps.isPresent()) {
            var scheduler = StepScheduler.forPlayback(random.split());
            runScheduler(
                    _ ->
                            stepsOfState ->
                                    stepsOfState == availableSteps.get()
                                            ? scheduler.chooseNextStep(stepsOfState)
                                            : Optional.empty(),
                    "");
        }
    }

    public void runUntilQuiescent() {
        runScheduler(
                _ -> StepScheduler.untilQuiescent(),
                "The system is quiet. Fire a timeout or take an action to continue.");
    }

    public void deliverAllPackets() {
        runScheduler(StepScheduler::deliveringAllPackets, "No packet can be delivered.");
    }

    void fireTimeout(HostId host) {
        runScheduler(
                stepsOfState -> StepScheduler.firingTimeouts(host, stepsOfState),
                "A timeout of %s has no effect now.".formatted(host));
    }

    /// Lets a scheduler choose and take steps in the background. First waits until the enabled
    /// steps of the current state have been computed.
    ///
    /// @param noStepsMessage the message to show if the scheduler takes no step
    private void runScheduler(
            Function<AvailableSteps, StepScheduler> schedulerFactory, String noStepsMessage) {
        runWhenStepsLoaded(stepsOfState -> {
            schedulerJob.discardRun();
            schedulerRunning.set(true);
            schedulerJob.start(
                    (jobControl, _) ->
                            schedulerFactory.apply(stepsOfState).run(stepsOfState, jobControl),
                    _ -> {},
                    steps -> addScheduledSteps(steps, noStepsMessage),
                    failure -> {
                        schedulerRunning.set(false);
                        isPlaying.set(false);
                        resultMessage.set(String.valueOf(failure.getMessage()));
                    });
        });
    }

    private void runWhenStepsLoaded(Consumer<AvailableSteps> command) {
        pendingCommand =
                Optional.of(command)
                        .filter(_ ->
                                exploreViewModel.actionList().loadStatusProperty().get()
                                        == ActionListViewModel.LoadStatus.WAITING);
        exploreViewModel.availableSteps().ifPresent(command);
    }

    void pause() {
        pendingCommand = Optional.empty();
        isPlaying.set(false);
    }

    /// Adds the steps that the scheduler took to the exploration tree. One undo reverts them
    /// all.
    private void addScheduledSteps(List<StepScheduler.CheckedStep> steps, String noStepsMessage) {
        schedulerRunning.set(false);
        if (steps.isEmpty()) {
            resultMessage.set(noStepsMessage);
            return;
        }
        var tree = exploreViewModel.explorationTree().orElseThrow();
        for (var step : steps) {
            tree.takeStep(step.enabledStep());
            tree.currentNode().setClaimResults(step.claimResults());
        }
        exploreViewModel.onPositionChanged();
        if (!steps.getLast().claimResults().violations().isEmpty()) {
            isPlaying.set(false);
        } else if (steps.size() == StepScheduler.MAX_STEPS_PER_RUN) {
            resultMessage.set("The system is not quiet after %d steps.".formatted(steps.size()));
        }
    }

    /// Discards a run that started at another position.
    void onPositionChanged() {
        schedulerJob.discardRun();
        schedulerRunning.set(false);
        resultMessage.set("");
    }
}
