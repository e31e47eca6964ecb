package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.protocols.Part;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Presents all hosts of a role, or all packets of a type, to a claim as a single collection.
///
/// @param parts the source of the elements
/// @param together builds the collection
/// @param latest a cache of recently built collections
record CollectionPart(
        ObservedPart parts, Function<List<?>, Object> together, Map<Integer, Object> latest)
        implements ObservedPart {

    private static final int CACHE_SIZE = 1 << 10;

    CollectionPart(ObservedPart parts, Function<List<?>, Object> together) {
        this(parts, together, new ConcurrentHashMap<>());
    }

    @Override
    public int view(int[] before, int[] state) {
        return parts.view(before, state);
    }

    @Override
    public Object value(int element) {
        var known = latest.get(element);
        if (known != null) {
            return known;
        }
        if (latest.size() >= CACHE_SIZE) {
            latest.clear();
        }
        var value = together.apply(parts.values(element));
        latest.put(element, value);
        return value;
    }

    @Override
    public Object valueIn(int[] before, int[] state, SlotValues slots) {
        return together.apply((List<?>) parts.valueIn(before, state, slots));
    }

    @Override
    public void addKey(int[] state, TupleMap.Key into) {
        parts.addKey(state, into);
    }

    @Override
    public boolean keeps(int slot, int[] before, int[] state) {
        return parts.keeps(slot, before, state);
    }

    @Override
    public boolean reads(int slot) {
        return parts.reads(slot);
    }

    @Override
    public List<Part> madeOf() {
        return parts.madeOf();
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
