package dev.ironwright.protocols;

/// Ghost variables that also read the state of the acting host, before and after its step.
///
/// ```java
/// record Highest(int epoch) implements HostGhost<Highest, Replica> {
///     public Highest after(HostStep step, Change<Replica> host) {
///         return new Highest(Math.max(epoch, host.after().epoch()));
///     }
/// }
/// ```
///
/// @param <G> the implementing record
/// @param <H> the state of the hosts whose steps it reads, or a supertype of several
public interface HostGhost<G extends HostGhost<G, H>, H> extends Ghost<G> {

    /// Returns the ghost variables after a step of a host whose state is an `H`. Must be pure.
    G after(HostStep step, Change<H> host);

    /// Returns the ghost variables after a step of any other host. By default, they are unchanged.
    @Override
    @SuppressWarnings("unchecked")
    default G after(HostStep step) {
        return (G) this;
    }
}
