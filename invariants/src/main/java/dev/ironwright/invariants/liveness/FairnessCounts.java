package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.liveness.GraphComponents.IntStack;

import java.util.Arrays;

/// Counts, for each fairness condition, the states of a component that enable it, and records
/// whether it is taken there. Clearing takes time proportional to the entries used. Not
/// thread-safe.
final class FairnessCounts {

    private int[] enabledIn = new int[64];
    private boolean[] taken = new boolean[64];
    private int[] lastState = new int[64];
    private final IntStack touched = new IntStack();
    private int states;

    void clear() {
        for (int i = 0; i < touched.size(); i++) {
            int condition = touched.get(i);
            enabledIn[condition] = 0;
            taken[condition] = false;
            lastState[condition] = 0;
        }
        touched.truncate(0);
        states = 0;
    }

    /// Starts counting for the next state of the component.
    void nextState() {
        states++;
    }

    /// Records that a condition is enabled in the current state.
    ///
    /// @param staysInComponent whether the step that satisfies the condition stays in the component
    void countEnabled(int condition, boolean staysInComponent) {
        if (condition >= enabledIn.length) {
            int length = Math.max(2 * enabledIn.length, condition + 1);
            enabledIn = Arrays.copyOf(enabledIn, length);
            taken = Arrays.copyOf(taken, length);
            lastState = Arrays.copyOf(lastState, length);
        }
        if (enabledIn[condition] == 0) {
            touched.push(condition);
        }
        if (lastState[condition] != states) {
            lastState[condition] = states;
            enabledIn[condition]++;
        }
        taken[condition] |= staysInComponent;
    }

    /// Returns the number of conditions that are enabled in at least one state.
    int touched() {
        return touched.size();
    }

    int touched(int i) {
        return touched.get(i);
    }

    boolean taken(int condition) {
        return taken[condition];
    }

    boolean alwaysEnabled(int condition) {
        return enabledIn[condition] == states;
    }
}
