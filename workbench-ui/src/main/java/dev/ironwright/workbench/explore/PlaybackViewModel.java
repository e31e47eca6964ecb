package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.explore.steps.StepScheduler;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Takes steps for the user: one at a time while playing, or a whole run at once.
public final class PlaybackViewModel {
    private static final String CANCELLED_MESSAGE = "The run was cancelled.";
    private static final String QUIET_MESSAGE = "The system is quiet.";
    private static final String REPEATING_MESSAGE = "The automatic steps run in a cycle.";

    private final ExploreViewModel exploreViewModel;
    private final BackgroundJob<Void> schedulerJob;
    private final BooleanProperty isPlaying = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper schedulerRunning = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper resultMessage = new ReadOnlyStringWrapper("");
    private final SplittableRandom random = new SplittableRandom();

    /// The commands that wait for a run to end, or for the steps of the current state.
    private final Deque<Consumer<AvailableSteps>> pendingCommands = new ArrayDeque<>();

    private StepScheduler playScheduler = StepScheduler.forPlayback(random.split());

    /// The path that is being played, if playing stops at its end.
    private List<ExplorationNode> playedPath = List.of();

    private List<EnabledStep> redeliveries = List.of();

    private boolean isRunningCommands;

    /// Whether a run was cancelled by the move that is being made.
    private boolean wasCancelled;

