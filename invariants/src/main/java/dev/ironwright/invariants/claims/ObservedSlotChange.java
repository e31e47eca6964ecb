package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;

import java.util.List;

/// The values of a host's state, the shared variables or the ghost variables before and after
/// a step, as observed by a step invariant.
public record ObservedSlotChange(
        Tables transitionTables,
        int slot,
        Class<?> type,
        PairMap idsByValuePair,
        AppendOnlyArray<int[]> valuePairsById)
        implements ObservedPart {

    ObservedSlotChange(Tables transitionTables, int slot, Class<?> type) {
        this(transitionTables, slot, type, new PairMap(), new AppendOnlyArray<>());
    }

    @Override
    public int valueId(int[] stateBefore, int[] stateVector) {
        int cachedId = idsByValuePair.get(stateBefore[slot], stateVector[slot]);
        return cachedId == PairMap.ABSENT
                ? internValuePair(stateBefore[slot], stateVector[slot])
                : cachedId;
    }

    private int internValuePair(int valueIdBefore, int valueIdAfter) {
        synchronized (transitionTables) {
            int cachedId = idsByValuePair.get(valueIdBefore, valueIdAfter);
            if (cachedId != PairMap.ABSENT) {
                return cachedId;
            }
            valuePairsById.add(new int[] {valueIdBefore, valueIdAfter});
            idsByValuePair.put(valueIdBefore, valueIdAfter, valuePairsById.size() - 1);
            return valuePairsById.size() - 1;
        }
    }

    @Override
    public Object elementValue(int pairId) {
        var valueIdPair = valuePairsById.get(pairId);
        return changeOf(
                transitionTables.value(slot, valueIdPair[0]),
                transitionTables.value(slot, valueIdPair[1]));
    }

    @Override
    public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        return changeOf(
                decoder.value(slot, stateBefore[slot]), decoder.value(slot, stateVector[slot]));
    }

    private Change<?> changeOf(Object before, Object after) {
        return new Change<>(ownerHostId(), Ghosts.select(before, type), Ghosts.select(after, type));
    }

    private HostId ownerHostId() {
        if (slot < transitionTables.hosts()) {
            return transitionTables.instance().hosts().get(slot);
        }
        return new HostId(slot == transitionTables.sharedSlot() ? "shared" : "ghost", 0);
    }

    @Override
    public boolean readsSlot(int changedSlot) {
        return changedSlot == slot;
    }

    @Override
    public List<SlotRef> underlyingSlots() {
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
