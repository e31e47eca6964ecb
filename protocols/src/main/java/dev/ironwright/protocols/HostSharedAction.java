package dev.ironwright.protocols;

/// An action of one host that reads, and may write, the shared variables. Use it for
/// shared-memory algorithms: `to(next).write(newShared)` updates both atomically.
///
/// @param <H> the state type of the acting host
/// @param <S> the record of shared variables
public non-sealed interface HostSharedAction<H, S> extends Action<H> {

    /// Returns the outcome for the host `at`, given its state and the shared variables.
    Outcome<H> step(H self, S shared, Local at);
}
