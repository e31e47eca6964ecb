package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;

import java.util.List;

/// Evaluates a model one state at a time, for interactive exploration. Methods are thread-safe
/// and may block, so do not call them on the JavaFX thread.
public interface InteractiveExplorer {

    /// The initial states, in a fixed order.
    List<GlobalState> initialStates();

    /// Every step that is enabled in this state, each once, in a fixed order.
    List<Trace.Transition> successors(GlobalState state);

    /// Every action that is not enabled in this state, with its reason.
    List<Disabled> disabledActions(GlobalState state);

    /// Evaluates the claims on the last state and step of a trace.
    ClaimResults evaluateClaims(Trace trace);

    /// Replays a scenario, including the states that its questions ask about.
    ReplayResult replayRevealingAnswers(Scenario scenario);

    /// The result of evaluating all claims on a state and the step that led to it.
    ///
    /// @param violations the violated claims, each with its violating arguments
    /// @param reachedGoals the names of the satisfied goals
    /// @param isFinalState whether the model may terminate in this state
    /// @param satisfiesConstraints false if a constraint prunes this state
    record ClaimResults(
            List<StateClaims.Violation> violations,
            List<String> reachedGoals,
            boolean isFinalState,
            boolean satisfiesConstraints) {

        public ClaimResults {
            violations = List.copyOf(violations);
            reachedGoals = List.copyOf(reachedGoals);
        }
    }
}
