package dev.ironwright.protocols.internal.collect;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// An immutable sequence, stored as an AVL tree whose leaves are short arrays. An update takes
/// logarithmic time, and shares the subtrees that it does not change. Callers check the indexes.
@SuppressWarnings({"unchecked", "ReferenceEquality"})
abstract sealed class Rope<E> implements Iterable<E> {

    private static final int MAX_LEAF_SIZE = 32;

    final int size;
    final int height;

    /// Only the root can be empty.
    private static final class Leaf<E> extends Rope<E> {
        final Object[] elements;

        Leaf(Object[] elements) {
            super(elements.length, 0);
            this.elements = elements;
        }
    }

    private static final class Branch<E> extends Rope<E> {
        final Rope<E> left;
        final Rope<E> right;
        final E first;

        Branch(Rope<E> left, Rope<E> right) {
            super(Math.addExact(left.size, right.size), 1 + Math.max(left.height, right.height));
            assert Math.abs(left.height - right.height) <= 1 && right.size > 0;
            this.left = left;
            this.right = right;
            first = left.first();
        }
    }

    private Rope(int size, int height) {
        this.size = size;
        this.height = height;
    }

    /// Returns the elements of an array, which must not be modified afterwards.
    static <E> Rope<E> of(Object[] elements) {
        return elements.length <= MAX_LEAF_SIZE
                ? new Leaf<>(elements)
                : of(elements, 0, elements.length);
    }

    private static <E> Rope<E> of(Object[] elements, int from, int to) {
        int middle = from + to >>> 1;
        return to - from <= MAX_LEAF_SIZE
                ? new Leaf<>(Arrays.copyOfRange(elements, from, to))
                : new Branch<>(of(elements, from, middle), of(elements, middle, to));
    }

    private Object[] leafElements() {
        return ((Leaf<E>) this).elements;
    }

    private E first() {
        return this instanceof Branch<E> it ? it.first : (E) leafElements()[0];
    }

    E get(int index) {
        if (this instanceof Branch<E> it) {
            return index < it.left.size ? it.left.get(index) : it.right.get(index - it.left.size);
        }
        return (E) leafElements()[index];
    }

