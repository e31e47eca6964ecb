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
    private final FairnessCounts tally = new FairnessCounts();
    private final int[] groups;
    private final int[] fair;
    private int lastGroup = OUTSIDE;
    private int lastFair = OUTSIDE;
    private final Deque<int[]> open = new ArrayDeque<>();

    FairComponents(SuccessorBuffer successors, FairnessConditions conditions, int size) {
        this.successors = successors;
        this.conditions = conditions;
        groups = new int[size];
        fair = new int[size];
        components = new GraphComponents(successors, groups);
    }

    /// The number of the fair component that each state is in, from 1; 0 where it is in none.
    ///
    /// @param among the states to stay in
    /// @param visiting a component counts only when it has one of these
    int[] find(int[] among, BitSet visiting) {
        add(among);
        while (!open.isEmpty()) {
            components.visit(open.pop(), (members, from, to) -> judge(members, from, to, visiting));
        }
        return fair;
    }

    private void add(int[] states) {
        lastGroup++;
        for (int state : states) {
            groups[state] = lastGroup;
            components.forget(state);
        }
        open.push(states);
    }

    private void judge(int[] members, int from, int to, BitSet visiting) {
        if (!visits(members, from, to, visiting)) {
            return;
        }
        lastFair++;
        for (int i = from; i < to; i++) {
            fair[members[i]] = lastFair;
        }
        count(members, from, to);
        boolean neglects = false;
        boolean unfair = false;
        for (int i = 0; i < tally.touched(); i++) {
            int condition = tally.touched(i);
            if (!tally.taken(condition)) {
                unfair |= tally.alwaysEnabled(condition);
                neglects |= conditions.get(condition).strong();
            }
        }
        if (unfair || neglects) {
            Arrays.stream(members, from, to).forEach(state -> fair[state] = OUTSIDE);
        }
        if (neglects && !unfair) {
            addWithoutNeglected(members, from, to);
        }
    }

    private static boolean visits(int[] members, int from, int to, BitSet visiting) {
        for (int i = from; i < to; i++) {
            if (visiting.get(members[i])) {
                return true;
            }
        }
        return false;
    }

    private void count(int[] members, int from, int to) {
        tally.clear();
        for (int i = from; i < to; i++) {
            tally.next();
            int n = successors.of(members[i]);
            for (int s = 0; s < n; s++) {
                int target = successors.target(s);
                boolean within = target >= 0 && fair[target] == lastFair;
                for (int condition : conditions.of(successors.event(s))) {
                    tally.note(condition, within);
                }
            }
        }
    }

    private void addWithoutNeglected(int[] members, int from, int to) {
        var neglected = new BitSet();
        for (int i = 0; i < tally.touched(); i++) {
            int condition = tally.touched(i);
            if (!tally.taken(condition) && conditions.get(condition).strong()) {
                neglected.set(condition);
            }
        }
        var rest =
                Arrays.stream(members, from, to)
                        .filter(state -> !enables(state, neglected))
                        .toArray();
        add(rest);
    }

    private boolean enables(int state, BitSet wanted) {
        int n = successors.of(state);
        for (int s = 0; s < n; s++) {
            for (int condition : conditions.of(successors.event(s))) {
                if (wanted.get(condition)) {
                    return true;
                }
            }
        }
        return false;
    }
}
