package dev.ironwright.invariants.estimate;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Estimates the factor by which each field and message type multiplies the number of states,
/// by counting the states that remain distinct when it is ignored.
public final class StateCountFactors {

    private final Tables tables;
    private final AtomicReferenceArray<SlotHashes> hashesBySlot;
    private final Map<String, Integer> partIndices = new LinkedHashMap<>();
    private final HyperLogLog allStates = new HyperLogLog();
    private volatile List<HyperLogLog> statesWithoutPart = List.of();

    public StateCountFactors(Tables tables) {
        this.tables = tables;
        hashesBySlot = new AtomicReferenceArray<>(tables.width());
    }

    /// Counts a newly found state.
    public void add(int[] state) {
        var hashes = new SlotHashes.ValueHash[tables.slots()];
        long hash = 0;
        for (int slot = 0; slot < hashes.length; slot++) {
            hashes[slot] = hashesOf(slot).hashOf(state[slot]);
            hash += hashes[slot].hash();
        }
        var sketches = statesWithoutPart;
        var differences = new long[sketches.size()];
        for (var valueHash : hashes) {
            for (int i = 0; i < valueHash.parts().length(); i++) {
                differences[valueHash.parts().get(i)] += valueHash.differences().get(i);
            }
        }
        for (int part = 0; part < differences.length; part++) {
            sketches.get(part).add(StableHash.mix(hash + differences[part]));
        }
        allStates.add(StableHash.mix(hash));
    }

    private SlotHashes hashesOf(int slot) {
        var cached = hashesBySlot.get(slot);
        if (cached != null) {
            return cached;
        }
        hashesBySlot.compareAndSet(slot, null, new SlotHashes(tables, slot, this::indexOf));
        return hashesBySlot.get(slot);
    }

    /// Returns the index of a field or message type, and registers it if it is new. A new one
    /// gets a copy of the HyperLogLog counter of all states, because ignoring it would not
    /// have merged any earlier states.
    private int indexOf(String part) {
        synchronized (partIndices) {
            var cached = partIndices.get(part);
            if (cached != null) {
                return cached;
            }
            var sketch = new HyperLogLog();
            sketch.addAll(allStates);
            var extendedSketches = new ArrayList<>(statesWithoutPart);
            extendedSketches.add(sketch);
            statesWithoutPart = List.copyOf(extendedSketches);
            partIndices.put(part, extendedSketches.size() - 1);
            return extendedSketches.size() - 1;
        }
    }

    /// Returns the factor, at least 1, by which each part multiplies the number of states.
    public Map<String, Double> factors() {
        var factors = new TreeMap<String, Double>();
        synchronized (partIndices) {
            double states = allStates.distinct();
            partIndices.forEach((part, index) -> {
                double factor = states / Math.max(1, statesWithoutPart.get(index).distinct());
                factors.put(part, Math.max(1, factor));
            });
        }
        return factors;
    }
}
