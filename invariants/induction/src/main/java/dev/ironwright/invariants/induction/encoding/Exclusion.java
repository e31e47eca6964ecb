package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

import java.util.BitSet;
import java.util.Map;

/// The packets and variable values that must all be absent from a state.
public record Exclusion(ImmutableIntArray packets, Map<Integer, BitSet> values) {

    public static final Exclusion NOTHING = new Exclusion(ImmutableIntArray.of(), Map.of());

    public boolean allows(PartialState facts) {
        for (int i = 0; i < facts.slots().length(); i++) {
            var excluded = values.get(facts.slots().get(i));
            if (excluded != null && excluded.get(facts.values().get(i))) {
                return false;
            }
        }
        return packets.stream().noneMatch(facts::has);
    }
}
