package dev.ironwright.invariants.induction.formula;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.model.Instance;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A numbering of facts. A state is the set of the facts that hold in it.
///
/// A *fact* is a host in a state (an `At`), a packet in flight, a [SecondCopy] of a packet, or the
/// value of the shared variables, the ghost variables or the environment. Shared variables
/// that are split have one [SharedPart] for each part instead.
public interface FactTable {
    Instance instance();

    int size();

    Object factAt(int factId);

    /// Returns the facts that satisfy a condition.
    default VariableRange rangeOfMatching(Predicate<Object> isIncluded) {
        var factIds =
                IntStream.range(0, size())
                        .filter(factId -> isIncluded.test(factAt(factId)))
                        .toArray();
        return new VariableRange(
                Arrays.stream(factIds).mapToObj(this::factAt).toList(),
                ImmutableIntArray.copyOf(factIds));
    }
}
