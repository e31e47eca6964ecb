package dev.ironwright.protocols;

/// A liveness lemma that fixes an unknown of the proof, as in "let v be a view that no replica has
/// reached yet". For some value of the unknown, [#holds] is true from some point on.
///
/// That value is [#witness] in a late state, from which on the lemmas of its [Proof] hold and its
/// [Rank] methods are constant. With it, `holds` must be true in that state, and every later step
/// must preserve it. The record must be [ProofOnly].
///
/// The choice depends on the execution. So the protocol must not use the unknown, and neither may a
/// claim that names this lemma, or the assumptions of that claim.
///
/// @param <T> the type of the unknown
public interface Chooses<T> extends EventuallyAlways {
    /// Returns a call of a static method without parameters that is marked
    /// `@Opaque(arbitrary = true)`.
    T unknown();

    /// Returns the value to choose in this state.
    T witness();
}
