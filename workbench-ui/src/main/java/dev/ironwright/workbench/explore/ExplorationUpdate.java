package dev.ironwright.workbench.explore;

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
        var exploration = opener.explore(subject.instance(), subject.plan());
        threads.ask(
                () -> {
                    var initial = exploration.initial();
                    var version =
                            new VisitReplay(
                                    before.subject().instance(), subject.instance(), exploration);
                    var visits = version.replay(before.visits(), initial);
                    return new ExplorationSession(subject, exploration, initial, visits);
                },
                next -> {
                    // Unless one has gone over to another exploration in the meantime.
                    if (explore.sessionProperty().get().filter(before::is).isPresent()) {
                        explore.open(subject, exploration, next.initial(), next.visits());
                    }
                });
    }
}