    PlaybackViewModel(ExploreViewModel exploreViewModel, Threads threads) {
        exploreViewModel
                .actionList()
                .loadStatusProperty()
                .subscribe((_, _) -> runPendingCommands());
        this.exploreViewModel = exploreViewModel;
        schedulerJob = new BackgroundJob<>(threads);
        isPlaying.subscribe((_, isOn) -> {
            playScheduler = StepScheduler.forPlayback(random.split());
            if (!isOn) {
                playedPath = List.of();
            }
        });
        // The status line shows one message, so a newer one replaces that of the last run.
        exploreViewModel
                .scenario()
                .statusMessageProperty()
                .subscribe((_, message) -> {
                    if (!message.isEmpty()) {
                        resultMessage.set("");
                    }
                });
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

    /// Returns the redeliveries that a run has left to the user, if it ended in the current state.
    List<EnabledStep> redeliveries() {
        return redeliveries;
    }

    /// Plays a path of the tree from its first state, and stops in its last.
    void play(List<ExplorationNode> path) {
        pause();
        var tree = exploreViewModel.explorationTree().orElseThrow();
        tree.moveTo(path.getLast());
        tree.moveTo(path.getFirst());
        exploreViewModel.onPositionChanged();
        playedPath = path;
        isPlaying.set(true);
    }

    /// Returns true if playback follows a given path, and so chooses no steps of its own.
    boolean followsPath() {
        return !playedPath.isEmpty();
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
        int nextIndex = playedPath.indexOf(currentNode.get()) + 1;
        if (nextIndex > 0 && nextIndex < playedPath.size()) {
            exploreViewModel.explorationTree().orElseThrow().moveTo(playedPath.get(nextIndex));
            isPlaying.set(nextIndex < playedPath.size() - 1);
            exploreViewModel.onPositionChanged();
        } else if (currentNode.get().lastVisitedChild().isPresent()) {
            exploreViewModel.stepForward();
        } else if (availableSteps.isPresent()) {
            var scheduler = playScheduler;
            runScheduler(
                    _ ->
                            stepsOfState ->
                                    stepsOfState == availableSteps.get()
                                            ? scheduler.chooseNextStep(stepsOfState)
                                            : Optional.empty(),
                    runResult -> addScheduledSteps(runResult, "Play", "", List.of()));
        }
    }

    /// Takes the automatic steps. Packets that only a manual action receives then count as having
    /// arrived at their destinations.
    public void runUntilQuiescent() {
        runScheduler(
                _ -> StepScheduler.untilQuiescent(),
                runResult -> {
                    var arrivedPackets =
                            runResult
                                    .finalSteps()
                                    .map(AvailableSteps::packetsAwaitingManualAction)
                                    .orElse(List.of());
                    if (runResult.takenSteps().isEmpty()) {
                        exploreViewModel
                                .hosts()
                                .updateInterventions(it -> it.withArrivedPackets(arrivedPackets));
                    }
                    addScheduledSteps(runResult, "Run until quiet", "", arrivedPackets);
                    runResult.finalSteps().ifPresent(this::reportEndOfRun);
                });
    }

    private void reportEndOfRun(AvailableSteps finalSteps) {
        redeliveries = finalSteps.redeliveries();
        resultMessage.set(finalSteps.isQuiet() ? QUIET_MESSAGE : REPEATING_MESSAGE);
    }

    public void deliverAllPackets() {
        runScheduler(
                StepScheduler::deliveringAllPackets,
                runResult ->
                        addScheduledSteps(
                                runResult,
                                "Deliver all",
                                "No packet can be delivered.",
                                List.of()));
    }

    /// Delivers the packets that waited while the network was interrupted, before any pending
    /// command. One undo reverts the deliveries and the healing that precedes them.
    void deliverWaitingPackets(List<Packet<?>> packets) {
        pendingCommands.addFirst(steps ->
                startRun(
                        steps,
                        it -> StepScheduler.deliveringPackets(it, packets::contains),
                        runResult -> {
                            addScheduledSteps(
                                    runResult,
                                    "Deliver the waiting packets",
                                    packets.isEmpty() ? "" : "No waiting packet has an effect now.",
                                    List.of());
                            if (!runResult.takenSteps().isEmpty()) {
                                exploreViewModel.explorationHistory().joinLastMove();
                            }
                        }));
    }

    void fireTimeout(HostId host) {
        runScheduler(
                stepsOfState -> StepScheduler.firingTimeouts(host, stepsOfState),
                runResult ->
                        addScheduledSteps(
                                runResult,
                                "Timeout of " + host,
                                "A timeout of %s has no effect now.".formatted(host),
                                List.of()));
    }

    /// Runs a scheduler in the background, which advances the model by choosing among its
    /// enabled steps automatically. The scheduler starts once the enabled steps of the current
    /// state have been computed.
    private void runScheduler(
            Function<AvailableSteps, StepScheduler> schedulerFactory,
            Consumer<StepScheduler.RunResult> onFinished) {
        runWhenStepsLoaded(steps -> startRun(steps, schedulerFactory, onFinished));
    }

    private void startRun(
            AvailableSteps steps,
            Function<AvailableSteps, StepScheduler> schedulerFactory,
            Consumer<StepScheduler.RunResult> onFinished) {
        schedulerRunning.set(true);
        schedulerJob.start(
                (control, _) -> schedulerFactory.apply(steps).run(steps, control),
                _ -> {},
                result -> {
                    // Adding the steps must not wait behind the commands that arrived during the
                    // run.
                    pendingCommands.addFirst(_ -> onFinished.accept(result));
                    schedulerRunning.set(false);
                    runPendingCommands();
                },
                failure -> {
                    stop();
                    resultMessage.set(String.valueOf(failure.getMessage()));
                });
    }

    /// Runs a command after the earlier ones, once the steps of the current state are known.
    void runWhenStepsLoaded(Consumer<AvailableSteps> command) {
        pendingCommands.add(command);
        runPendingCommands();
    }

    /// Runs a command that needs no steps, at once unless earlier commands are unfinished.
    void runInOrder(Runnable command) {
        if (isRunningCommands || !isBusy()) {
            command.run();
        } else {
            pendingCommands.add(_ -> command.run());
        }
    }

    private boolean isBusy() {
        return schedulerRunning.get() || !pendingCommands.isEmpty();
    }

    private void runPendingCommands() {
        if (isRunningCommands) {
            return;
        }
        isRunningCommands = true;
        try {
            var loadStatus = exploreViewModel.actionList().loadStatusProperty();
            while (!pendingCommands.isEmpty()
                    && !schedulerRunning.get()
                    && loadStatus.get() != ActionListViewModel.LoadStatus.WAITING) {
                exploreViewModel
                        .availableSteps()
                        .ifPresentOrElse(pendingCommands.remove(), this::reportNoSteps);
            }
        } finally {
            isRunningCommands = false;
        }
    }

    private void reportNoSteps() {
        resultMessage.set(
                exploreViewModel.hosts().allowsSteps()
                        ? "No steps are available, so the command had no effect."
                        : "Answer the scenario's questions before you take your own steps.");
    }

    void takeStep(Trace.Transition chosen) {
        runWhenStepsLoaded(steps -> {
            var step = steps.findStep(chosen);
            if (step.isPresent()) {
                exploreViewModel.explorationTree().orElseThrow().takeStep(step.get());
                exploreViewModel.onPositionChanged();
            } else {
                resultMessage.set("The step was not taken, because the state has changed.");
            }
        });
    }

    /// Stops playing, and cancels the current run and the commands that wait for it.
    void pause() {
        cancelRun();
        isPlaying.set(false);
    }

    private void cancelRun() {
        if (isBusy() && !isPlaying.get()) {
            resultMessage.set(CANCELLED_MESSAGE);
            wasCancelled = true;
        }
        pendingCommands.clear();
        schedulerJob.discardRun();
        schedulerRunning.set(false);
    }

    /// Adds the steps that the scheduler took to the exploration tree. One undo reverts them
    /// all.
    ///
    /// @param noStepsMessage the message to show if the scheduler took no step
    /// @param arrivedPackets the packets that wait at their destinations after the last step
    private void addScheduledSteps(
            StepScheduler.RunResult runResult,
            String commandTitle,
            String noStepsMessage,
            List<Packet<?>> arrivedPackets) {
        var steps = runResult.takenSteps();
        if (steps.isEmpty()) {
            resultMessage.set(noStepsMessage);
            return;
        }
        var tree = exploreViewModel.explorationTree().orElseThrow();
        for (int i = 0; i < steps.size(); i++) {
            tree.takeStep(
                    steps.get(i).enabledStep(),
                    i < steps.size() - 1
                            ? UnaryOperator.identity()
                            : it -> it.withArrivedPackets(arrivedPackets));
            tree.currentNode().setClaimResults(steps.get(i).claimResults());
        }
        if (steps.size() > 1) {
            tree.currentNode()
                    .setCompletedRun(new ExplorationNode.CommandRun(commandTitle, steps.size()));
        }
        exploreViewModel.onPositionChanged();
        if (!steps.getLast().claimResults().violations().isEmpty()) {
            isPlaying.set(false);
        } else if (steps.size() == StepScheduler.MAX_STEPS_PER_RUN) {
            resultMessage.set("The system is not quiet after %s steps.".formatted(steps.size()));
        }
    }

    /// Discards a run that started at another position.
    void onPositionChanged() {
        if (schedulerRunning.get()) {
            cancelRun();
        }
        redeliveries = List.of();
        resultMessage.set(wasCancelled ? CANCELLED_MESSAGE : "");
        wasCancelled = false;
    }

    /// Like [#pause], when no move follows.
    public void stop() {
        pause();
        wasCancelled = false;
    }
}