    /// Counts the elements that satisfy a condition by binary search. They must precede all others.
    int prefixLength(Predicate<? super E> condition) {
        if (this instanceof Branch<E> it) {
            return condition.test(it.right.first())
                    ? it.left.size + it.right.prefixLength(condition)
                    : it.left.prefixLength(condition);
        }
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = low + high >>> 1;
            if (condition.test(get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    Rope<E> insert(int index, E element) {
        return splice(index, 0, new Object[] {element});
    }

    Rope<E> replace(int index, E element) {
        return splice(index, 1, new Object[] {element});
    }

    Rope<E> remove(int index) {
        return splice(index, 1, new Object[0]);
    }

    private Rope<E> splice(int index, int removedCount, Object[] inserted) {
        assert removedCount <= 1 && index >= 0 && index + removedCount <= size;
        if (this instanceof Branch<E> it) {
            return index < it.left.size
                    ? join(it.left.splice(index, removedCount, inserted), it.right)
                    : join(it.left, it.right.splice(index - it.left.size, removedCount, inserted));
        }
        int rest = index + removedCount;
        var spliced = new Object[size - removedCount + inserted.length];
        System.arraycopy(leafElements(), 0, spliced, 0, index);
        System.arraycopy(inserted, 0, spliced, index, inserted.length);
        System.arraycopy(leafElements(), rest, spliced, index + inserted.length, size - rest);
        return of(spliced);
    }

    Rope<E> concat(Rope<E> next) {
        // Short additions fill the existing leaves.
        if (next instanceof Leaf<E> leaf) {
            return splice(size, 0, leaf.elements);
        }
        return this instanceof Leaf<E> leaf ? next.splice(0, 0, leaf.elements) : join(this, next);
    }

    /// Returns the elements in a range, without a reference to the others.
    Rope<E> slice(int from, int to) {
        if (to - from == size) {
            return this;
        }
        if (!(this instanceof Branch<E> it)) {
            return of(leafElements(), from, to);
        }
        int middle = it.left.size;
        if (to <= middle) {
            return it.left.slice(from, to);
        }
        return from >= middle
                ? it.right.slice(from - middle, to - middle)
                : join(it.left.slice(from, middle), it.right.slice(0, to - middle));
    }

    private static <E> Rope<E> join(Rope<E> left, Rope<E> right) {
        if (left.size == 0 || right.size == 0) {
            return left.size == 0 ? right : left;
        }
        if (left.height > right.height + 1 && left instanceof Branch<E> it) {
            return balanced(it.left, join(it.right, right));
        }
        if (right.height > left.height + 1 && right instanceof Branch<E> it) {
            return balanced(join(left, it.left), it.right);
        }
        boolean fitsOneLeaf =
                left.height + right.height == 0 && left.size + right.size <= MAX_LEAF_SIZE;
        return fitsOneLeaf ? left.concat(right) : new Branch<>(left, right);
    }

    /// Joins two trees whose heights differ by at most two.
    private static <E> Rope<E> balanced(Rope<E> left, Rope<E> right) {
        if (left.height > right.height + 1 && left instanceof Branch<E> it) {
            return it.right.height > it.left.height && it.right instanceof Branch<E> inner
                    ? new Branch<>(
                            new Branch<>(it.left, inner.left), new Branch<>(inner.right, right))
                    : new Branch<>(it.left, new Branch<>(it.right, right));
        }
        if (right.height > left.height + 1 && right instanceof Branch<E> it) {
            return it.left.height > it.right.height && it.left instanceof Branch<E> inner
                    ? new Branch<>(
                            new Branch<>(left, inner.left), new Branch<>(inner.right, it.right))
                    : new Branch<>(new Branch<>(left, it.left), it.right);
        }
        return new Branch<>(left, right);
    }

    /// Returns true if the sizes are equal, and the two elements at each index are identical or
    /// satisfy a condition. It skips the subtrees that both have at the same index.
    <T> boolean matches(Rope<T> other, BiPredicate<? super E, ? super T> condition) {
        return size == other.size && matchesAt(other, 0, condition);
    }

    private <T> boolean matchesAt(
            Rope<T> other, int offset, BiPredicate<? super E, ? super T> condition) {
        if (this == other) {
            return true;
        }
        if (other instanceof Branch<T> it && offset + size <= it.left.size) {
            return matchesAt(it.left, offset, condition);
        }
        if (other instanceof Branch<T> it && offset >= it.left.size) {
            return matchesAt(it.right, offset - it.left.size, condition);
        }
        if (this instanceof Branch<E> it) {
            return it.left.matchesAt(other, offset, condition)
                    && it.right.matchesAt(other, offset + it.left.size, condition);
        }
        for (int i = 0; i < size; i++) {
            T counterpart = other.get(offset + i);
            if (get(i) != counterpart && !condition.test(get(i), counterpart)) {
                return false;
            }
        }
        return true;
    }

    void copyTo(Object[] target, int offset) {
        if (this instanceof Branch<E> it) {
            it.left.copyTo(target, offset);
            it.right.copyTo(target, offset + it.left.size);
        } else {
            System.arraycopy(leafElements(), 0, target, offset, size);
        }
    }

    private Object[] leafAt(int index) {
        if (this instanceof Branch<E> it) {
            return index < it.left.size
                    ? it.left.leafAt(index)
                    : it.right.leafAt(index - it.left.size);
        }
        return leafElements();
    }

    @Override
    public Iterator<E> iterator() {
        return new Iterator<>() {
            private Object[] leaf = leafAt(0);
            private int leafStart;
            private int index;

            @Override
            public boolean hasNext() {
                return index < size;
            }

            @Override
            public E next() {
                if (index == size) {
                    throw new NoSuchElementException();
                }
                if (index - leafStart == leaf.length) {
                    leaf = leafAt(index);
                    leafStart = index;
                }
                return (E) leaf[index++ - leafStart];
            }
        };
    }
}
