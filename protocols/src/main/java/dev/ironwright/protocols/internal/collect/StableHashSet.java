package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;

/// A `HashSet` that iterates in [ValueOrder]. Lookups, updates and copies do not sort.
@SuppressWarnings("NonApiType") // The factories replace expressions of type HashSet.
public class StableHashSet<E> extends HashSet<E> {

    private static final long serialVersionUID = 1;

    public StableHashSet() {}

    public StableHashSet(int capacity) {
        super(capacity);
    }

    public StableHashSet(int capacity, float loadFactor) {
        super(capacity, loadFactor);
    }

    public StableHashSet(Collection<? extends E> source) {
        super(StableSet.unordered(source));
    }

    public static <E> HashSet<E> create() {
        return new StableHashSet<>();
    }

    public static <E> HashSet<E> create(int capacity) {
        return new StableHashSet<>(capacity);
    }

    public static <E> HashSet<E> create(int capacity, float loadFactor) {
        return new StableHashSet<>(capacity, loadFactor);
    }

    public static <E> HashSet<E> create(Collection<? extends E> source) {
        return new StableHashSet<>(source);
    }

    /// Returns a view that iterates in hash order.
    final Set<E> inHashOrder() {
        return new AbstractSet<>() {
            @Override
            public Iterator<E> iterator() {
                return StableHashSet.super.iterator();
            }

            @Override
            public int size() {
                return StableHashSet.this.size();
            }

            @Override
            public boolean contains(@Nullable Object element) {
                return StableHashSet.this.contains(element);
            }

            @Override
            public boolean remove(@Nullable Object element) {
                return StableHashSet.this.remove(element);
            }
        };
    }

    @Override
    public Iterator<E> iterator() {
        return new SortingIterator<>(inHashOrder());
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliterator(this, Spliterator.DISTINCT);
    }

    @Override
    public Object[] toArray() {
        return inIterationOrder().toArray();
    }

    @Override
    public <T> T[] toArray(T[] array) {
        return inIterationOrder().toArray(array);
    }

    private Collection<E> inIterationOrder() {
        return ValueOrder.HASH_ORDER.isBound() ? inHashOrder() : ValueOrder.sorted(inHashOrder());
    }

    @Override
    public boolean addAll(Collection<? extends E> otherCollection) {
        return super.addAll(StableSet.unordered(otherCollection));
    }

    @Override
    public boolean containsAll(Collection<?> otherCollection) {
        return super.containsAll(StableSet.unordered(otherCollection));
    }
}
