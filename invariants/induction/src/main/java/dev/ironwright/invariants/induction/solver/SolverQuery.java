package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A request for a state, or a step, that satisfies a goal.
///
/// @param excludedFormulas the induction hypothesis: conditions that are false in the first state
/// @param goal a condition on the step
/// @param allowedActions the actions that may take the step; absent for a query about a single
///     state
public record SolverQuery(
        List<Formula> excludedFormulas, Formula goal, Optional<Set<String>> allowedActions) {

    public SolverQuery withExclusions(List<Formula> newExclusions) {
        return new SolverQuery(newExclusions, goal, allowedActions);
    }

    public SolverQuery plusExclusion(Formula additionalExclusion) {
        return withExclusions(
                Stream.concat(excludedFormulas.stream(), Stream.of(additionalExclusion)).toList());
    }

    public SolverQuery restrictedToActions(Set<String> actionNames) {
        return new SolverQuery(excludedFormulas, goal, Optional.of(Set.copyOf(actionNames)));
    }

    public boolean admitsState(BitSet state) {
        for (var formula : excludedFormulas) {
            if (formula.holds(state)) {
                return false;
            }
        }
        return true;
    }
}
