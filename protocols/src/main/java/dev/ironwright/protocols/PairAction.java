package dev.ironwright.protocols;

/// A rendezvous: an atomic action of two hosts, such as a synchronous call or a merge of
/// replicas.
///
/// The checker tries it with every other host of state type `O`. `to(next).write(other)`
/// updates both hosts.
///
/// @param <H> the state type of the acting host
/// @param <O> the state type of the other host
public non-sealed interface PairAction<H, O> extends Action<H> {

    /// Returns the outcome for the host `at` in the state `self`, paired with `other`.
    Outcome<H> step(H self, At<O> other, Local at);
}
