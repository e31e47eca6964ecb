package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.List;

/// The values of a host's state, the shared variables or the ghost variables before and after
/// a step, as observed by a step invariant.
public record ChangedPart(Tables tables, int slot, PairMap pairs, List<int[]> views)
        implements ObservedPart {

    ChangedPart(Tables tables, int slot) {
        this(tables, slot, new PairMap(), new ArrayList<>());
    }

    @Override
    public int view(int[] before, int[] state) {
        int cachedId = pairs.get(before[slot], state[slot]);
        return cachedId == PairMap.ABSENT ? internValuePair(before[slot], state[slot]) : cachedId;
    }

    private int internValuePair(int before, int after) {
        synchronized (tables) {
            int cachedId = pairs.get(before, after);
            if (cachedId != PairMap.ABSENT) {
                return cachedId;
            }
            views.add(new int[] {before, after});
            pairs.put(before, after, views.size() - 1);
            return views.size() - 1;
        }
    }

    @Override
    public Object value(int element) {
        var pair = pairOf(element);
        return new Change<>(id(), tables.value(slot, pair[0]), tables.value(slot, pair[1]));
    }

    @Override
    public Object valueIn(int[] before, int[] state, SlotValues decoder) {
        return new Change<>(
                id(), decoder.value(slot, before[slot]), decoder.value(slot, state[slot]));
    }

    private int[] pairOf(int element) {
        synchronized (tables) {
            return views.get(element);
        }
    }

    private HostId id() {
        if (slot < tables.hosts()) {
            return tables.instance().hosts().get(slot);
        }
        return new HostId(slot == tables.sharedSlot() ? "shared" : "ghost", 0);
    }

    @Override
    public boolean reads(int changedSlot) {
        return changedSlot == slot;
    }

    @Override
    public List<SlotRef> slots() {
        return List.of(new SlotRef(slot, true), new SlotRef(slot, false));
    }

    /// Compares by identity, because instances are unique and contain mutable caches.
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
