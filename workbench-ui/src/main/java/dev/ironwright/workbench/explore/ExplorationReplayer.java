package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTreeReplayer;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Threads;

/// Replays the current exploration against an edited model. The original remains available.
public record ExplorationReplayer(
        ExploreViewModel exploreViewModel,
        BackendServices.ExplorerFactory explorationFactory,
        Threads threads) {

    /// Replays the current exploration against this subject, or starts one if none is open.
    public void replayAgainst(ConfiguredModel configuredModel) {
        var currentSession = exploreViewModel.sessionProperty().get();
        if (currentSession.isEmpty()) {
            exploreViewModel.beginExploration(configuredModel);
            return;
        }
        var oldSession = currentSession.get();
        var exploredModel =
                new ExploredModel(
                        explorationFactory,
                        configuredModel.instance(),
                        configuredModel.searchPlan());
        threads.submit(
                () -> {
                    var initialStates = exploredModel.exploration(false).initialStates();
                    var treeReplay =
                            new ExplorationTreeReplayer(
                                    oldSession.configuredModel().instance(), exploredModel);
                    var replayedTree = treeReplay.replay(oldSession.tree(), initialStates);
                    return new ExplorationSession(
                            configuredModel, exploredModel, initialStates, replayedTree);
                },
                newSession -> {
                    // Discard the result if the user has switched to another exploration.
                    if (exploreViewModel
                            .sessionProperty()
                            .get()
                            .filter(oldSession::hasSameTree)
                            .isPresent()) {
                        exploreViewModel.openSession(newSession);
                    }
                });
    }
}
