package dev.ironwright.protocols;

import java.util.List;

/// Tells `prove` through which states a specification passes if one step of the protocol performs
/// several of its steps; see [Refinement#steps]. It is a record without components in a [ProofOnly]
/// type. A wrong sequence only leaves the proof open.
///
/// Here, a step may raise a counter by any amount, and the specification raises it by one:
///
/// ```java
/// record CountsUp() implements StepSequence<RefinesCounter, Counter.State> {
///     public List<Counter.State> states(RefinesCounter before, RefinesCounter after) {
///         return IntStream.rangeClosed(before.abstraction().value(), after.abstraction().value())
///                 .mapToObj(Counter.State::new)
///                 .toList();
///     }
/// }
/// ```
///
/// @param <R> the refinement's record
/// @param <A> the specification's state record
public interface StepSequence<R extends Refinement<A>, A> {
    /// Returns the states from the abstraction of `before` to that of `after`, including both. It
    /// applies only to a step that changes the abstraction.
    List<A> states(R before, R after);
}
