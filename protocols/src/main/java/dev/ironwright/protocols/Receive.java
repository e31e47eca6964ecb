package dev.ironwright.protocols;

/// An action that receives one packet.
///
/// ```java
/// record Take() implements Receive<Host, Pass> {
///     public Outcome<Host> step(Host self, Packet<Pass> in, Local at) {
///         return to(new Host(true));
///     }
/// }
/// ```
///
/// A component of the type of the shared variables is not a parameter. It holds their current
/// value, and the step may replace them with [Outcome.Move#write]:
///
/// ```java
/// record Join(Members members) implements Receive<Host, Hello> { … }
/// ```
///
/// @param <H> the state type of the receiving host
/// @param <M> the message type: a record, or a sealed interface of several
public non-sealed interface Receive<H, M extends Message> extends Action<H> {

    /// Returns the outcome of delivering `in` to the host `at` in the state `self`.
    Outcome<H> step(H self, Packet<M> in, Local at);
}
