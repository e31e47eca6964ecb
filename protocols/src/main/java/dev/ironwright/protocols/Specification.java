package dev.ironwright.protocols;

/// An abstract state machine that describes a protocol's externally visible behaviour, and is
/// the target of a [Refinement].
///
/// It has no hosts: its state is one record of shared variables, and its actions are
/// [SharedAction]s. The specification is trusted, so keep it short enough to review. It can
/// also be checked on its own.
///
/// A refinement creates the bounds, so they may also contain a `Set` of any values, such as the
/// candidates for an action's parameter. Such a specification cannot be checked on its own.
///
/// Source: IronFleet's high-level specifications (Hawblitzel et al., SOSP 2015, section 3.1).
///
/// @param <B> the record of bounds
public interface Specification<B extends Record> extends Protocol<B> {

    /// Pairs this specification with bounds, for [Refinement#specification].
    default Specified within(B bounds) {
        return new Specified(this, bounds);
    }
}
