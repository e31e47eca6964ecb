package dev.ironwright.protocols;

/// A liveness claim that whenever [#from] holds, [#to] holds then or later (`P ~> Q` in TLA+).
///
/// ```java
/// record NoStarvation(At<Host> host) implements LeadsTo {
///     public boolean from() { return host.state().waiting(); }
///     public boolean to() { return host.state().hasTicket(); }
/// }
/// ```
public non-sealed interface LeadsTo extends Temporal {

    /// The triggering condition. It counts as false while a [Packet] component is not in the
    /// network.
    boolean from();

    /// The condition that must eventually follow.
    boolean to();
}
