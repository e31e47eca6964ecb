package dev.ironwright.invariants.induction.symbolic;

import com.google.common.collect.ForwardingList;

import dev.ironwright.protocols.internal.collect.SearchableList;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Presents a [SymbolicSequence] to model code as a list.
final class SymbolicList extends ForwardingList<Object> implements SearchableList {
    private final SymbolicSequence sequence;

    SymbolicList(SymbolicSequence sequence) {
        this.sequence = sequence;
    }

    @Override
    protected List<Object> delegate() {
        return sequence.enumerate();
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
        return SymbolicStream.of(sequence, true);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> Set<T> setOf(Stream<T> values) {
        List<?> list = values.toList();
        return (Set<T>)
                (list instanceof SymbolicList symbolic
                        ? new SymbolicSet(symbolic.sequence)
                        : SymbolicSet.concreteSetOf(list));
    }
}
