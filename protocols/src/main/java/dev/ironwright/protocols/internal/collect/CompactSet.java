package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// An immutable set that iterates in [ValueOrder].
///
/// Each element has a fixed *position* in an array. The order, the hash table and the hashes are
/// computed when first needed. [#plus] appends to a copy of the array and inherits the order and
/// the hashes of the old positions, so only the new element is sorted and hashed. Membership
/// depends on `equals`, never on the order. Threads may race to fill the caches.
@SuppressWarnings({"serial", "ReferenceEquality"})
public final class CompactSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1;

    /// Sets up to this size never have a hash table.
    private static final int MAX_SIZE_WITHOUT_TABLE = 4;

    /// Most sets are discarded after so few lookups that a hash table would not pay.
    private static final int SCANS_BEFORE_TABLE = 4;

    /// More unsorted elements than this are sorted together instead of inserted one by one.
    private static final int MAX_INSERTIONS = 32;

    private static final int[] NO_POSITIONS = {};

    private final Object[] elements;
    private final boolean allowsNullLookup;

    /// The first `sortedPositions.length` positions, in the order of their elements.
    private volatile int[] sortedPositions;

    /// An open-addressing table of positions plus 1.
    private volatile int @Nullable [] hashTable;

    private @Nullable HashSum cachedHashSum;
    private int cachedHashCode;
    private byte scanCount;
    private boolean wasTraversed;

    /// The sum of a hash function over some elements or entries.
    ///
    /// @param function identifies the hash function, together with `context`
    /// @param hashedValues the elements or map values that are included, by position
    @SuppressWarnings("ArrayRecordComponent")
    record HashSum(Object function, @Nullable Object context, Object[] hashedValues, long sum) {
        boolean isFor(Object otherFunction, @Nullable Object otherContext) {
            return function == otherFunction && context == otherContext;
        }
    }

    /// @param elements distinct, non-null elements, in an array that is never modified
    CompactSet(Object[] elements, boolean allowsNullLookup) {
        this(elements, allowsNullLookup, NO_POSITIONS);
    }

    private CompactSet(Object[] elements, boolean allowsNullLookup, int[] sortedPositions) {
        this.elements = elements;
        this.allowsNullLookup = allowsNullLookup;
        this.sortedPositions = sortedPositions;
    }

    /// Returns the distinct elements of a collection, keeping the first of equal ones.
    ///
    /// @throws NullPointerException if an element is null
    @SuppressWarnings("unchecked") // An immutable set is covariant.
    public static <E> CompactSet<E> copyOf(Collection<? extends E> source) {
        if (source instanceof CompactSet<?> set) {
            return (CompactSet<E>) set;
        }
        var contents = source instanceof StableHashSet<?> set ? set.compactContents() : null;
        if (contents != null) {
            return (CompactSet<E>) contents;
        }
        boolean isDistinct = source.size() < 2 || source instanceof StableHashSet<?>;
        var unordered = StableSet.unordered(source);
        var elements = (isDistinct ? unordered : new LinkedHashSet<>(unordered)).toArray();
        for (var element : elements) {
            Objects.requireNonNull(element, "an immutable set cannot contain null");
        }
        return new CompactSet<>(elements, false);
    }

    /// Returns this set with an element added.
    public CompactSet<E> plus(E element) {
        return positionOf(element, hashTable) >= 0 ? this : plusAbsent(element);
    }

    CompactSet<E> plusAbsent(E element) {
        var newElements = Arrays.copyOf(elements, elements.length + 1, Object[].class);
        newElements[elements.length] = Objects.requireNonNull(element);
        var result = new CompactSet<E>(newElements, false, sortedPositions);
        result.cachedHashSum = cachedHashSum;
        int hash = cachedHashCode;
        result.cachedHashCode = hash == 0 ? 0 : hash + element.hashCode();
        return result;
    }

    /// Returns this set without an element.
    public CompactSet<E> minus(Object element) {
        int position = positionOf(element, hashTable);
        return position < 0 ? this : withoutPosition(position);
    }

    CompactSet<E> withoutPosition(int removedPosition) {
        var oldOrder = sortedPositions;
        var newOrder = new int[oldOrder.length - (removedPosition < oldOrder.length ? 1 : 0)];
        int count = 0;
        for (int position : oldOrder) {
            if (position != removedPosition) {
                newOrder[count++] = position < removedPosition ? position : position - 1;
            }
        }
        return new CompactSet<>(without(elements, removedPosition), false, newOrder);
    }

    static Object[] without(Object[] values, int position) {
        var remainingValues = Arrays.copyOf(values, values.length - 1);
        System.arraycopy(
                values, position + 1, remainingValues, position, remainingValues.length - position);
        return remainingValues;
    }

    /// Returns the elements that satisfy a condition, which is tested in iteration order.
    public CompactSet<E> filter(Predicate<? super E> condition) {
        var keptElements = new Object[elements.length];
        int count = 0;
        for (int position : sortedPositions()) {
            if (condition.test(elementAt(position))) {
                keptElements[count++] = elements[position];
            }
        }
        if (count == elements.length) {
            return this;
        }
        var order = new int[count];
        Arrays.setAll(order, position -> position);
        return new CompactSet<>(Arrays.copyOf(keptElements, count), false, order);
    }

    /// Returns the sum of a pure function over the elements, reusing an earlier result for this
    /// set or for the one that it was built from.
    ///
    /// @param function an object whose identity determines `hash`, together with `context`
    public long sumOfHashes(
            Object function, @Nullable Object context, ToLongFunction<Object> hash) {
        var cached = cachedHashSum;
        long sum = 0;
        int position = 0;
        if (cached != null && cached.isFor(function, context)) {
            if (cached.hashedValues == elements) {
                return cached.sum;
            }
            sum = cached.sum;
            position = cached.hashedValues.length;
        }
        for (; position < elements.length; position++) {
            sum += hash.applyAsLong(elements[position]);
        }
        cachedHashSum = new HashSum(function, context, elements, sum);
        return sum;
    }

    @SuppressWarnings("unchecked")
    E elementAt(int position) {
        return (E) elements[position];
    }

    /// Returns the elements by position.
    @SuppressWarnings("unchecked")
    Collection<E> unordered() {
        return (Collection<E>) Collections.unmodifiableList(Arrays.asList(elements));
    }

    /// Returns the position of an element, or -1.
    int positionOf(@Nullable Object element) {
        if (element == null && allowsNullLookup) {
            return -1;
        }
        var table = hashTable;
        if (table == null
                && elements.length > MAX_SIZE_WITHOUT_TABLE
                && ++scanCount > SCANS_BEFORE_TABLE) {
            table = newHashTable();
            hashTable = table;
        }
        return positionOf(Objects.requireNonNull(element), table);
    }

    private int positionOf(Object element, int @Nullable [] table) {
        if (table == null) {
            for (int position = 0; position < elements.length; position++) {
                if (element == elements[position] || element.equals(elements[position])) {
                    return position;
                }
            }
            return -1;
        }
        int slot = firstSlot(element, table);
        while (table[slot] != 0 && !element.equals(elements[table[slot] - 1])) {
            slot = slot + 1 & table.length - 1;
        }
        return table[slot] - 1;
    }

    private int[] newHashTable() {
        var table = new int[Integer.highestOneBit(3 * elements.length)];
        for (int position = 0; position < elements.length; position++) {
            int slot = firstSlot(elements[position], table);
            while (table[slot] != 0) {
                slot = slot + 1 & table.length - 1;
            }
            table[slot] = position + 1;
        }
        return table;
    }

    private static int firstSlot(Object element, int[] table) {
        return element.hashCode() * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(table.length - 1);
    }

    /// Returns the position of the element with this index in iteration order. The first traversal
    /// of a large set often stops early, so its first element is found without sorting.
    private int positionAtRank(int rank) {
        var order = sortedPositions;
        if (order.length == elements.length) {
            return order[rank];
        }
        if (ValueOrder.HASH_ORDER.isBound()) {
            return rank;
        }
        if (rank > 0 || wasTraversed || elements.length - order.length <= MAX_INSERTIONS) {
            return sortedPositions()[rank];
        }
        wasTraversed = true;
        int leastPosition = 0;
        for (int position = 1; position < elements.length; position++) {
            if (comparePositions(position, leastPosition) < 0) {
                leastPosition = position;
            }
        }
        return leastPosition;
    }

    private int[] sortedPositions() {
        var oldOrder = sortedPositions;
        if (oldOrder.length == elements.length) {
            return oldOrder;
        }
        var order = Arrays.copyOf(oldOrder, elements.length);
        boolean insertsSingly = elements.length - oldOrder.length <= MAX_INSERTIONS;
        for (int position = oldOrder.length; position < order.length; position++) {
            int rank = insertsSingly ? insertionRank(order, position) : position;
            System.arraycopy(order, rank, order, rank + 1, position - rank);
            order[rank] = position;
        }
        if (!insertsSingly) {
            order =
                    Arrays.stream(order)
                            .boxed()
                            .sorted(this::comparePositions)
                            .mapToInt(Integer::intValue)
                            .toArray();
        }
        sortedPositions = order;
        return order;
    }

    /// Finds the rank of a position among all earlier ones, which are sorted in `order`.
    private int insertionRank(int[] order, int position) {
        int low = 0;
        int high = position;
        while (low < high) {
            int middle = low + high >>> 1;
            if (comparePositions(position, order[middle]) < 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private int comparePositions(int left, int right) {
        return ValueOrder.compareUnequal(elements[left], elements[right]);
    }

    /// Returns an iterator that applies a function to each position, in iteration order.
    <T> Iterator<T> iterator(IntFunction<T> valueAtPosition) {
        return new Iterator<>() {
            private int rank;

            @Override
            public boolean hasNext() {
                return rank < elements.length;
            }

            @Override
            public T next() {
                if (rank == elements.length) {
                    throw new NoSuchElementException();
                }
                return valueAtPosition.apply(positionAtRank(rank++));
            }
        };
    }

    @Override
    public Iterator<E> iterator() {
        return new Iterator<>() {
            private int rank;

            @Override
            public boolean hasNext() {
                return rank < elements.length;
            }

            @Override
            public E next() {
                if (rank == elements.length) {
                    throw new NoSuchElementException();
                }
                return elementAt(positionAtRank(rank++));
            }

            @Override
            public void forEachRemaining(Consumer<? super E> action) {
                while (rank < elements.length) {
                    action.accept(elementAt(positionAtRank(rank++)));
                }
            }
        };
    }

    @Override
    public int size() {
        return elements.length;
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return positionOf(element) >= 0;
    }

    @Override
    public boolean containsAll(Collection<?> other) {
        return super.containsAll(StableSet.unordered(other));
    }

    @Override
    public boolean remove(@Nullable Object element) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (other == this) {
            return true;
        }
        if (!(other instanceof Set<?> set) || set.size() != elements.length) {
            return false;
        }
        if (set instanceof CompactSet<?> compact) {
            return hasElementsOf(compact);
        }
        for (var element : StableSet.unordered(set)) {
            if (element == null || positionOf(element) < 0) {
                return false;
            }
        }
        return true;
    }

    private boolean hasElementsOf(CompactSet<?> other) {
        for (int position = 0; position < elements.length; position++) {
            // Related sets have most elements at the same positions.
            var element = other.elements[position];
            if (element != elements[position]
                    && !element.equals(elements[position])
                    && positionOf(element) < 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = cachedHashCode;
        if (hash == 0) {
            for (var element : elements) {
                hash += element.hashCode();
            }
            cachedHashCode = hash;
        }
        return hash;
    }

    private Object writeReplace() {
        return new StableSet<>(new LinkedHashSet<>(unordered()), true);
    }
}
