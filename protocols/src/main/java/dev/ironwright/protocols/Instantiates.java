package dev.ironwright.protocols;

/// An invariant that follows from its lemmas for one value of an unknown. A lemma about an unknown
/// is proved for every value, such as every log, so it holds in each state for [#witness], such as
/// the log that has been chosen so far.
///
/// The invariant names those lemmas in [Proof#followsFrom]. The protocol, the witness and the
/// invariant itself must not use the unknown.
///
/// ```java
/// @Proof(followsFrom = NoValueIsSkipped.class) // A lemma about anyValue().
/// record CountWasSeen(At<Node> node) implements Instantiates<Integer> {
///     public Integer unknown() { return anyValue(); }
///     public Integer witness() { return node.state().count(); }
///     public boolean holds() { return node.state().seen().contains(node.state().count()); }
/// }
/// ```
///
/// @param <T> the type of the unknown
public interface Instantiates<T> extends Invariant {
    /// Returns a call of a static method without parameters that is marked
    /// `@Opaque(arbitrary = true)`.
    T unknown();

    /// Returns the value for which the lemmas are used in this state.
    T witness();
}
