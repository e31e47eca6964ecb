package dev.ironwright.invariants.claims;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.IdSequenceCache;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;

import java.util.List;
import java.util.stream.IntStream;

/// The states of all hosts of one role, as observed by a claim that selects a witness among
/// them.
public record ObservedRoleHosts(
        Tables transitionTables,
        List<Integer> hostIndices,
        PairMap idsByPrefixAndState,
        AppendOnlyArray<int[]> stateIdsByValueId)
        implements ObservedPart {

    ObservedRoleHosts(Tables transitionTables, List<Integer> hostIndices) {
        this(transitionTables, hostIndices, new PairMap(), new AppendOnlyArray<>());
        stateIdsByValueId.add(new int[0]);
    }

    @Override
    public int valueId(int[] stateBefore, int[] stateVector) {
        int prefixId = 0;
        for (int i = 0; i < hostIndices.size(); i++) {
            int hostIndex = hostIndices.get(i);
            int cachedId = idsByPrefixAndState.get(prefixId, stateVector[hostIndex]);
            prefixId =
                    cachedId == PairMap.ABSENT
                            ? internNewPair(prefixId, stateVector[hostIndex])
                            : cachedId;
        }
        return prefixId;
    }

    private int internNewPair(int prefixId, int stateId) {
        synchronized (transitionTables) {
            int cachedId = idsByPrefixAndState.get(prefixId, stateId);
            if (cachedId != PairMap.ABSENT) {
                return cachedId;
            }
            var prefixStateIds = stateIdsByValueId.get(prefixId);
            stateIdsByValueId.add(Ints.concat(prefixStateIds, new int[] {stateId}));
            idsByPrefixAndState.put(prefixId, stateId, stateIdsByValueId.size() - 1);
            return stateIdsByValueId.size() - 1;
        }
    }

    @Override
    public Object elementValue(int elementId) {
        return elementValues(elementId);
    }

    @Override
    public List<?> elementValues(int valueId) {
        var stateIds = stateIdsByValueId.get(valueId);
        return IntStream.range(0, stateIds.length)
                .mapToObj(i ->
                        ObservedPart.HostState.hostWithState(
                                transitionTables, hostIndices.get(i), stateIds[i]))
                .toList();
    }

    @Override
    public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        var hostStates = new Object[hostIndices.size()];
        for (int i = 0; i < hostStates.length; i++) {
            int hostIndex = hostIndices.get(i);
            hostStates[i] =
                    new At<>(
                            transitionTables.hostId(hostIndex),
                            decoder.value(hostIndex, stateVector[hostIndex]));
        }
        return List.of(hostStates);
    }

    @Override
    public void appendToKey(int[] stateVector, IdSequenceCache.IdSequenceKey keyBuilder) {
        for (int hostIndex : hostIndices) {
            keyBuilder.add(stateVector[hostIndex]);
        }
    }

    @Override
    public boolean readsSlot(int slot) {
        // The hosts of a role are usually consecutive.
        return !hostIndices.isEmpty()
                && slot >= hostIndices.getFirst()
                && slot <= hostIndices.getLast()
                && hostIndices.contains(slot);
    }

    @Override
    public List<SlotRef> underlyingSlots() {
        return hostIndices.stream().map(hostIndex -> new SlotRef(hostIndex, false)).toList();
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
