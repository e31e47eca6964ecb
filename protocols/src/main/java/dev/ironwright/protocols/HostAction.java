package dev.ironwright.protocols;

/// An action that reads only the state of its own host, such as a timeout.
///
/// @param <H> the state type of the acting host
public non-sealed interface HostAction<H> extends Action<H> {

    /// Returns the outcome for the host `at` in the state `self`.
    Outcome<H> step(H self, Local at);
}
