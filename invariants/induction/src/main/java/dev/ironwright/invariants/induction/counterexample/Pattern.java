package dev.ironwright.invariants.induction.counterexample;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;

import dev.ironwright.invariants.induction.encoding.Exclusion;

import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// What of a state makes it a counterexample: all states like this are one, or satisfy not even the
/// invariants.
///
/// @param slots the values that slots may have; slots that do not matter are left out
/// @param packets for each packet that is needed, those of which any will do
public record Pattern(
        Map<Integer, BitSet> slots,
        List<BitSet> packets,
        Exclusion without,
        List<RelevantPart> matters) {

    /// Every state is like this.
    public static final Pattern ANY =
            new Pattern(Map.of(), List.of(), Exclusion.NOTHING, List.of());

    public Pattern {
        slots = ImmutableMap.copyOf(slots);
        packets = ImmutableList.copyOf(packets);
        matters = ImmutableList.copyOf(matters);
    }
}
