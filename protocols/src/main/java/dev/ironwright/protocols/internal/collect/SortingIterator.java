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
    private final boolean sorts = !ValueOrder.HASH_ORDER.isBound();
    private int next;
    private int removed;
    private boolean canRemove;

    SortingIterator(Collection<E> source) {
        this.source = source;
        elements = new ArrayList<>(source);
    }

    @Override
    public boolean hasNext() {
        return next < elements.size();
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        if (source.size() + removed != elements.size()) {
            throw new ConcurrentModificationException();
        }
        if (sorts && next == 0) {
            for (int i = 1; i < elements.size(); i++) {
                if (ValueOrder.compare(elements.get(i), elements.getFirst()) < 0) {
                    Collections.swap(elements, 0, i);
                }
            }
        } else if (sorts && next == 1) {
            elements.subList(1, elements.size()).sort(ValueOrder::compare);
        }
        canRemove = true;
        return elements.get(next++);
    }

    @Override
    public void remove() {
        if (!canRemove) {
            throw new IllegalStateException("next() must precede remove()");
        }
        source.remove(elements.get(next - 1));
        canRemove = false;
        removed++;
    }
}
