package dev.ironwright.protocols;

/// An action that reads and writes only the shared variables, and belongs to no host.
///
/// @param <S> the record of shared variables
public non-sealed interface SharedAction<S> extends Action<S> {

    /// Returns the outcome for the current value of the shared variables.
    Outcome<S> step(S sharedVariables);
}
