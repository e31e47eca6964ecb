package dev.ironwright.protocols;

/// A global action that reads the states of all hosts of a role and updates the shared
/// variables. Use it for an observer, a scheduler or a termination detector.
///
/// @param <S> the record of shared variables
/// @param <H> the state type of the hosts that it reads
public non-sealed interface ReadHosts<S, H> extends Action<S> {

    /// Returns the outcome, given the shared variables and the host states.
    Outcome<S> step(S shared, Hosts<H> hosts);
}
