package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ShortestPathFinder.PathResult;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.InteractiveExplorer.SearchTarget;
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
    public sealed interface SearchStatus {

        record Idle() implements SearchStatus {}

        /// The search is running. Its statistics are absent until the first progress report.
        record Searching(SearchTarget searchTarget, Optional<Census> searchStatistics)
                implements SearchStatus {}

        /// The search has ended, with a message for the user.
        record Finished(String message, boolean succeeded) implements SearchStatus {}
    }

    private final ExploreViewModel exploreViewModel;
    private final BackgroundJob<Progress.Snapshot> searchJob;
    private final ReadOnlyObjectWrapper<SearchStatus> searchStatus =
            new ReadOnlyObjectWrapper<>(new SearchStatus.Idle());

    ShortestPathViewModel(ExploreViewModel exploreViewModel, Threads threads) {
        this.exploreViewModel = exploreViewModel;
        searchJob = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<SearchStatus> searchStatusProperty() {
        return searchStatus.getReadOnlyProperty();
    }

    /// Returns the possible search targets: the model's goals, then violations of its claims.
    public List<SearchTarget> searchTargets() {
        var model =
                exploreViewModel
                        .configuredModel()
                        .map(configuredModel -> configuredModel.instance().model());
        var claimNameStreams = model.map(it -> it.claims().stream().map(ClaimType::name)).stream();
        var claimNames = claimNameStreams.flatMap(it -> it).toList();
        var searchTargets = new java.util.ArrayList<SearchTarget>();
        for (var claimName : claimNames) {
            if (ClaimKind.of(model.orElseThrow(), claimName) == ClaimKind.GOAL) {
                searchTargets.add(new SearchTarget.Goal(claimName));
            }
        }
        for (var claimName : claimNames) {
            switch (ClaimKind.of(model.orElseThrow(), claimName)) {
                case INVARIANT, STEP_INVARIANT, REFINEMENT ->
                        searchTargets.add(new SearchTarget.Violation(claimName));
                case GOAL, CONSTRAINT, FINAL, TEMPORAL, CHAIN, LIVENESS_LEMMA, TIME_BOUND -> {}
            }
        }
        if (searchTargets.stream().filter(SearchTarget.Violation.class::isInstance).count() > 1) {
            searchTargets.add(new SearchTarget.AnyViolation());
        }
        return searchTargets;
    }

    /// Starts a search, unless one is running.
    public void startSearch(SearchTarget searchTarget) {
        var session = exploreViewModel.sessionProperty().get();
        if (session.isEmpty()
                || exploreViewModel.isSearchDisabled()
                || searchStatus.get() instanceof SearchStatus.Searching) {
            return;
        }
        var startNode = session.get().tree().currentNode();
        searchStatus.set(new SearchStatus.Searching(searchTarget, Optional.empty()));
        searchJob.start(
                (jobControl, progress) ->
                        session.get()
                                .exploredModel()
                                .exploration(startNode.isOutOfBounds())
                                .shortestPath(
                                        startNode.state(),
                                        searchTarget,
                                        jobControl,
                                        BackgroundJob.snapshotListener(progress)),
                progress ->
                        searchStatus.set(
                                new SearchStatus.Searching(
                                        searchTarget, Optional.of(progress.census()))),
                searchResult -> showResult(startNode, searchTarget, searchResult),
                failure ->
                        searchStatus.set(
                                new SearchStatus.Finished(
                                        String.valueOf(failure.getMessage()), false)));
    }

    /// Stops any running search, and discards its result.
    public void cancel() {
        searchJob.discardRun();
        searchStatus.set(new SearchStatus.Idle());
    }

    /// Clears the last search's message after a move. A running search continues.
    void onPositionChanged() {
        if (searchStatus.get() instanceof SearchStatus.Finished) {
            searchStatus.set(new SearchStatus.Idle());
        }
    }

    private void showResult(
            ExplorationNode startNode, SearchTarget searchTarget, PathResult searchResult) {
        switch (searchResult) {
            case PathResult.PathFound(var trace, var violation) -> {
                appendToTree(startNode, trace);
                if (startNode.depth() == 0) {
                    exploreViewModel.scenario().appendSearchOption(commandLineOption(searchTarget));
                }
                var outcomeText =
                        violation
                                .map(it -> it.property() + " is violated")
                                .orElse(describeTarget(searchTarget));
                searchStatus.set(
                        new SearchStatus.Finished(successMessage(outcomeText, trace), true));
            }
            case PathResult.Unreachable(var searchStatistics) ->
                    searchStatus.set(
                            new SearchStatus.Finished(
                                    String.format(
                                            Locale.ROOT,
                                            "No state where %s is reachable from here (states"
                                                    + " explored: %,d).",
                                            describeTarget(searchTarget),
                                            searchStatistics.distinct()),
                                    false));
            case PathResult.Inconclusive(var reachedLimit, var searchStatistics) ->
                    searchStatus.set(
                            new SearchStatus.Finished(
                                    String.format(
                                            Locale.ROOT,
                                            "No state where %s was found before the search"
                                                    + " stopped (%s limit, %,d states explored).",
                                            describeTarget(searchTarget),
                                            reachedLimit.name().toLowerCase(Locale.ROOT),
                                            searchStatistics.distinct()),
                                    false));
            case PathResult.ModelFailed(var error, var trace) -> {
                trace.ifPresent(errorTrace -> appendToTree(startNode, errorTrace));
                searchStatus.set(new SearchStatus.Finished("Model error: " + error.what(), false));
            }
        }
    }

    /// Adds the path that the search found to the exploration tree. Selects its last state,
    /// unless the user selected another state while the search was running.
    private void appendToTree(ExplorationNode startNode, Trace foundPath) {
        var fullTrace = startNode.traceFromRoot();
        for (var step : foundPath.transitions()) {
            fullTrace = fullTrace.then(step);
        }
        var userSelectedNode =
                exploreViewModel
                        .explorationTree()
                        .map(ExplorationTree::currentNode)
                        .filter(node -> node != startNode);
        exploreViewModel.addTrace(fullTrace, nodes -> userSelectedNode.orElse(nodes.getLast()));
    }

    private static String successMessage(String outcomeText, Trace trace) {
        return switch (trace.transitions().size()) {
            case 0 -> "In the current state, %s.".formatted(outcomeText);
            case 1 -> "After 1 step, %s.".formatted(outcomeText);
            default -> "After %s steps, %s.".formatted(trace.transitions().size(), outcomeText);
        };
    }

    /// Returns the command-line option that searches for the target, or an empty string if
    /// there is no such option.
    private static String commandLineOption(SearchTarget searchTarget) {
        return switch (searchTarget) {
            case SearchTarget.Goal(var goalName) -> "--goal " + goalName;
            case SearchTarget.Violation(var claimName) -> "--violation " + claimName;
            case SearchTarget.AnyViolation _ -> "";
        };
    }

    /// Describes the target as a clause, such as `Agreement is violated`.
    static String describeTarget(SearchTarget searchTarget) {
        return switch (searchTarget) {
            case SearchTarget.Goal(var goalName) -> "the goal " + goalName + " is met";
            case SearchTarget.Violation(var claimName) -> claimName + " is violated";
            case SearchTarget.AnyViolation _ -> "a claim is violated";
        };
    }
}
