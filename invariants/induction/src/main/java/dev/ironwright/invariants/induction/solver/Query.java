package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A request for a state, or a step, that satisfies a goal.
///
/// @param excluded the induction hypothesis: conditions that are false in the first state
/// @param goal a condition on the step
/// @param actions the actions that may take the step; absent for a query about a single state
public record Query(List<Formula> excluded, Formula goal, Optional<Set<String>> actions) {

    public Query excluding(List<Formula> newExclusions) {
        return new Query(newExclusions, goal, actions);
    }

    public Query alsoExcluding(Formula additionalExclusion) {
        return excluding(Stream.concat(excluded.stream(), Stream.of(additionalExclusion)).toList());
    }

    public Query by(Set<String> actionNames) {
        return new Query(excluded, goal, Optional.of(Set.copyOf(actionNames)));
    }

    public boolean admits(BitSet state) {
        for (var formula : excluded) {
            if (formula.holds(state)) {
                return false;
            }
        }
        return true;
    }
}
