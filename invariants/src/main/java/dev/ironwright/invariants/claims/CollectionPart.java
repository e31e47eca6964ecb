package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.tables.SlotValues;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Presents all hosts of a role, or all packets of a type, to a claim as a single collection.
///
/// @param source the source of the elements
/// @param collector builds the collection
/// @param recent a cache of recently built collections
public record CollectionPart(
        ObservedPart source, Function<List<?>, Object> collector, Map<Integer, Object> recent)
        implements ObservedPart {

    private static final int CACHE_SIZE = 1 << 10;

    CollectionPart(ObservedPart source, Function<List<?>, Object> collector) {
        this(source, collector, new ConcurrentHashMap<>());
    }

    @Override
    public int view(int[] before, int[] state) {
        return source.view(before, state);
    }

    @Override
    public Object value(int element) {
        var cached = recent.get(element);
        if (cached != null) {
            return cached;
        }
        if (recent.size() >= CACHE_SIZE) {
            recent.clear();
        }
        var value = collector.apply(source.values(element));
        recent.put(element, value);
        return value;
    }

    @Override
    public Object valueIn(int[] before, int[] state, SlotValues decoder) {
        return collector.apply((List<?>) source.valueIn(before, state, decoder));
    }

    @Override
    public void addKey(int[] state, TupleMap.Key into) {
        source.addKey(state, into);
    }

    @Override
    public boolean ignoresChange(int slot, int[] before, int[] state) {
        return source.ignoresChange(slot, before, state);
    }

    @Override
    public boolean reads(int slot) {
        return source.reads(slot);
    }

    @Override
    public List<SlotRef> slots() {
        return source.slots();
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
