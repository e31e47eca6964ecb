package dev.ironwright.invariants.reading;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// An immutable set of the field paths that model code has read. The code cannot distinguish
/// values that agree on all of these paths.
public final class ReadSet {

    /// Marks a path that does not exist in a value.
    private static final Object ABSENT = new Object();

    private final InstrumentingLoader modelLoader;
    private final ImmutableSortedSet<Read> reads;
    private final List<List<String>> paths;

    ReadSet(InstrumentingLoader modelLoader, Collection<Read> reads) {
        this.modelLoader = modelLoader;
        this.reads = ImmutableSortedSet.copyOf(reads);
        paths =
                this.reads.stream()
                        .map(read -> Arrays.stream(read.path().split("\\.")).skip(1).toList())
                        .toList();
    }

    /// Returns true if this set includes all reads of `other`.
    public boolean covers(ReadSet other) {
        return reads.containsAll(other.reads);
    }

    boolean contains(Read read) {
        return reads.contains(read);
    }

    /// Returns the union with additional reads.
    ReadSet and(Set<Read> additionalReads) {
        return reads.containsAll(additionalReads)
                ? this
                : new ReadSet(modelLoader, Sets.union(reads, additionalReads));
    }

    /// Projects a value onto the paths in this set.
    public List<@Nullable Object> of(Object value) {
        var projectedValues = new ArrayList<@Nullable Object>(reads.size());
        int i = 0;
        for (var read : reads) {
            var fieldValue = valueAt(value, paths.get(i++));
            projectedValues.add(
                    fieldValue == null || read.all() || !isRecord(fieldValue)
                            ? fieldValue
                            : fieldValue.getClass());
        }
        return projectedValues;
    }

    private @Nullable Object valueAt(Object value, List<String> path) {
        @Nullable Object current = value;
        for (var name : path) {
            if (current == null || !isRecord(current)) {
                return ABSENT;
            }
            var field = modelLoader.field(current.getClass(), name);
            if (field == null) {
                return ABSENT;
            }
            current = ReadRecorder.get(field, current);
        }
        return current;
    }

    private boolean isRecord(@Nullable Object value) {
        return value instanceof Record && modelLoader.copies(value.getClass());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReadSet read && reads.equals(read.reads);
    }

    @Override
    public int hashCode() {
        return reads.hashCode();
    }

    @Override
    public String toString() {
        return reads.toString();
    }
}
