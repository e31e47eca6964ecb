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
    private static final Object ABSENT_FIELD = new Object();

    private final InstrumentingLoader instrumentingLoader;
    private final ImmutableSortedSet<FieldRead> reads;
    private final List<List<String>> fieldPaths;

    ReadSet(InstrumentingLoader instrumentingLoader, Collection<FieldRead> reads) {
        this.instrumentingLoader = instrumentingLoader;
        this.reads = ImmutableSortedSet.copyOf(reads);
        fieldPaths =
                this.reads.stream()
                        .map(read -> Arrays.stream(read.fieldPath().split("\\.")).skip(1).toList())
                        .toList();
    }

    /// Returns true if this set includes all reads of `other`.
    public boolean covers(ReadSet other) {
        return reads.containsAll(other.reads);
    }

    boolean contains(FieldRead read) {
        return reads.contains(read);
    }

    /// Returns the union with additional reads.
    ReadSet union(Set<FieldRead> additionalReads) {
        return reads.containsAll(additionalReads)
                ? this
                : new ReadSet(instrumentingLoader, Sets.union(reads, additionalReads));
    }

    /// Projects a value onto the paths in this set.
    public List<@Nullable Object> project(Object value) {
        var projectedValues = new ArrayList<@Nullable Object>(reads.size());
        int i = 0;
        for (var read : reads) {
            var fieldValue = valueAt(value, fieldPaths.get(i++));
            projectedValues.add(
                    fieldValue == null || read.isEntireRecord() || !isModelRecord(fieldValue)
                            ? fieldValue
                            : fieldValue.getClass());
        }
        return projectedValues;
    }

    private @Nullable Object valueAt(Object value, List<String> path) {
        @Nullable Object currentValue = value;
        for (var componentName : path) {
            if (currentValue == null || !isModelRecord(currentValue)) {
                return ABSENT_FIELD;
            }
            var field = instrumentingLoader.componentField(currentValue.getClass(), componentName);
            if (field == null) {
                return ABSENT_FIELD;
            }
            currentValue = ReadRecorder.fieldValue(field, currentValue);
        }
        return currentValue;
    }

    private boolean isModelRecord(@Nullable Object value) {
        return value instanceof Record && instrumentingLoader.isInstrumented(value.getClass());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReadSet otherReadSet && reads.equals(otherReadSet.reads);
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
