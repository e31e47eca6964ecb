package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// A view of a hash set that iterates in [ValueOrder].
///
/// The static methods replace the JDK and Guava methods of the same name. Their immutable results
/// are [CompactSet]s, which are serialized as instances of this class.
@SuppressWarnings({"serial", "NonApiType"})
public final class StableSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1;

    private final Set<E> elements;

    /// True only in the serialized form of a [CompactSet].
    private final boolean immutable;

    StableSet(Set<E> elements, boolean immutable) {
        this.elements = elements;
        this.immutable = immutable;
    }

    /// Orders a set that never changes.
    public static <E> Set<E> ordered(Set<E> immutableSet) {
        return immutableSet.size() < 2
                ? immutableSet
                : new CompactSet<>(immutableSet.toArray(), !isJdkImmutable(immutableSet));
    }

    /// Returns true for a result of `Set.of` or `Map.of`, which reject lookups of null.
    static boolean isJdkImmutable(Object container) {
        return container.getClass().getName().startsWith("java.util.ImmutableCollections");
    }

    /// Returns the JDK's smaller representation of a set that has nothing to sort.
    public static <E> Set<E> shrink(CompactSet<E> set) {
        return set.size() > 1 ? set : set.isEmpty() ? Set.of() : Set.of(set.elementAt(0));
    }

    static <E> Set<E> view(Set<E> mutableSet) {
        return new StableSet<>(mutableSet, false);
    }

    /// Returns the elements without the cost of sorting them.
    public static <E> Collection<E> unordered(Collection<E> source) {
        if (source instanceof CompactSet<E> set) {
            return set.unordered();
        }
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

    public static <E> Set<E> copyOf(Collection<? extends E> source) {
        if (Sharing.IN_SERVER && source instanceof PersistentSet<?> && Sharing.suits(source)) {
            return PersistentSet.from(source);
        }
        return source.size() < 2 && isJdkImmutable(source)
                ? Set.copyOf(source)
                : shrink(CompactSet.copyOf(source));
    }

    public static <E> Set<E> unmodifiableSet(Set<? extends E> source) {
        if (Sharing.IN_SERVER && source instanceof PersistentSet<?>) {
            return PersistentSet.from(source);
        }
        if (source instanceof CompactSet<? extends E> set) {
            return CompactSet.copyOf(set);
        }
        if (source instanceof StableSet<? extends E> set) {
            return view(Collections.unmodifiableSet(set.elements));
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
        return new SortingIterator<>(elements);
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

    private Object readResolve() {
        return immutable ? copyOf(elements) : this;
    }
}
