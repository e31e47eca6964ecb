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
    private final AtomicInteger claimed;

    private GrowingList(Object[] elements, int size) {
        this(elements, size, new AtomicInteger(size));
    }

    private GrowingList(Object[] elements, int size, AtomicInteger claimed) {
        this.elements = elements;
        this.size = size;
        this.claimed = claimed;
    }

    static <E> GrowingList<E> copyOf(Collection<? extends E> all) {
        if (all instanceof GrowingList<?>) {
            @SuppressWarnings("unchecked") // The list is immutable.
            var same = (GrowingList<E>) all;
            return same;
        }
        var elements = all.toArray();
        for (var element : elements) {
            Objects.requireNonNull(element);
        }
        return new GrowingList<>(elements, elements.length);
    }

    /// Returns this list with one more element appended.
    GrowingList<E> with(E next) {
        if (size < elements.length && claimed.compareAndSet(size, size + 1)) {
            elements[size] = next;
            return new GrowingList<>(elements, size + 1, claimed);
        }
        var larger = Arrays.copyOf(elements, 2 * size + 4, Object[].class);
        Arrays.fill(larger, size, larger.length, null);
        larger[size] = next;
        return new GrowingList<>(larger, size + 1);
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
