package dev.ironwright.protocols;

/// A safety claim that must hold in every reachable state, for every combination of its
/// component values.
///
/// This example quantifies over all pairs of hosts:
///
/// ```java
/// record OneTicket(At<Host> a, At<Host> b) implements Invariant {
///     public boolean holds() {
///         return a.equals(b) || !(a.state().hasTicket() && b.state().hasTicket());
///     }
/// }
/// ```
public non-sealed interface Invariant extends Claim {

    boolean holds();
}
