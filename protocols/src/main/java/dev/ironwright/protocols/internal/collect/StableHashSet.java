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
///
/// A small copy of a [CompactSet] keeps its contents in that form, so that copying a set, adding
/// an element and making the result immutable again preserves the cached order and hashes.
@SuppressWarnings("NonApiType") // The factories replace expressions of type HashSet.
public class StableHashSet<E> extends HashSet<E> {

    private static final long serialVersionUID = 1;

    private static final int MAX_COMPACT_SIZE = 64;

    /// If not null, the contents of this set, whose inherited hash table is then empty.
    private transient @Nullable CompactSet<E> compactContents;

    public StableHashSet() {}

    public StableHashSet(int capacity) {
        super(capacity);
    }

    public StableHashSet(int capacity, float loadFactor) {
        super(capacity, loadFactor);
    }

    @SuppressWarnings("this-escape") // As in HashSet, a subclass sees each added element.
    public StableHashSet(Collection<? extends E> source) {
        super((int) Math.ceil(Math.max(source.size(), 12) / 0.75)); // The capacity of HashSet.
        if (source instanceof CompactSet<?>
                && source.size() <= MAX_COMPACT_SIZE
                && getClass() == StableHashSet.class
                && !ValueOrder.HASH_ORDER.isBound()) {
            compactContents = CompactSet.copyOf(source);
        } else {
            addAll(source);
        }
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

    final @Nullable CompactSet<E> compactContents() {
        return compactContents;
    }

    /// Returns a view that iterates in an unspecified order.
    final Set<E> inHashOrder() {
        return new AbstractSet<>() {
            @Override
            public Iterator<E> iterator() {
                return compactContents != null
                        ? compactContents.unordered().iterator()
                        : StableHashSet.super.iterator();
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
    public int size() {
        return compactContents != null ? compactContents.size() : super.size();
    }

    @Override
    public boolean isEmpty() {
        return compactContents != null ? compactContents.isEmpty() : super.isEmpty();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return compactContents != null
                ? element != null && compactContents.contains(element)
                : super.contains(element);
    }

    @Override
    public boolean add(E element) {
        var oldContents = compactContents;
        if (oldContents == null) {
            return super.add(element);
        }
        if (element == null || oldContents.size() >= MAX_COMPACT_SIZE) {
            compactContents = null;
            super.addAll(oldContents.unordered());
            return super.add(element);
        }
        compactContents = oldContents.plus(element);
        return compactContents.size() > oldContents.size();
    }

    @Override
    public boolean remove(@Nullable Object element) {
        var oldContents = compactContents;
        if (oldContents == null || element == null) {
            return super.remove(element);
        }
        compactContents = oldContents.minus(element);
        return compactContents.size() < oldContents.size();
    }

    @Override
    public void clear() {
        compactContents = null;
        super.clear();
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

    private Object writeReplace() {
        return compactContents == null ? this : new StableHashSet<>(compactContents.unordered());
    }
}
