package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.PathFinder;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;

import java.util.List;

/// Evaluates a model one state at a time, for interactive exploration. Methods are thread-safe
/// and may block, so do not call them on the JavaFX thread.
public interface Exploration {

    /// The initial states, in a fixed order.
    List<GlobalState> initial();

    /// Every step that is enabled in this state, each once, in a fixed order.
    List<Trace.Transition> successors(GlobalState state);

    /// Every action that is not enabled in this state, with its reason.
    List<Disabled> disabled(GlobalState state);

    /// What the claims say at the end of this trace.
    Standing standing(Trace trace);

    /// Follows a scenario.
    ReplayResult replay(Scenario scenario);

    /// The shortest way on from a state.
    PathFinder.Way way(GlobalState from, Aim aim, Control control, Progress.Listener listener);

    /// The result of evaluating all claims on a state and the step that led to it.
    ///
    /// @param broken the violated claims, each with its violating arguments
    /// @param goals the names of the satisfied goals
    /// @param isFinal whether the model may terminate in this state
    /// @param admitted false if a constraint prunes this state
    record Standing(
            List<StateClaims.Violation> broken,
            List<String> goals,
            boolean isFinal,
            boolean admitted) {

        public Standing {
            broken = List.copyOf(broken);
            goals = List.copyOf(goals);
        }
    }

    /// The target of a shortest-path search.
    sealed interface Aim {

        /// A state that satisfies the named goal.
        record Goal(String name) implements Aim {}

        /// A state or step that violates the named claim.
        record Failure(String claim) implements Aim {}

        /// A state or step that violates any claim.
        record AnyFailure() implements Aim {}
    }
}
