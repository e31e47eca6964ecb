package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Moves;

import java.util.Arrays;

/// A reusable list of the transitions that are enabled in one state, in the order of
/// [Tables#rowsOf].
final class EnabledMoves {

    private Moves[] moveGroups = new Moves[16];
    private int count;
    private int transitions;

    void clear() {
        count = 0;
        transitions = 0;
    }

    /// Appends transitions, of which there must be at least one.
    void add(Moves moves) {
        if (count == moveGroups.length) {
            moveGroups = Arrays.copyOf(moveGroups, 2 * count);
        }
        moveGroups[count++] = moves;
        transitions += moves.size();
    }

    int count() {
        return count;
    }

    Moves get(int i) {
        return moveGroups[i];
    }

    /// Returns the total number of transitions.
    int transitions() {
        return transitions;
    }

    /// Returns true if some transition is not a fault.
    boolean progresses() {
        for (int i = 0; i < count; i++) {
            if (moveGroups[i].progresses()) {
                return true;
            }
        }
        return false;
    }
}
