package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

/// A partial state: the values of some state variables, and some packets that are in flight.
///
/// @param slots the indices of the variables, in ascending order
/// @param values the value id of each variable
/// @param packets the distinct packet ids, in ascending order
public record PartialState(
        ImmutableIntArray slots, ImmutableIntArray values, ImmutableIntArray packets) {

    /// The value of a slot, or -1 when nothing is said of it.
    int value(int slot) {
        for (int i = 0; i < slots.length(); i++) {
            if (slots.get(i) == slot) {
                return values.get(i);
            }
        }
        return -1;
    }

    boolean has(int packet) {
        return packets.contains(packet);
    }
}
