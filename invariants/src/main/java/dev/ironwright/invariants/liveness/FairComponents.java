package dev.ironwright.invariants.liveness;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;

/// Finds the strongly connected components that contain a fair infinite behaviour.
///
/// Strong fairness is handled as by Emerson and Lei: if an action is enabled in a component but
/// never taken, the states that enable it are removed and the rest is decomposed again. A
/// single state also counts as a component, because a behaviour may stutter forever. Not
/// thread-safe.
final class FairComponents {

    private static final int OUTSIDE = 0;

    private final SuccessorBuffer successors;
    private final FairnessConditions conditions;
    private final GraphComponents components;
    private final FairnessCounts counts = new FairnessCounts();
    private final int[] groups;
    private final int[] fairComponentOf;
    private int lastGroup = OUTSIDE;
    private int lastFairComponent = OUTSIDE;
    private final Deque<int[]> pendingGroups = new ArrayDeque<>();

    FairComponents(SuccessorBuffer successors, FairnessConditions conditions, int size) {
        this.successors = successors;
        this.conditions = conditions;
        groups = new int[size];
        fairComponentOf = new int[size];
        components = new GraphComponents(successors, groups);
    }

    /// Returns, for each state, the one-based number of its fair component, or 0 if it is in
    /// none.
    ///
    /// @param states the states that a behaviour must stay in
    /// @param acceptingStates the states of which a component must contain at least one
    int[] find(int[] states, BitSet acceptingStates) {
        addGroup(states);
        while (!pendingGroups.isEmpty()) {
            components.visit(
                    pendingGroups.pop(),
                    (members, from, to) -> checkFairness(members, from, to, acceptingStates));
        }
        return fairComponentOf;
    }

    private void addGroup(int[] states) {
        lastGroup++;
        for (int state : states) {
            groups[state] = lastGroup;
            components.markUnvisited(state);
        }
        pendingGroups.push(states);
    }

    private void checkFairness(int[] members, int from, int to, BitSet acceptingStates) {
        if (!intersects(members, from, to, acceptingStates)) {
            return;
        }
        lastFairComponent++;
        for (int i = from; i < to; i++) {
            fairComponentOf[members[i]] = lastFairComponent;
        }
        countConditions(members, from, to);
        boolean violatesStrongFairness = false;
        boolean ignoresAlwaysEnabled = false;
        for (int i = 0; i < counts.enabledConditionCount(); i++) {
            int condition = counts.enabledCondition(i);
            if (!counts.isTaken(condition)) {
                ignoresAlwaysEnabled |= counts.alwaysEnabled(condition);
                violatesStrongFairness |= conditions.get(condition).strong();
            }
        }
        if (ignoresAlwaysEnabled || violatesStrongFairness) {
            Arrays.stream(members, from, to).forEach(state -> fairComponentOf[state] = OUTSIDE);
        }
        if (violatesStrongFairness && !ignoresAlwaysEnabled) {
            splitWithoutStarvedConditions(members, from, to);
        }
    }

    private static boolean intersects(int[] members, int from, int to, BitSet acceptingStates) {
        for (int i = from; i < to; i++) {
            if (acceptingStates.get(members[i])) {
                return true;
            }
        }
        return false;
    }

    private void countConditions(int[] members, int from, int to) {
        counts.clear();
        for (int i = from; i < to; i++) {
            counts.nextState();
            int successorCount = successors.of(members[i]);
            for (int s = 0; s < successorCount; s++) {
                int target = successors.target(s);
                boolean staysInComponent =
                        target >= 0 && fairComponentOf[target] == lastFairComponent;
                for (int condition : conditions.of(successors.event(s))) {
                    counts.countEnabled(condition, staysInComponent);
                }
            }
        }
    }

    private void splitWithoutStarvedConditions(int[] members, int from, int to) {
        var starvedConditions = new BitSet();
        for (int i = 0; i < counts.enabledConditionCount(); i++) {
            int condition = counts.enabledCondition(i);
            if (!counts.isTaken(condition) && conditions.get(condition).strong()) {
                starvedConditions.set(condition);
            }
        }
        var remainingStates =
                Arrays.stream(members, from, to)
                        .filter(state -> !enables(state, starvedConditions))
                        .toArray();
        addGroup(remainingStates);
    }

    private boolean enables(int state, BitSet conditionIds) {
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            for (int condition : conditions.of(successors.event(s))) {
                if (conditionIds.get(condition)) {
                    return true;
                }
            }
        }
        return false;
    }
}
