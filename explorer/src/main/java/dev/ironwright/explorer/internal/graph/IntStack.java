package dev.ironwright.explorer.internal.graph;

import java.util.Arrays;

/// A growable stack of `int` values.
public final class IntStack {

    private int[] elements = new int[64];
    private int size;

    public void push(int value) {
        if (size == elements.length) {
            elements = Arrays.copyOf(elements, 2 * size);
        }
        elements[size++] = value;
    }

    public int pop() {
        return elements[--size];
    }

    /// Returns the value at the given distance from the top.
    public int peek(int distanceFromTop) {
        return elements[size - 1 - distanceFromTop];
    }

    public int get(int index) {
        return elements[index];
    }

    public void truncate(int newSize) {
        size = newSize;
    }

    public int size() {
        return size;
    }

    public int[] backingArray() {
        return elements;
    }
}
