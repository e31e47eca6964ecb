package dev.ironwright.protocols;

/// A claim that the protocol refines a [Specification] under a refinement mapping.
///
/// Every initial state must map to an initial state of the specification, and every step to a
/// step of the specification or to a stuttering step. The record's components are the inputs of
/// the mapping: [Hosts], [Packets], the ghost or shared variables, the bounds, or an [At] for a
/// role with one host.
///
/// Other claims may declare a component of type `A` to read the mapped state, for example to
/// relate packets to it.
///
/// Source: Abadi and Lamport, "The existence of refinement mappings"; IronFleet, section 3.
///
/// @param <A> the specification's state record
public non-sealed interface Refinement<A> extends Claim {

    /// Returns the specification, which normally depends only on the bounds. A step is checked
    /// against the specification of the state before it.
    Specified specification();

    /// Maps the current state to a state of the specification.
    A abstraction();

    /// Returns the maximum number of specification steps that one protocol step may correspond
    /// to. It is evaluated in the state before that step.
    default int steps() {
        return 1;
    }
}
