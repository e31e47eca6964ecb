package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// A server's large set: the keys of a [PersistentMap]. It behaves like a [CompactSet].
@SuppressWarnings({"serial", "ReferenceEquality"})
public final class PersistentSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1;

    private final PersistentMap<E, Object> map;
    private int cachedHashCode;

    PersistentSet(PersistentMap<E, Object> map) {
        this.map = map;
    }

    /// Converts a collection, unless it has this class.
    @SuppressWarnings("unchecked") // An immutable set is covariant.
    public static <E> PersistentSet<E> from(Collection<? extends E> source) {
        if (source instanceof PersistentSet<?>) {
            return (PersistentSet<E>) source;
        }
        Map<E, Object> entries = CompactMap.of(CompactSet.<E>copyOf(source), _ -> true);
        return new PersistentSet<>(PersistentMap.from(entries));
    }

    PersistentSet<E> allowingNullLookup() {
        return keysOf(map.allowingNullLookup());
    }

    private PersistentSet<E> keysOf(PersistentMap<E, Object> updated) {
        return updated == map ? this : new PersistentSet<>(updated);
    }

    /// Returns this set with an element added.
    public PersistentSet<E> plus(E element) {
        return keysOf(map.plus(element, true));
    }

    /// Returns this set without an element.
    public PersistentSet<E> minus(Object element) {
        return keysOf(map.minus(element));
    }

    /// Adds the smaller collection to the larger. Of equal elements, it keeps that of `set`.
    public static <E> Set<E> union(Set<? extends E> set, Collection<? extends E> added) {
        boolean extendsSet = set.size() >= added.size() / 2;
        var result = PersistentSet.<E>from(extendsSet ? set : added);
        for (E element : distinct(extendsSet ? added : set)) {
            result = (extendsSet ? result : result.minus(element)).plus(element);
        }
        return StableSet.copyOf(result);
    }

    /// Returns the elements that are also in a collection, traversing the smaller of the two.
    public Set<E> intersection(Collection<?> retained) {
        if (retained.size() >= size()) {
            return filter(StableSet.copyOf(retained)::contains);
        }
        var common = new ArrayList<E>();
        for (var element : distinct(retained)) {
            var entry = map.find(element);
            if (entry != null) {
                common.add(entry.getKey());
            }
        }
        return StableSet.copyOf(common);
    }

    /// Returns the elements that are not in a collection.
    public Set<E> difference(Collection<?> removed) {
        if (removed.size() >= size() / 2) {
            return filter(Predicate.not(StableSet.copyOf(removed)::contains));
        }
        var result = this;
        for (var element : distinct(removed)) {
            result = result.minus(element);
        }
        return StableSet.copyOf(result);
    }

    /// Returns the elements that satisfy a condition, which is tested in iteration order.
    public Set<E> filter(Predicate<? super E> condition) {
        return StableSet.copyOf(keysOf(map.restrict(condition)));
    }

    private static <E> Collection<E> distinct(Collection<? extends E> values) {
        return StableSet.unordered(StableSet.<E>copyOf(values));
    }

    @Override
    public Iterator<E> iterator() {
        return map.keyIterator();
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return map.containsKey(element);
    }

    @Override
    public boolean remove(@Nullable Object element) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PersistentSet<?> set
                ? map.hasSameKeys(set.map)
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        int hash = cachedHashCode;
        if (hash == 0) {
            hash = super.hashCode();
            cachedHashCode = hash;
        }
        return hash;
    }

    private Object writeReplace() {
        return CompactSet.copyOf(this);
    }
}
