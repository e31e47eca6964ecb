package dev.ironwright.prover.logic;

import com.google.common.primitives.Longs;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;

/// An immutable set of variable ids, as a sorted array. A term has few free variables, but every
/// subterm of a quantifier needs their set.
final class VariableIds extends AbstractSet<Long> {
    static final VariableIds NONE = new VariableIds();

    private final long[] ids;

    private VariableIds(long... ids) {
        this.ids = ids;
    }

    static VariableIds of(long id) {
        return new VariableIds(id);
    }

    VariableIds union(VariableIds other) {
        int addedCount = other.ids.length - commonCount(other);
        if (addedCount == 0) {
            return this;
        }
        if (ids.length + addedCount == other.ids.length) {
            return other;
        }
        var all = Longs.concat(ids, other.minus(this).ids);
        Arrays.sort(all);
        return new VariableIds(all);
    }

    VariableIds minus(VariableIds other) {
        var remaining = new long[ids.length - commonCount(other)];
        int count = 0;
        for (long id : ids) {
            if (!other.has(id)) {
                remaining[count++] = id;
            }
        }
        return new VariableIds(remaining);
    }

    int commonCount(VariableIds other) {
        int count = 0;
        for (long id : other.ids) {
            count += has(id) ? 1 : 0;
        }
        return count;
    }

    private boolean has(long id) {
        return Arrays.binarySearch(ids, id) >= 0;
    }

    @Override
    public boolean contains(Object element) {
        return element instanceof Long id && has(id);
    }

    @Override
    public Iterator<Long> iterator() {
        return Longs.asList(ids).iterator();
    }

    @Override
    public int size() {
        return ids.length;
    }
}
