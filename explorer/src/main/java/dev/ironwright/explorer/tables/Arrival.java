package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.PacketSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/// A reusable buffer for a successor state, which also records its predecessor and the slots of
/// the state vector that changed. [Tables#apply] fills it.
public final class Arrival {

    /// The value of [#event] if the step did not come from the tables.
    public static final int NO_EVENT = -1;

    private final int[] state;
    private final int[] changedSlots;
    private final PacketSet packets = new PacketSet();
    private final PacketSet newPackets = new PacketSet();
    private boolean hasPackets;
    private final Memo memo = new Memo();
    private final Memo memoBefore = new Memo();
    private boolean fixedPredecessor;
    private int length;
    private int changes;
    private int event = NO_EVENT;
    private int @Nullable [] before;

    /// Holds the id that one function has computed for a state.
    public static final class Memo {
        private @Nullable Object function;
        private int id;

        /// Returns the id if this function has stored it, and otherwise -1.
        @SuppressWarnings("ReferenceEquality")
        public int get(Object owner) {
            return function == owner ? id : -1;
        }

        public void put(Object owner, int result) {
            function = owner;
            id = result;
        }
    }

    /// @param width the length of a state's vector
    public Arrival(int width) {
        this(new int[width]);
    }

    private Arrival(int[] state) {
        this.state = state;
        changedSlots = new int[2 * state.length]; // a slot may be written twice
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
        if (slots < length) {
            Arrays.fill(state, slots, length, 0);
        }
        length = slots;
        before = origin;
        changes = 0;
        event = NO_EVENT;
        hasPackets = false;
        memo.function = null;
    }

    /// Declares whether all steps until the next call start in the same state.
    public void fixPredecessor(boolean fixed) {
        fixedPredecessor = fixed;
        memoBefore.function = null;
    }

    /// Returns a memo that is cleared when the state changes.
    public Memo memo() {
        return memo;
    }

    /// Returns a memo for the predecessor.
    public Memo memoBefore() {
        if (!fixedPredecessor) {
            memoBefore.function = null;
        }
        return memoBefore;
    }

    /// Records the event. Must be called after all slots are written.
    void by(Event stepEvent) {
        event = stepEvent.id();
    }

    /// Sets a slot, and records whether it changed.
    public void write(int slot, int id) {
        if (state[slot] != id) {
            state[slot] = id;
            markChanged(slot);
        }
    }

    /// Records a change. In the bit form of a state, a channel changes elsewhere than in its slot.
    void markChanged(int slot) {
        changedSlots[changes++] = slot;
        hasPackets = false;
        memo.function = null;
        event = NO_EVENT;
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

    /// Returns the number of slots that the step changed.
    public int changes() {
        return changes;
    }

    /// Returns the `i`-th slot that the step changed.
    public int changed(int i) {
        return changedSlots[i];
    }

    /// Returns the packets in flight. The set is overwritten when this buffer is reused.
    public PacketSet packets(Tables tables) {
        if (!hasPackets) {
            tables.packetBits().load(state, packets);
            hasPackets = true;
        }
        return packets;
    }

    /// Returns the packets in flight that the predecessor lacks. The set is overwritten by the
    /// next call.
    public PacketSet newPackets(Tables tables) {
        var predecessor = Objects.requireNonNull(before);
        if (tables.packetBits().isBits(state)) {
            tables.packetBits().loadDifference(state, predecessor, newPackets);
            return newPackets;
        }
        newPackets.clear();
        for (int i = 0; i < changes; i++) {
            int slot = changedSlots[i];
            if (slot >= tables.firstChannelSlot()) {
                var channel = tables.channelAt(slot);
                newPackets.addDifference(channel, state[slot], predecessor[slot]);
            }
        }
        return newPackets;
    }
}
