package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.VisitReplay;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

/// Replays the current exploration against an edited model. The original remains available.
public record ExplorationUpdate(
        ExploreViewModel explore, Services.Explore opener, Threads threads) {

    /// Visits in this what was visited in what is explored now.
    public void replay(Subject subject) {
        var shown = explore.sessionProperty().get();
        if (shown.isEmpty()) {
            explore.begin(subject);
            return;
        }
        var before = shown.get();
        var model = new ExploredModel(opener, subject.instance(), subject.plan());
        threads.ask(
                () -> {
                    var initial = model.exploration(false).initial();
                    var version = new VisitReplay(before.subject().instance(), model);
                    var visits = version.replay(before.visits(), initial);
                    return new ExplorationSession(subject, model, initial, visits);
                },
                next -> {
                    // Unless one has gone over to another exploration in the meantime.
                    if (explore.sessionProperty().get().filter(before::is).isPresent()) {
                        explore.open(next);
                    }
                });
    }
}
