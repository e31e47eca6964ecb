package dev.ironwright.explorer.ids;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// An append-only list with one writer at a time. Any thread that has obtained an index can read
/// its element without a lock.
public final class AppendOnlyArray<T> {

    private volatile Object[] elements = new Object[8];
    private volatile int size;

    /// Appends an element and returns its index.
    public int add(T element) {
        int index = size;
        var backingArray = index < elements.length ? elements : Arrays.copyOf(elements, 2 * index);
        backingArray[index] = element;
        elements = backingArray;
        size = index + 1;
        return index;
    }

    /// Returns the element at an index.
    ///
    /// @throws IndexOutOfBoundsException if there is no such element
    @SuppressWarnings("unchecked")
    public T get(int index) {
        return (T) elements[Objects.checkIndex(index, size)];
    }

    public int size() {
        return size;
    }

    /// Returns a copy of the elements.
    public List<T> toList() {
        return IntStream.range(0, size).mapToObj(this::get).toList();
    }
}
