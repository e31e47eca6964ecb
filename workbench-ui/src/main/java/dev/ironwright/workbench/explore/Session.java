package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Exploration;

import java.util.List;

/// One interactive exploration: the model instance, its initial states and the visited states.
record Session(
        Subject subject,
        Exploration exploration,
        List<GlobalState> initial,
        ExplorationTree visits) {

    Session {
        initial = List.copyOf(initial);
    }

    boolean is(Session other) {
        return visits == other.visits;
    }
}
