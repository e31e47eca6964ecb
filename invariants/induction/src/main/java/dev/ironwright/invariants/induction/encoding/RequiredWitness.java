package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

import java.util.BitSet;
import java.util.Map;

/// An existential constraint: a state that matches `when` must contain one of the given packets
/// or host states.
///
/// @param hosts the acceptable states, by host index
public record RequiredWitness(
        PartialState when, ImmutableIntArray packets, Map<Integer, BitSet> hosts) {

    public boolean isMetBy(int slot, int value) {
        var states = hosts.get(slot);
        return states != null && states.get(value);
    }
}
