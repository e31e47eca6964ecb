package dev.ironwright.invariants.induction.learner;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.invariants.induction.budget.Work;

import java.util.List;
import java.util.function.Predicate;

/// Enumerates the tuples of a state that satisfy some conditions. It tests each condition as
/// soon as its variables have values.
final class ViolationFinder {
    private final Variable[] variables;
    private final Condition[][] conditionsByDepth;
    private final Datum[] tuple = new Datum[Variable.SLOT_COUNT];
    private long bindingCount;

    ViolationFinder(List<Variable> variables, List<Condition> conditions) {
        this.variables = variables.toArray(Variable[]::new);
        conditionsByDepth = new Condition[variables.size()][0];
        for (var condition : conditions) {
            int depth = variables.size() - 1;
            int slots = condition.isLocal() ? condition.slots() : -1;
            while (depth > 0 && (slots >> variables.get(depth).slot() & 1) == 0) {
                depth--;
            }
            conditionsByDepth[depth] = ObjectArrays.concat(conditionsByDepth[depth], condition);
        }
    }

    /// Returns true if the visitor accepts a tuple.
    ///
    /// @param includesOld whether to visit the tuples that the state's predecessor has too
    boolean anyMatch(State state, boolean includesOld, Predicate<Datum[]> visitor) {
        int last = includesOld ? -1 : variables.length - 1;
        while (last >= 0
                && !(variables[last].isComponent() && state.hasChanged(variables[last].sort()))) {
            last--;
        }
        bindingCount++;
        return (includesOld || last >= 0) && visit(state, 0, last, visitor);
    }

    /// Charges the work since the last call.
    void chargeWork() {
        Work.ATOM_EVALUATION.charge(bindingCount);
        bindingCount = 0;
    }

    /// @param lastChanged the last variable that can make the tuple new, or -1 if it is new
    private boolean visit(State state, int depth, int lastChanged, Predicate<Datum[]> visitor) {
        if (depth == variables.length) {
            return visitor.test(tuple);
        }
        var variable = variables[depth];
        var range = variable.rangeIn(tuple, state);
        var previous = lastChanged < 0 ? Datum.NONE : state.previousMembersOf(variable.sort());
        bindingCount += range.length;
        for (int i = 0; i < range.length; i++) {
            boolean isOld = i < previous.length && previous[i].equals(range[i]);
            if (isOld && depth == lastChanged) {
                continue;
            }
            tuple[variable.slot()] = range[i];
            if (allHold(conditionsByDepth[depth], state)
                    && visit(state, depth + 1, isOld ? lastChanged : -1, visitor)) {
                return true;
            }
        }
        return false;
    }

    private boolean allHold(Condition[] conditions, State state) {
        for (var condition : conditions) {
            if (!condition.holds(tuple, state)) {
                return false;
            }
        }
        return true;
    }
}
