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
final class AppendOnlyList<E> extends AbstractList<E> implements RandomAccess {

    private final Object[] elements;
    private final int size;
    private final AtomicInteger sharedUsedLength;

    private AppendOnlyList(Object[] elements, int size) {
        this(elements, size, new AtomicInteger(size));
    }

    private AppendOnlyList(Object[] elements, int size, AtomicInteger sharedUsedLength) {
        this.elements = elements;
        this.size = size;
        this.sharedUsedLength = sharedUsedLength;
    }

    static <E> AppendOnlyList<E> copyOf(Collection<? extends E> source) {
        if (source instanceof AppendOnlyList<?>) {
            @SuppressWarnings("unchecked") // The list is immutable.
            var growingList = (AppendOnlyList<E>) source;
            return growingList;
        }
        var elements = source.toArray();
        for (var element : elements) {
            Objects.requireNonNull(element);
        }
        return new AppendOnlyList<>(elements, elements.length);
    }

    /// Returns this list with one more element appended.
    AppendOnlyList<E> withAppended(E newElement) {
        if (size < elements.length && sharedUsedLength.compareAndSet(size, size + 1)) {
            elements[size] = newElement;
            return new AppendOnlyList<>(elements, size + 1, sharedUsedLength);
        }
        var grownArray = Arrays.copyOf(elements, 2 * size + 4, Object[].class);
        Arrays.fill(grownArray, size, grownArray.length, null);
        grownArray[size] = newElement;
        return new AppendOnlyList<>(grownArray, size + 1);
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
