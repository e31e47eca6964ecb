package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

import java.util.Arrays;
import java.util.TreeSet;

/// Builds a partial state ([PartialState]), rejecting conflicting values for the same variable.
public final class PartialStateBuilder {

    private final int[] values;
    private final TreeSet<Integer> packets;

    public PartialStateBuilder(int slots) {
        values = new int[slots];
        packets = new TreeSet<>();
        Arrays.fill(values, -1);
    }

    /// With what the other has collected so far.
    public PartialStateBuilder(PartialStateBuilder other) {
        values = other.values.clone();
        packets = new TreeSet<>(other.packets);
    }

    public PartialStateBuilder(int slots, PartialState facts) {
        this(slots);
        for (int i = 0; i < facts.slots().length(); i++) {
            values[facts.slots().get(i)] = facts.values().get(i);
        }
        packets.addAll(facts.packets().asList());
    }

    /// Says what a slot is; false when it was said to be something else.
    public boolean slot(int slot, int value) {
        if (values[slot] >= 0) {
            return values[slot] == value;
        }
        values[slot] = value;
        return true;
    }

    public void packet(int packet) {
        packets.add(packet);
    }

    public PartialState build() {
        var slots = ImmutableIntArray.builder();
        var known = ImmutableIntArray.builder();
        for (int slot = 0; slot < values.length; slot++) {
            if (values[slot] >= 0) {
                slots.add(slot);
                known.add(values[slot]);
            }
        }
        return new PartialState(slots.build(), known.build(), ImmutableIntArray.copyOf(packets));
    }
}
