package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.TreeReplay;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

/// Replays the current exploration against an edited model. The original remains available.
public record ExplorationUpdate(
        ExploreViewModel explore, Services.Explore opener, Threads threads) {

    /// Replays the current exploration against this subject, or starts one if none is open.
    public void replay(Subject subject) {
        var current = explore.sessionProperty().get();
        if (current.isEmpty()) {
            explore.begin(subject);
            return;
        }
        var oldSession = current.get();
        var model = new ExploredModel(opener, subject.instance(), subject.plan());
        threads.submit(
                () -> {
                    var initialStates = model.exploration(false).initial();
                    var treeReplay = new TreeReplay(oldSession.subject().instance(), model);
                    var tree = treeReplay.replay(oldSession.tree(), initialStates);
                    return new ExplorationSession(subject, model, initialStates, tree);
                },
                newSession -> {
                    // Discard the result if the user has switched to another exploration.
                    if (explore.sessionProperty()
                            .get()
                            .filter(oldSession::hasSameTree)
                            .isPresent()) {
                        explore.open(newSession);
                    }
                });
    }
}
