package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.PacketSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/// A reusable buffer for a successor state, which also records its predecessor and the slots of
/// the state vector that changed. [Tables#apply] fills it.
public final class Arrival {

    /// The value of [#eventId] if the step did not come from the tables.
    public static final int NO_EVENT = -1;

    private final int[] stateVector;
    private final int[] changedSlots;
    private final PacketSet packetsInFlight = new PacketSet();
    private final PacketSet newPackets = new PacketSet();
    private boolean arePacketsLoaded;
    private final Memo stateMemo = new Memo();
    private final Memo predecessorMemo = new Memo();
    private boolean isPredecessorFixed;
    private int usedSlotCount;
    private int changedSlotCount;
    private int eventId = NO_EVENT;
    private long stepCount;
    private int @Nullable [] predecessorState;

    /// Holds the id that one function has computed for a state.
    public static final class Memo {
        private @Nullable Object memoizedFunction;
        private int memoizedId;

        /// Returns the id if this function has stored it, and otherwise -1.
        @SuppressWarnings("ReferenceEquality")
        public int get(Object callingFunction) {
            return memoizedFunction == callingFunction ? memoizedId : -1;
        }

        public void put(Object callingFunction, int resultId) {
            memoizedFunction = callingFunction;
            memoizedId = resultId;
        }
    }

    /// @param stateVectorLength the length of a state's vector
    public Arrival(int stateVectorLength) {
        this(new int[stateVectorLength]);
    }

    private Arrival(int[] stateVector) {
        this.stateVector = stateVector;
        changedSlots = new int[2 * stateVector.length]; // a slot may be written twice
    }

    /// Wraps a state that has no predecessor.
    public static Arrival at(int[] initialState) {
        return new Arrival(initialState);
    }

    /// Creates the arrival for a step between two states.
    public static Arrival of(int[] predecessorState, int[] successorState) {
        var successor = new Arrival(successorState.length);
        successor.resetTo(predecessorState, predecessorState.length);
        for (int slot = 0; slot < successorState.length; slot++) {
            successor.write(slot, successorState[slot]);
        }
        return successor;
    }

    /// Resets this buffer to a copy of `sourceState`.
    void resetTo(int[] sourceState, int slotCount) {
        System.arraycopy(sourceState, 0, stateVector, 0, slotCount);
        if (slotCount < usedSlotCount) {
            Arrays.fill(stateVector, slotCount, usedSlotCount, 0);
        }
        usedSlotCount = slotCount;
        predecessorState = sourceState;
        stepCount++;
        changedSlotCount = 0;
        eventId = NO_EVENT;
        arePacketsLoaded = false;
        stateMemo.memoizedFunction = null;
    }

    /// Returns the number of steps that this buffer has held, which lets a thread sample its steps.
    public long stepCount() {
        return stepCount;
    }

    /// Declares whether all steps until the next call start in the same state.
    public void fixPredecessor(boolean isFixed) {
        isPredecessorFixed = isFixed;
        predecessorMemo.memoizedFunction = null;
    }

    /// Returns a memo that is cleared when the state changes.
    public Memo memo() {
        return stateMemo;
    }

    /// Returns a memo for the predecessor.
    public Memo memoBefore() {
        if (!isPredecessorFixed) {
            predecessorMemo.memoizedFunction = null;
        }
        return predecessorMemo;
    }

    /// Records the event. Must be called after all slots are written.
    void recordEvent(Event stepEvent) {
        eventId = stepEvent.id();
    }

    /// Sets a slot, and records whether it changed.
    public void write(int slot, int valueId) {
        if (stateVector[slot] != valueId) {
            stateVector[slot] = valueId;
            markChanged(slot);
        }
    }

    /// Records a change. In the bit form of a state, a channel changes elsewhere than in its slot.
    void markChanged(int slot) {
        changedSlots[changedSlotCount++] = slot;
        arePacketsLoaded = false;
        stateMemo.memoizedFunction = null;
        eventId = NO_EVENT;
    }

    /// Returns the state vector, which is overwritten when this buffer is reused.
    public int[] state() {
        return stateVector;
    }

    /// Returns the predecessor, or null if there is none.
    public int @Nullable [] before() {
        return predecessorState;
    }

    /// Returns the id of the step's event, or [#NO_EVENT]. It determines the acting host's old
    /// and new state.
    public int event() {
        return eventId;
    }

    /// Returns the number of slots that the step changed.
    public int changes() {
        return changedSlotCount;
    }

    /// Returns the `i`-th slot that the step changed.
    public int changed(int i) {
        return changedSlots[i];
    }

    /// Returns the packets in flight. The set is overwritten when this buffer is reused.
    public PacketSet packets(Tables transitionTables) {
        if (!arePacketsLoaded) {
            transitionTables.packetBits().load(stateVector, packetsInFlight);
            arePacketsLoaded = true;
        }
        return packetsInFlight;
    }

    /// Returns the packets in flight that the predecessor lacks. The set is overwritten by the
    /// next call.
    public PacketSet newPackets(Tables transitionTables) {
        var predecessor = Objects.requireNonNull(predecessorState);
        if (transitionTables.packetBits().isBits(stateVector)) {
            transitionTables.packetBits().loadDifference(stateVector, predecessor, newPackets);
            return newPackets;
        }
        newPackets.clear();
        for (int i = 0; i < changedSlotCount; i++) {
            int slot = changedSlots[i];
            if (slot >= transitionTables.firstChannelSlot()) {
                var channel = transitionTables.channelAt(slot);
                newPackets.addDifference(channel, stateVector[slot], predecessor[slot]);
            }
        }
        return newPackets;
    }
}
