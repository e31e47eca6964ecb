package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Predicate;

/// A server's large list. It behaves like a result of `List.copyOf`, but its updates and sublists
/// take logarithmic time.
@SuppressWarnings({"serial", "unchecked"}) // An immutable list is covariant.
public final class PersistentList<E> extends AbstractList<E> implements RandomAccess, Serializable {

    private static final long serialVersionUID = 1;

    private final Rope<E> elements;

    private PersistentList(Rope<E> elements) {
        this.elements = elements;
    }

    /// Replaces `List.copyOf`, which would copy a list of this class.
    public static <E> List<E> copyOf(Collection<? extends E> source) {
        return source instanceof PersistentList<?> ? (List<E>) source : List.copyOf(source);
    }

    /// Converts a list, unless it has this class.
    public static <E> PersistentList<E> from(List<? extends E> source) {
        if (source instanceof PersistentList<?>) {
            return (PersistentList<E>) source;
        }
        var elements = source.toArray();
        for (var element : elements) {
            Objects.requireNonNull(element);
        }
        return new PersistentList<>(Rope.of(elements));
    }

    /// Returns this list with an element added at the end.
    public List<E> append(E element) {
        return new PersistentList<>(elements.insert(size(), element));
    }

    /// Returns this list followed by another.
    public List<E> concat(List<? extends E> next) {
        return new PersistentList<>(elements.concat(PersistentList.<E>from(next).elements));
    }

    /// Returns this list with a different element at a valid index.
    public List<E> replace(int index, E element) {
        return new PersistentList<>(elements.replace(index, element));
    }

    /// Returns this list without the element at a valid index.
    public List<E> removeAt(int index) {
        return new PersistentList<>(elements.remove(index));
    }

    @Override
    public List<E> subList(int from, int to) {
        var _ = super.subList(from, to); // Checks the range.
        var slice = new PersistentList<>(elements.slice(from, to));
        return Sharing.suits(slice) ? slice : List.copyOf(slice);
    }

    @Override
    public E get(int index) {
        if (index < 0 || index >= size()) {
            throw new ArrayIndexOutOfBoundsException(
                    "Index " + index + " out of bounds for length " + size());
        }
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size;
    }

    @Override
    public Iterator<E> iterator() {
        return elements.iterator();
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliterator(this, Spliterator.ORDERED);
    }

    @Override
    public Object[] toArray() {
        var array = new Object[size()];
        elements.copyTo(array, 0);
        return array;
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return super.contains(Objects.requireNonNull(element));
    }

    @Override
    public int indexOf(@Nullable Object element) {
        return super.indexOf(Objects.requireNonNull(element));
    }

    @Override
    public int lastIndexOf(@Nullable Object element) {
        return super.lastIndexOf(Objects.requireNonNull(element));
    }

    @Override
    public boolean remove(@Nullable Object element) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean removeIf(Predicate<? super E> condition) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean removeAll(Collection<?> removed) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean retainAll(Collection<?> retained) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean addAll(Collection<? extends E> added) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PersistentList<?> persistent
                ? elements.matches(persistent.elements, Object::equals)
                : other instanceof List<?> list && list.size() == size() && super.equals(list);
    }

    @Override
    @SuppressWarnings("RedundantOverride") // The compiler requires it together with equals.
    public int hashCode() {
        return super.hashCode();
    }

    private Object writeReplace() {
        return List.copyOf(this);
    }
}
