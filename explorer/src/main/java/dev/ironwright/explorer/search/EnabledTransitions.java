package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;

import java.util.Arrays;

/// A reusable list of the transitions that are enabled in one state, in the order of
/// [Tables#rowsOf].
final class EnabledTransitions {

    private Moves[] transitionGroups = new Moves[16];
    private int groupCount;
    private int transitionCount;

    void clear() {
        groupCount = 0;
        transitionCount = 0;
    }

    /// Appends transitions, of which there must be at least one.
    void addGroup(Moves transitionGroup) {
        if (groupCount == transitionGroups.length) {
            transitionGroups = Arrays.copyOf(transitionGroups, 2 * groupCount);
        }
        transitionGroups[groupCount++] = transitionGroup;
        transitionCount += transitionGroup.size();
    }

    int groupCount() {
        return groupCount;
    }

    Moves groupAt(int groupIndex) {
        return transitionGroups[groupIndex];
    }

    /// Returns the total number of transitions.
    int transitionCount() {
        return transitionCount;
    }

    /// Returns true if some transition is not a fault.
    boolean hasNonFaultTransition() {
        for (int i = 0; i < groupCount; i++) {
            if (transitionGroups[i].progresses()) {
                return true;
            }
        }
        return false;
    }
}
