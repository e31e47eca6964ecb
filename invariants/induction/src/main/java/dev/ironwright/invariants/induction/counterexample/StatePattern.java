package dev.ironwright.invariants.induction.counterexample;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;

import dev.ironwright.invariants.induction.encoding.Exclusion;

import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// A generalized counterexample to induction: every matching state is either a counterexample
/// or violates the assumed invariants.
///
/// @param slots the matching values of each relevant state variable
/// @param packets sets of packets; at least one packet of each set must be in flight
public record StatePattern(
        Map<Integer, BitSet> slots,
        List<BitSet> packets,
        Exclusion without,
        List<RelevantPart> matters) {

    /// Every state is like this.
    public static final StatePattern ANY =
            new StatePattern(Map.of(), List.of(), Exclusion.NOTHING, List.of());

    public StatePattern {
        slots = ImmutableMap.copyOf(slots);
        packets = ImmutableList.copyOf(packets);
        matters = ImmutableList.copyOf(matters);
    }
}
