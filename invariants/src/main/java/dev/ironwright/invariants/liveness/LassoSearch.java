package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.protocols.Fairness;

import java.util.List;
import java.util.Optional;

/// Searches for a liveness counterexample: a path from an initial state to a fair cycle.
final class LassoSearch {

    private final StateGraph graph;
    private final SuccessorBuffer successors;
    private final FairnessConditions conditions;

    /// @param fairness the fairness assumptions
    LassoSearch(StateGraph graph, List<Fairness> fairness) {
        this.graph = graph;
        successors = new SuccessorBuffer(graph);
        conditions = new FairnessConditions(fairness);
    }

    /// A liveness counterexample and the index of the state in which its cycle begins.
    record Found(Lasso lasso, int state) {}

    /// Returns a counterexample with a shortest stem, if there is one.
    ///
    /// @throws LivenessLimits.LimitReached if a limit is reached
    Optional<Found> find(ViolationPattern violationPattern) {
        if (violationPattern.from().isEmpty()) {
            return Optional.empty();
        }
        var region = new ViolationRegion(graph, successors, violationPattern);
        var states = region.states();
        var fairComponentOf =
                new FairComponents(successors, conditions, graph.size())
                        .find(states, violationPattern.visiting());
        for (int state : states) {
            if (fairComponentOf[state] != 0) {
                var cycle =
                        new FairCycleBuilder(
                                        successors,
                                        conditions,
                                        fairComponentOf,
                                        violationPattern.visiting())
                                .from(state);
                var lasso =
                        new LassoTraces(graph, successors, conditions)
                                .of(region.pathTo(state), cycle);
                return Optional.of(new Found(lasso, state));
            }
        }
        return Optional.empty();
    }
}
