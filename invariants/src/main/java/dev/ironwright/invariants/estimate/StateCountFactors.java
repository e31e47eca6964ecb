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
    private final AtomicReferenceArray<SlotHashes> slots;
    private final Map<String, Integer> places = new LinkedHashMap<>();
    private final HyperLogLog whole = new HyperLogLog();
    private volatile List<HyperLogLog> without = List.of();

    public StateCountFactors(Tables tables) {
        this.tables = tables;
        slots = new AtomicReferenceArray<>(tables.width());
    }

    /// Counts one more state that was found.
    public void add(int[] state) {
        var shares = new SlotHashes.Share[tables.slots()];
        long word = 0;
        for (int slot = 0; slot < shares.length; slot++) {
            shares[slot] = breakdown(slot).share(state[slot]);
            word += shares[slot].word();
        }
        var parts = without;
        var left = new long[parts.size()];
        for (var share : shares) {
            for (int i = 0; i < share.parts().length(); i++) {
                left[share.parts().get(i)] += share.differences().get(i);
            }
        }
        for (int part = 0; part < left.length; part++) {
            parts.get(part).add(StableHash.mix(word + left[part]));
        }
        whole.add(StableHash.mix(word));
    }

    private SlotHashes breakdown(int slot) {
        var known = slots.get(slot);
        if (known != null) {
            return known;
        }
        slots.compareAndSet(slot, null, new SlotHashes(tables, slot, this::place));
        return slots.get(slot);
    }

    /// The place of a part. In the states before it was met, nothing has to be thought away.
    private int place(String part) {
        synchronized (places) {
            var known = places.get(part);
            if (known != null) {
                return known;
            }
            var sketch = new HyperLogLog();
            sketch.addAll(whole);
            var more = new ArrayList<>(without);
            more.add(sketch);
            without = List.copyOf(more);
            places.put(part, more.size() - 1);
            return more.size() - 1;
        }
    }

    /// By how much each part multiplies the states, at least 1.
    public Map<String, Double> factors() {
        var factors = new TreeMap<String, Double>();
        synchronized (places) {
            double states = whole.distinct();
            places.forEach((part, place) -> {
                double factor = states / Math.max(1, without.get(place).distinct());
                factors.put(part, Math.max(1, factor));
            });
        }
        return factors;
    }
}
