package dev.ironwright.invariants.induction.symbolic;

import com.google.common.collect.ForwardingSet;

import dev.ironwright.protocols.internal.collect.StableSet;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Presents the comparable values of a [SymbolicSequence] to model code as a set.
final class SymbolicSet extends ForwardingSet<Object> {
    private final SymbolicSequence sequence;

    SymbolicSet(SymbolicSequence sequence) {
        this.sequence = sequence.distinct();
    }

    /// Returns a set with the iteration order of `Packets.sources`.
    static Set<Object> concreteSetOf(List<?> values) {
        return StableSet.copyOf(new TreeSet<Object>(values));
    }

    @Override
    protected Set<Object> delegate() {
        return concreteSetOf(sequence.enumerate());
    }

    @Override
    public int size() {
        return sequence.size();
    }

    @Override
    public boolean isEmpty() {
        return sequence.isEmpty();
    }

    @Override
    public boolean contains(@Nullable Object value) {
        return sequence.contains(value);
    }

    @Override
    public boolean containsAll(Collection<?> values) {
        return standardContainsAll(values);
    }

    @Override
    public Stream<Object> stream() {
        return delegate().stream();
    }
}
