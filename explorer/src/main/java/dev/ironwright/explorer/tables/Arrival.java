package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.Event;

import org.jspecify.annotations.Nullable;

/// A reusable buffer for a successor state, which also records its predecessor and the slots of
/// the state vector that changed. [Tables#apply] fills it.
public final class Arrival {

    /// The value of [#event] if the step did not come from the tables.
    public static final int NO_EVENT = -1;

    private final int[] state;
    private final int[] changed;
    private int changes;
    private int event = NO_EVENT;
    private int @Nullable [] before;

    /// @param width the length of a state's vector
    public Arrival(int width) {
        this(new int[width]);
    }

    private Arrival(int[] state) {
        this.state = state;
        changed = new int[2 * state.length]; // a slot may be written twice
    }

    /// Wraps a state that has no predecessor.
    public static Arrival at(int[] initial) {
        return new Arrival(initial);
    }

    /// Creates the arrival for a step between two states.
    public static Arrival of(int[] before, int[] after) {
        var arrival = new Arrival(after.length);
        arrival.from(before, before.length);
        for (int slot = 0; slot < after.length; slot++) {
            arrival.write(slot, after[slot]);
        }
        return arrival;
    }

    /// Resets this buffer to a copy of `origin`.
    void from(int[] origin, int slots) {
        System.arraycopy(origin, 0, state, 0, slots);
        before = origin;
        changes = 0;
        event = NO_EVENT;
    }

    /// Records the event. Must be called after all slots are written.
    void by(Event happened) {
        event = happened.id();
    }

    /// Sets a slot, and records whether it changed.
    public void write(int slot, int id) {
        if (state[slot] != id) {
            state[slot] = id;
            changed[changes++] = slot;
            event = NO_EVENT;
        }
    }

    /// Returns the state vector, which is overwritten when this buffer is reused.
    public int[] state() {
        return state;
    }

    /// Returns the predecessor, or null if there is none.
    public int @Nullable [] before() {
        return before;
    }

    /// Returns the id of the step's event, or [#NO_EVENT]. It determines the acting host's old
    /// and new state.
    public int event() {
        return event;
    }

    /// The number of slots that the step changed.
    public int changes() {
        return changes;
    }

    /// One of the slots that the step changed.
    public int changed(int i) {
        return changed[i];
    }
}
