package dev.ironwright.explorer;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.concurrent.atomic.AtomicInteger;

/// An immutable list with amortized constant-time append.
///
/// Lists derived from one another are prefixes of a shared array. The first append to a list
/// claims the next array element, and any other append to that list copies the array.
final class GrowingList<E> extends AbstractList<E> implements RandomAccess {

    private final Object[] elements;
    private final int size;
    private final AtomicInteger claimedLength;

    private GrowingList(Object[] elements, int size) {
        this(elements, size, new AtomicInteger(size));
    }

    private GrowingList(Object[] elements, int size, AtomicInteger claimedLength) {
        this.elements = elements;
        this.size = size;
        this.claimedLength = claimedLength;
    }

    static <E> GrowingList<E> copyOf(Collection<? extends E> source) {
        if (source instanceof GrowingList<?>) {
            @SuppressWarnings("unchecked") // The list is immutable.
            var growingList = (GrowingList<E>) source;
            return growingList;
        }
        var elements = source.toArray();
        for (var element : elements) {
            Objects.requireNonNull(element);
        }
        return new GrowingList<>(elements, elements.length);
    }

    /// Returns this list with one more element appended.
    GrowingList<E> with(E next) {
        if (size < elements.length && claimedLength.compareAndSet(size, size + 1)) {
            elements[size] = next;
            return new GrowingList<>(elements, size + 1, claimedLength);
        }
        var grownArray = Arrays.copyOf(elements, 2 * size + 4, Object[].class);
        Arrays.fill(grownArray, size, grownArray.length, null);
        grownArray[size] = next;
        return new GrowingList<>(grownArray, size + 1);
    }

    @Override
    @SuppressWarnings("unchecked") // The array holds only elements of type E.
    public E get(int index) {
        return (E) elements[Objects.checkIndex(index, size)];
    }

    @Override
    public int size() {
        return size;
    }
}
