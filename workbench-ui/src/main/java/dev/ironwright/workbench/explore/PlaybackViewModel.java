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
    private final ExploreViewModel explore;
    private final BackgroundJob<Void> job;
    private final BooleanProperty playing = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper running = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper result = new ReadOnlyStringWrapper("");
    private final SplittableRandom random = new SplittableRandom();

    /// A command that waits for the steps of the current state.
    private Optional<Consumer<AvailableSteps>> pendingCommand = Optional.empty();

    PlaybackViewModel(ExploreViewModel explore, Threads threads) {
        explore.choices()
                .statusProperty()
                .subscribe((_, _) -> pendingCommand.ifPresent(this::whenReady));
        this.explore = explore;
        job = new BackgroundJob<>(threads);
    }

    /// True while the view calls [#tick] at intervals.
    public BooleanProperty playingProperty() {
        return playing;
    }

    /// True while a run is being computed.
    public ReadOnlyBooleanProperty runningProperty() {
        return running.getReadOnlyProperty();
    }

    /// How the last run ended, if that is not evident; otherwise an empty string.
    ReadOnlyStringProperty resultProperty() {
        return result.getReadOnlyProperty();
    }

    /// Takes one step: along the path ahead if there is one, and otherwise an automatic one.
    public void tick() {
        var availableSteps = explore.availableSteps();
        var current = explore.tree().map(ExplorationTree::current);
        if (running.get() || current.isEmpty() || !explore.choices().isLoadedFor(current.get())) {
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
            explore.forward();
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

    /// Runs a scheduler in the background, once the current state's steps are loaded.
    ///
    /// @param noStepsMessage the message to show if the scheduler takes no step
    private void start(Function<AvailableSteps, Scheduler> scheduler, String noStepsMessage) {
        whenReady(state -> {
            job.discard();
            running.set(true);
            job.start(
                    (control, _) -> scheduler.apply(state).run(state, control),
                    _ -> {},
                    steps -> finish(steps, noStepsMessage),
                    thrown -> {
                        running.set(false);
                        playing.set(false);
                        result.set(String.valueOf(thrown.getMessage()));
                    });
        });
    }

    private void whenReady(Consumer<AvailableSteps> command) {
        pendingCommand =
                Optional.of(command)
                        .filter(_ ->
                                explore.choices().statusProperty().get()
                                        == ChoicesViewModel.LoadStatus.WAITING);
        explore.availableSteps().ifPresent(command);
    }

    void pause() {
        pendingCommand = Optional.empty();
        playing.set(false);
    }

    /// Adds the scheduler's steps to the tree, as a single entry of the undo history.
    private void finish(List<Scheduler.CheckedStep> steps, String noStepsMessage) {
        running.set(false);
        if (steps.isEmpty()) {
            result.set(noStepsMessage);
            return;
        }
        var tree = explore.tree().orElseThrow();
        for (var step : steps) {
            tree.step(step.offer());
            tree.current().setClaimResults(step.claimResults());
        }
        explore.positionChanged();
        if (!steps.getLast().claimResults().violations().isEmpty()) {
            playing.set(false);
        } else if (steps.size() == Scheduler.MAX_STEPS) {
            result.set("The system is not quiet after %d steps.".formatted(steps.size()));
        }
    }

    /// Discards a run that started at another position.
    void positionChanged() {
        job.discard();
        running.set(false);
        result.set("");
    }
}
