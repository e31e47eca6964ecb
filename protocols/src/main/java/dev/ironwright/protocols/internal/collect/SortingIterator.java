package dev.ironwright.protocols.internal.collect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/// Iterates over a hash collection in [ValueOrder]. The first element takes linear time; the
/// collection is sorted only when a second one is requested.
final class SortingIterator<E> implements Iterator<E> {

    private final Collection<E> source;
    private final List<E> elements;
    private final boolean shouldSort = !ValueOrder.HASH_ORDER.isBound();
    private int nextIndex;
    private int removedCount;
    private boolean canRemove;

    SortingIterator(Collection<E> source) {
        this.source = source;
        elements = new ArrayList<>(source);
    }

    @Override
    public boolean hasNext() {
        return nextIndex < elements.size();
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        if (source.size() + removedCount != elements.size()) {
            throw new ConcurrentModificationException();
        }
        if (shouldSort && nextIndex == 0) {
            for (int i = 1; i < elements.size(); i++) {
                if (ValueOrder.compareUnequal(elements.get(i), elements.getFirst()) < 0) {
                    Collections.swap(elements, 0, i);
                }
            }
        } else if (shouldSort && nextIndex == 1) {
            elements.subList(1, elements.size()).sort(ValueOrder::compareUnequal);
        }
        canRemove = true;
        return elements.get(nextIndex++);
    }

    @Override
    public void remove() {
        if (!canRemove) {
            throw new IllegalStateException("next() must precede remove()");
        }
        source.remove(elements.get(nextIndex - 1));
        canRemove = false;
        removedCount++;
    }
}
