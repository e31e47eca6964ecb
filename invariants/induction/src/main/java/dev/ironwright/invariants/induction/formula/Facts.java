package dev.ironwright.invariants.induction.formula;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.model.Instance;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A numbering of facts. A state is the set of the facts that hold in it.
///
/// A *fact* is a host in a state (an `At`), a packet in flight, a [SecondCopy] of a packet, or the
/// value of the shared variables, the ghost variables or the environment.
public interface Facts {
    Instance instance();

    int size();

    Object fact(int id);

    /// Returns the facts that satisfy a condition.
    default Axis axis(Predicate<Object> isIncluded) {
        var ids = IntStream.range(0, size()).filter(id -> isIncluded.test(fact(id))).toArray();
        return new Axis(
                Arrays.stream(ids).mapToObj(this::fact).toList(), ImmutableIntArray.copyOf(ids));
    }
}
