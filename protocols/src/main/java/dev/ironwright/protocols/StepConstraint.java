package dev.ironwright.protocols;

/// An action constraint that bounds the search. A step for which it is false is pruned, as if
/// the action had returned `skip`. Generated servers ignore it.
///
/// It is evaluated once per host state, packet and next state, so it cannot read the global
/// state. Its components may be:
///
/// - an action, such as `Propose`, which restricts the constraint to that action
/// - [Change]: the acting host or the shared variables, before and after the step
/// - [Packet]: the received packet, which restricts the constraint to steps that receive that
///   type
/// - the bounds
public non-sealed interface StepConstraint extends Claim {

    /// Returns true if the search may take the step.
    boolean holds();

    /// Returns the reason shown for a pruned step, such as `no heartbeats`.
    default String reason() {
        return getClass().getSimpleName();
    }
}
