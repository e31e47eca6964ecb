package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// A view of a hash set that iterates in [ValueOrder].
///
/// The static methods replace the JDK and Guava methods of the same name.
@SuppressWarnings({"serial", "NonApiType"})
public final class StableSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1;

    private final Set<E> elements;
    private final boolean immutable;

    /// Cached from the second traversal of an immutable set on. The first often stops early.
    private transient volatile @Nullable List<E> sortedElements;

    private transient boolean wasTraversed;

    StableSet(Set<E> elements, boolean immutable) {
        this.elements = elements;
        this.immutable = immutable;
    }

    /// Orders a set that never changes.
    public static <E> Set<E> ordered(Set<E> immutableSet) {
        return immutableSet.size() < 2 ? immutableSet : new StableSet<>(immutableSet, true);
    }

    static <E> Set<E> view(Set<E> mutableSet) {
        return new StableSet<>(mutableSet, false);
    }

    /// Returns the elements without the cost of sorting them.
    public static <E> Collection<E> unordered(Collection<E> source) {
        if (source instanceof StableSet<E> set) {
            return set.elements;
        }
        return source instanceof StableHashSet<E> set ? set.inHashOrder() : source;
    }

    public static <E> Set<E> of(E first, E second) {
        return ordered(Set.of(first, second));
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <E> Set<E> of(E... elements) {
        return ordered(Set.of(elements));
    }

    @SuppressWarnings("unchecked") // An immutable set is covariant.
    public static <E> Set<E> copyOf(Collection<? extends E> source) {
        return source instanceof StableSet<?> set && set.immutable
                ? (Set<E>) set
                : ordered(Set.copyOf(unordered(source)));
    }

    public static <E> Set<E> unmodifiableSet(Set<? extends E> source) {
        if (source instanceof StableSet<? extends E> set) {
            return new StableSet<>(Collections.unmodifiableSet(set.elements), set.immutable);
        }
        return source instanceof StableHashSet<? extends E> set
                ? view(Collections.unmodifiableSet(set.inHashOrder()))
                : Collections.unmodifiableSet(source);
    }

    public static <E> Collector<E, ?, Set<E>> toSet() {
        return Collectors.toCollection(StableHashSet::new);
    }

    public static <E> Collector<E, ?, Set<E>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.<E>toUnmodifiableSet(), StableSet::ordered);
    }

    public static <E> HashSet<E> newHashSet() {
        return new StableHashSet<>();
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <E> HashSet<E> newHashSet(E... elements) {
        return new StableHashSet<>(Arrays.asList(elements));
    }

    public static <E> HashSet<E> newHashSet(Iterable<? extends E> elements) {
        return elements instanceof Collection<? extends E> collection
                ? new StableHashSet<>(collection)
                : newHashSet(elements.iterator());
    }

    public static <E> HashSet<E> newHashSet(Iterator<? extends E> elements) {
        var set = new StableHashSet<E>();
        elements.forEachRemaining(set::add);
        return set;
    }

    @Override
    public Iterator<E> iterator() {
        if (!immutable || !wasTraversed) {
            wasTraversed = true;
            return new SortingIterator<>(elements);
        }
        var sortedList = sortedElements;
        if (sortedList == null) {
            sortedList = List.copyOf(ValueOrder.sorted(elements));
            sortedElements = sortedList;
        }
        return sortedList.iterator();
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return elements.contains(element);
    }

    @Override
    public boolean containsAll(Collection<?> other) {
        return elements.containsAll(unordered(other));
    }

    @Override
    public boolean remove(@Nullable Object element) {
        return elements.remove(element);
    }

    @Override
    public void clear() {
        elements.clear();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return elements.equals(other instanceof StableSet<?> set ? set.elements : other);
    }

    @Override
    public int hashCode() {
        return elements.hashCode();
    }

    private Object writeReplace() {
        return new StableSet<>(Collections.unmodifiableSet(new HashSet<>(elements)), immutable);
    }
}
