package dev.ironwright.invariants.reading;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// What code has read of the values of one place so far: those that agree in it are alike to the code.
public final class PartsRead {

    /// Stands for a component that a value has not.
    private static final Object ABSENT = new Object();

    private final ModelCopy model;
    private final ImmutableSortedSet<Read> reads;
    private final List<List<String>> paths;

    PartsRead(ModelCopy model, Collection<Read> reads) {
        this.model = model;
        this.reads = ImmutableSortedSet.copyOf(reads);
        paths =
                this.reads.stream()
                        .map(read -> Arrays.stream(read.path().split("\\.")).skip(1).toList())
                        .toList();
    }

    /// True when all that the other has was read here too.
    public boolean covers(PartsRead other) {
        return reads.containsAll(other.reads);
    }

    /// This and more.
    PartsRead and(Set<Read> more) {
        return reads.containsAll(more) ? this : new PartsRead(model, Sets.union(reads, more));
    }

    /// What was read of this value.
    public List<@Nullable Object> of(Object value) {
        var parts = new ArrayList<@Nullable Object>(reads.size());
        int i = 0;
        for (var read : reads) {
            var part = part(value, paths.get(i++));
            parts.add(part == null || read.all() || !isRecord(part) ? part : part.getClass());
        }
        return parts;
    }

    private @Nullable Object part(Object value, List<String> path) {
        @Nullable Object at = value;
        for (var name : path) {
            if (at == null || !isRecord(at)) {
                return ABSENT;
            }
            var field = model.field(at.getClass(), name);
            if (field == null) {
                return ABSENT;
            }
            at = Notes.get(field, at);
        }
        return at;
    }

    private boolean isRecord(@Nullable Object value) {
        return value instanceof Record && model.copies(value.getClass());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartsRead read && reads.equals(read.reads);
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
