package dev.ironwright.explorer.symbolic;

import java.util.Arrays;
import java.util.function.IntConsumer;

/// A growable list of ints.
final class IntList {
    private int[] elements = new int[8];
    private int size;

    /// Appends an element and returns its index.
    int add(int element) {
        if (size == elements.length) {
            elements = Arrays.copyOf(elements, 2 * size);
        }
        elements[size] = element;
        return size++;
    }

    int get(int index) {
        return elements[index];
    }

    /// Returns the element at an index, or 0 if the list is shorter.
    int getOrZero(int index) {
        return index < size ? elements[index] : 0;
    }

    /// Sets an element, padding the list with zeros if necessary.
    void set(int index, int element) {
        if (index >= elements.length) {
            elements = Arrays.copyOf(elements, Math.max(2 * elements.length, index + 1));
        }
        if (index >= size) {
            Arrays.fill(elements, size, index, 0);
            size = index + 1;
        }
        elements[index] = element;
    }

    int removeLast() {
        return elements[--size];
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
    }

    void sort() {
        Arrays.sort(elements, 0, size);
    }

    void forEach(IntConsumer action) {
        for (int i = 0; i < size; i++) {
            action.accept(elements[i]);
        }
    }

    int[] toArray() {
        return Arrays.copyOf(elements, size);
    }
}
