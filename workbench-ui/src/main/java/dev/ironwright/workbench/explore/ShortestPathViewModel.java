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
import dev.ironwright.workbench.services.Exploration.Aim;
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
        record Searching(Aim aim, Optional<Census> census) implements State {}

        /// The search has ended, with a message for the user.
        record Told(String text, boolean found) implements State {}
    }

    private final ExploreViewModel explore;
    private final BackgroundJob<Progress.Snapshot> job;
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.Idle());

    ShortestPathViewModel(ExploreViewModel explore, Threads threads) {
        this.explore = explore;
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// What a way can lead to: the goals of the model, then the failures of its claims.
    public List<Aim> aims() {
        var model = explore.subject().map(subject -> subject.instance().model());
        var names = model.map(it -> it.claims().stream().map(ClaimType::name)).stream();
        var all = names.flatMap(it -> it).toList();
        var aims = new java.util.ArrayList<Aim>();
        for (var name : all) {
            if (ClaimKind.of(model.orElseThrow(), name) == ClaimKind.GOAL) {
                aims.add(new Aim.Goal(name));
            }
        }
        for (var name : all) {
            switch (ClaimKind.of(model.orElseThrow(), name)) {
                case INVARIANT, STEP_INVARIANT, REFINEMENT -> aims.add(new Aim.Failure(name));
                case GOAL, CONSTRAINT, FINAL, TEMPORAL, CHAIN -> {}
            }
        }
        if (aims.stream().filter(Aim.Failure.class::isInstance).count() > 1) {
            aims.add(new Aim.AnyFailure());
        }
        return aims;
    }

    /// Starts a search, unless one goes on.
    public void seek(Aim aim) {
        var session = explore.sessionProperty().get();
        if (session.isEmpty() || explore.isHeld() || state.get() instanceof State.Searching) {
            return;
        }
        var from = session.get().visits().current();
        state.set(new State.Searching(aim, Optional.empty()));
        job.start(
                (control, news) ->
                        session.get()
                                .model()
                                .exploration(from.beyond())
                                .way(from.state(), aim, control, BackgroundJob.snapshots(news)),
                news -> state.set(new State.Searching(aim, Optional.of(news.census()))),
                found -> settle(from, aim, found),
                thrown -> state.set(new State.Told(String.valueOf(thrown.getMessage()), false)));
    }

    /// Ends the search, if one goes on; what it says then is dropped.
    public void cancel() {
        job.drop();
        state.set(new State.Idle());
    }

    /// Where one stands is another place: what was told of the old one goes. A search goes on.
    void moved() {
        if (state.get() instanceof State.Told) {
            state.set(new State.Idle());
        }
    }

    private void settle(ExplorationNode from, Aim aim, Way found) {
        switch (found) {
            case Way.Found(var trace, var violated) -> {
                append(from, trace);
                if (from.depth() == 0) {
                    explore.scenario().wentOn(option(aim));
                }
                var what = violated.map(it -> it.property() + " is violated").orElse(words(aim));
                state.set(new State.Told(reached(what, trace), true));
            }
            case Way.None(var census) ->
                    state.set(
                            new State.Told(
                                    ("No state where %s is reachable from here (states"
                                                    + " explored: %,d).")
                                            .formatted(words(aim), census.distinct()),
                                    false));
            case Way.Unknown(var limit, var census) ->
                    state.set(
                            new State.Told(
                                    ("No state where %s was found before the search"
                                                    + " stopped (%s limit, %,d states explored).")
                                            .formatted(
                                                    words(aim),
                                                    limit.name().toLowerCase(Locale.ROOT),
                                                    census.distinct()),
                                    false));
            case Way.Failed(var mistake, var trace) -> {
                trace.ifPresent(there -> append(from, there));
                state.set(new State.Told("Model error: " + mistake.what(), false));
            }
        }
    }

    /// Goes to the end of the way, unless one has gone elsewhere in the meantime.
    private void append(ExplorationNode from, Trace onward) {
        var whole = from.trace();
        for (var step : onward.transitions()) {
            whole = whole.then(step);
        }
        var here = explore.visits().map(ExplorationTree::current).filter(now -> now != from);
        explore.follow(whole, way -> here.orElse(way.getLast()));
    }

    private static String reached(String what, Trace trace) {
        return switch (trace.transitions().size()) {
            case 0 -> "In the current state, %s.".formatted(what);
            case 1 -> "After 1 step, %s.".formatted(what);
            default -> "After %d steps, %s.".formatted(trace.transitions().size(), what);
        };
    }

    /// What looks for it on the command line; nothing does for any claim.
    private static String option(Aim aim) {
        return switch (aim) {
            case Aim.Goal(var name) -> "--goal " + name;
            case Aim.Failure(var claim) -> "--violation " + claim;
            case Aim.AnyFailure _ -> "";
        };
    }

    /// What is so at the end of the way, as the end of a sentence.
    static String words(Aim aim) {
        return switch (aim) {
            case Aim.Goal(var name) -> "the goal " + name + " is met";
            case Aim.Failure(var claim) -> claim + " is violated";
            case Aim.AnyFailure _ -> "a claim is violated";
        };
    }
}
