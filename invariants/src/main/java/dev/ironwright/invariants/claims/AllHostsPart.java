package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The states of all hosts of one role, as observed by a claim that selects a witness among
/// them.
public record AllHostsPart(Tables tables, List<Integer> hosts, PairMap pairIds, List<int[]> views)
        implements ObservedPart {

    AllHostsPart(Tables tables, List<Integer> hosts) {
        this(tables, hosts, new PairMap(), new ArrayList<>(List.of(new int[0])));
    }

    @Override
    public int view(int[] before, int[] state) {
        int prefixId = 0;
        for (int i = 0; i < hosts.size(); i++) {
            int host = hosts.get(i);
            int cachedId = pairIds.get(prefixId, state[host]);
            prefixId = cachedId == PairMap.ABSENT ? internNewPair(prefixId, state[host]) : cachedId;
        }
        return prefixId;
    }

    private int internNewPair(int prefixId, int state) {
        synchronized (tables) {
            int cachedId = pairIds.get(prefixId, state);
            if (cachedId != PairMap.ABSENT) {
                return cachedId;
            }
            var prefix = views.get(prefixId);
            views.add(IntStream.concat(IntStream.of(prefix), IntStream.of(state)).toArray());
            pairIds.put(prefixId, state, views.size() - 1);
            return views.size() - 1;
        }
    }

    @Override
    public Object value(int element) {
        return values(element);
    }

    @Override
    public List<?> values(int view) {
        var states = statesOf(view);
        return IntStream.range(0, states.length)
                .mapToObj(i -> ObservedPart.Host.located(tables, hosts.get(i), states[i]))
                .toList();
    }

    @Override
    public Object valueIn(int[] before, int[] state, SlotValues decoder) {
        var hostStates = new Object[hosts.size()];
        for (int i = 0; i < hostStates.length; i++) {
            int host = hosts.get(i);
            hostStates[i] = new At<>(tables.hostId(host), decoder.value(host, state[host]));
        }
        return List.of(hostStates);
    }

    @Override
    public void addKey(int[] state, TupleMap.Key into) {
        for (int host : hosts) {
            into.add(state[host]);
        }
    }

    private int[] statesOf(int view) {
        synchronized (tables) {
            return views.get(view);
        }
    }

    @Override
    public boolean reads(int slot) {
        // The hosts of a role are usually consecutive.
        return !hosts.isEmpty()
                && slot >= hosts.getFirst()
                && slot <= hosts.getLast()
                && hosts.contains(slot);
    }

    @Override
    public List<SlotRef> slots() {
        return hosts.stream().map(host -> new SlotRef(host, false)).toList();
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
