package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.scenario.PathFinder.Way;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Exploration.Target;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Searches in the background for the shortest path from the current state to a goal or
/// violation.
public final class ShortestPathViewModel {

    /// The status of the shortest-path search.
    public sealed interface State {

        record Idle() implements State {}

        /// The search is running. Its statistics are absent until the first progress report.
        record Searching(Target target, Optional<Census> census) implements State {}

        /// The search has ended, with a message for the user.
        record Finished(String text, boolean succeeded) implements State {}
    }

    private final ExploreViewModel exploreViewModel;
    private final BackgroundJob<Progress.Snapshot> job;
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.Idle());

    ShortestPathViewModel(ExploreViewModel exploreViewModel, Threads threads) {
        this.exploreViewModel = exploreViewModel;
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// Returns the possible search targets: the model's goals, then violations of its claims.
    public List<Target> targets() {
        var model = exploreViewModel.subject().map(subject -> subject.instance().model());
        var names = model.map(it -> it.claims().stream().map(ClaimType::name)).stream();
        var claimNames = names.flatMap(it -> it).toList();
        var targets = new java.util.ArrayList<Target>();
        for (var name : claimNames) {
            if (ClaimKind.of(model.orElseThrow(), name) == ClaimKind.GOAL) {
                targets.add(new Target.Goal(name));
            }
        }
        for (var name : claimNames) {
            switch (ClaimKind.of(model.orElseThrow(), name)) {
                case INVARIANT, STEP_INVARIANT, REFINEMENT ->
                        targets.add(new Target.Violation(name));
                case GOAL, CONSTRAINT, FINAL, TEMPORAL, CHAIN -> {}
            }
        }
        if (targets.stream().filter(Target.Violation.class::isInstance).count() > 1) {
            targets.add(new Target.AnyViolation());
        }
        return targets;
    }

    /// Starts a search, unless one is running.
    public void search(Target target) {
        var session = exploreViewModel.sessionProperty().get();
        if (session.isEmpty()
                || exploreViewModel.isSearchDisabled()
                || state.get() instanceof State.Searching) {
            return;
        }
        var from = session.get().tree().current();
        state.set(new State.Searching(target, Optional.empty()));
        job.start(
                (control, progress) ->
                        session.get()
                                .model()
                                .exploration(from.outOfBounds())
                                .shortestPath(
                                        from.state(),
                                        target,
                                        control,
                                        BackgroundJob.snapshots(progress)),
                progress -> state.set(new State.Searching(target, Optional.of(progress.census()))),
                result -> showResult(from, target, result),
                thrown ->
                        state.set(new State.Finished(String.valueOf(thrown.getMessage()), false)));
    }

    /// Stops any running search, and discards its result.
    public void cancel() {
        job.discard();
        state.set(new State.Idle());
    }

    /// Clears the last search's message after a move. A running search continues.
    void positionChanged() {
        if (state.get() instanceof State.Finished) {
            state.set(new State.Idle());
        }
    }

    private void showResult(ExplorationNode from, Target target, Way result) {
        switch (result) {
            case Way.Found(var trace, var violated) -> {
                appendToTree(from, trace);
                if (from.depth() == 0) {
                    exploreViewModel.scenario().appendSearchOption(commandLineOption(target));
                }
                var outcome =
                        violated.map(it -> it.property() + " is violated").orElse(describe(target));
                state.set(new State.Finished(successMessage(outcome, trace), true));
            }
            case Way.None(var census) ->
                    state.set(
                            new State.Finished(
                                    ("No state where %s is reachable from here (states"
                                                    + " explored: %,d).")
                                            .formatted(describe(target), census.distinct()),
                                    false));
            case Way.Unknown(var limit, var census) ->
                    state.set(
                            new State.Finished(
                                    ("No state where %s was found before the search"
                                                    + " stopped (%s limit, %,d states explored).")
                                            .formatted(
                                                    describe(target),
                                                    limit.name().toLowerCase(Locale.ROOT),
                                                    census.distinct()),
                                    false));
            case Way.Failed(var error, var trace) -> {
                trace.ifPresent(errorTrace -> appendToTree(from, errorTrace));
                state.set(new State.Finished("Model error: " + error.what(), false));
            }
        }
    }

    /// Adds the path that the search found to the exploration tree. Selects its last state,
    /// unless the user selected another state while the search was running.
    private void appendToTree(ExplorationNode from, Trace suffix) {
        var fullTrace = from.trace();
        for (var step : suffix.transitions()) {
            fullTrace = fullTrace.then(step);
        }
        var movedTo =
                exploreViewModel.tree().map(ExplorationTree::current).filter(node -> node != from);
        exploreViewModel.addTrace(fullTrace, nodes -> movedTo.orElse(nodes.getLast()));
    }

    private static String successMessage(String outcome, Trace trace) {
        return switch (trace.transitions().size()) {
            case 0 -> "In the current state, %s.".formatted(outcome);
            case 1 -> "After 1 step, %s.".formatted(outcome);
            default -> "After %d steps, %s.".formatted(trace.transitions().size(), outcome);
        };
    }

    /// Returns the command-line option that searches for the target, or an empty string if
    /// there is no such option.
    private static String commandLineOption(Target target) {
        return switch (target) {
            case Target.Goal(var name) -> "--goal " + name;
            case Target.Violation(var claim) -> "--violation " + claim;
            case Target.AnyViolation _ -> "";
        };
    }

    /// Describes the target as a clause, such as `Agreement is violated`.
    static String describe(Target target) {
        return switch (target) {
            case Target.Goal(var name) -> "the goal " + name + " is met";
            case Target.Violation(var claim) -> claim + " is violated";
            case Target.AnyViolation _ -> "a claim is violated";
        };
    }
}
