package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.IdSequenceCache;
import dev.ironwright.explorer.tables.SlotValues;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Presents all hosts of a role, or all packets of a type, to a claim as a single collection.
///
/// @param elementSource the source of the elements
/// @param collectionFactory builds the collection
/// @param recentCollections a cache of recently built collections
public record ObservedCollection(
        ObservedPart elementSource,
        Function<List<?>, Object> collectionFactory,
        Map<Integer, Object> recentCollections)
        implements ObservedPart {

    private static final int CACHE_SIZE = 1 << 10;

    ObservedCollection(ObservedPart elementSource, Function<List<?>, Object> collectionFactory) {
        this(elementSource, collectionFactory, new ConcurrentHashMap<>());
    }

    @Override
    public int valueId(int[] stateBefore, int[] stateVector) {
        return elementSource.valueId(stateBefore, stateVector);
    }

    @Override
    public Object elementValue(int elementId) {
        var cachedCollection = recentCollections.get(elementId);
        if (cachedCollection != null) {
            return cachedCollection;
        }
        if (recentCollections.size() >= CACHE_SIZE) {
            recentCollections.clear();
        }
        var collection = collectionFactory.apply(elementSource.elementValues(elementId));
        recentCollections.put(elementId, collection);
        return collection;
    }

    @Override
    public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        return collectionFactory.apply(
                (List<?>) elementSource.valueInState(stateBefore, stateVector, decoder));
    }

    @Override
    public void appendToKey(int[] stateVector, IdSequenceCache.IdSequenceKey keyBuilder) {
        elementSource.appendToKey(stateVector, keyBuilder);
    }

    @Override
    public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
        return elementSource.ignoresChange(slot, stateBefore, stateVector);
    }

    @Override
    public boolean readsSlot(int slot) {
        return elementSource.readsSlot(slot);
    }

    @Override
    public List<SlotRef> underlyingSlots() {
        return elementSource.underlyingSlots();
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
