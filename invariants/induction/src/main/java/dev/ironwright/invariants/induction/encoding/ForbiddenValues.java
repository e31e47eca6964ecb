package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// The combinations of variable values that violate an invariant while a given set of packets
/// is in flight.
public final class ForbiddenValues {

    private final Map<ImmutableIntArray, Set<ImmutableIntArray>> bySlots = new LinkedHashMap<>();

    void add(PartialState facts) {
        bySlots.computeIfAbsent(facts.slots(), _ -> new LinkedHashSet<>()).add(facts.values());
    }

    /// The combinations of values by the slots that they are of; no slots mean that the packets alone
    /// are forbidden.
    public Map<ImmutableIntArray, Set<ImmutableIntArray>> bySlots() {
        return bySlots;
    }
}
