package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Exploration;

import java.util.List;

/// One interactive exploration: the model instance, its initial states and the visited states.
record ExplorationSession(
        Subject subject,
        Exploration exploration,
        List<GlobalState> initial,
        ExplorationTree visits) {

    ExplorationSession {
        initial = List.copyOf(initial);
    }

    boolean is(ExplorationSession other) {
        return visits == other.visits;
    }
}
